package crowd_test

import (
	"context"
	"errors"
	"log/slog"
	"net/http/httptest"
	"runtime"
	"testing"
	"time"

	"interleave/engine/address"
	"interleave/scenarios"
	"interleave/store"
	"interleave/web"
	"interleave/web/crowd"
)

// steps are those of a report's run, to its end and back.
func steps(t testing.TB) (all []string) {
	t.Helper()
	s := scenarios.All()[0]
	setup, events, err := s.Preset("report")
	if err != nil {
		t.Fatal(err)
	}
	a := address.Of(s, setup, events)
	for k := range 2 * len(events) {
		all = append(all, a.AtStep(min(k, 2*len(events)-k)).String())
	}
	return all
}

// classrooms returns a server that hosts classes, as viz does.
func classrooms(t testing.TB, sockets int) string {
	t.Helper()
	kept, err := store.Open(t.TempDir(), slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	site := web.New(web.Config{Scenarios: scenarios.All()[:1], Log: slog.New(slog.DiscardHandler), Store: kept, Sockets: sockets})
	server := httptest.NewServer(site)
	t.Cleanup(func() {
		if err := site.Shutdown(context.Background()); err != nil {
			t.Error(err)
		}
		server.Close()
		if err := kept.Close(); err != nil {
			t.Error(err)
		}
	})
	return server.URL
}

// Each step reaches every student of its classroom, and the run then ends. If the server cannot take all
// students, Run returns ErrFull.
func TestRun(t *testing.T) {
	t.Run("six_rooms_with_twenty_followers", func(t *testing.T) {
		plan := crowd.Plan{
			Server:     classrooms(t, 0),
			Classrooms: 6,
			Students:   20,
			For:        300 * time.Millisecond,
			Every:      10 * time.Millisecond,
			Steps:      steps(t),
		}
		r, err := crowd.Run(t.Context(), plan)
		if err != nil {
			t.Fatal(err)
		}
		if r.Steps < 6 || r.Steps > 6*31 {
			t.Errorf("the presenters took %d steps, want 6 to %d", r.Steps, 6*31)
		}
		if want := 20 * r.Steps; r.Deliveries != want {
			t.Errorf("%d steps come to %d deliveries, want %d", r.Steps, r.Deliveries, want)
		}
		median := r.Within(0.5)
		longest := r.Within(1)
		isTimed := median > 0 || runtime.GOOS == "windows" // whose clock may not tick during a step
		if !isTimed {
			t.Errorf("the median delay is %v, want more than 0", median)
		}
		if median > longest {
			t.Errorf("the median delay is %v, want at most the longest delay, %v", median, longest)
		}
		if longest > r.Elapsed {
			t.Errorf("the longest delay is %v, want at most the time of the whole run, %v", longest, r.Elapsed)
		}
		const most = 30_000
		if bytes := int(r.Bytes) / r.Deliveries; bytes < 1000 || bytes > most {
			t.Errorf("a step has %d bytes on its way to a student, want 1000 to %d", bytes, most)
		}
	})
	t.Run("full", func(t *testing.T) {
		plan := crowd.Plan{Server: classrooms(t, 40), Classrooms: 1, Students: 50, For: time.Second, Steps: steps(t)}
		if _, err := crowd.Run(t.Context(), plan); !errors.Is(err, crowd.ErrFull) {
			t.Errorf("the crowd says %v, want %v", err, crowd.ErrFull)
		}
	})
}
