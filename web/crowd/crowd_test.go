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
		all = append(all, a.At(min(k, 2*len(events)-k)).String())
	}
	return all
}

// rooms is a server with rooms, as viz has it.
func rooms(t testing.TB, sockets int) string {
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

// TestRun: every follower of every room has each step, and all go home.
func TestRun(t *testing.T) {
	t.Run("six_rooms_with_twenty_followers", func(t *testing.T) {
		r, err := crowd.Run(t.Context(), crowd.Plan{Server: rooms(t, 0), Rooms: 6, Followers: 20, For: 300 * time.Millisecond, Every: 10 * time.Millisecond, Steps: steps(t)})
		if err != nil {
			t.Fatal(err)
		}
		if r.Steps < 6 || r.Deliveries != 20*r.Steps || r.Steps > 6*31 {
			t.Errorf("%d steps come to %d deliveries", r.Steps, r.Deliveries)
		}
		isTimed := r.Within(0.5) > 0 || runtime.GOOS == "windows" // whose clock may not tick during a step
		if !isTimed || r.Within(0.5) > r.Within(1) || r.Within(1) > r.Elapsed {
			t.Errorf("half of them take %v, all of them %v, in %v", r.Within(0.5), r.Within(1), r.Elapsed)
		}
		const most = 30_000
		if bytes := int(r.Bytes) / r.Deliveries; bytes < 1000 || bytes > most {
			t.Errorf("a step has %d bytes on its way to a follower, at most %d", bytes, most)
		}
	})
	t.Run("full", func(t *testing.T) {
		if _, err := crowd.Run(t.Context(), crowd.Plan{Server: rooms(t, 40), Rooms: 1, Followers: 50, For: time.Second, Steps: steps(t)}); !errors.Is(err, crowd.ErrFull) {
			t.Errorf("the crowd says %v, want %v", err, crowd.ErrFull)
		}
	})
}
