package reportview

import (
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"

	"interleave/engine"
	"interleave/engine/verdict"
	"interleave/scenarios/hdds13086"
	"interleave/scenarios/hdds17458"
	"interleave/web/internal/httpx"
	"interleave/web/internal/paniclog"
	"interleave/web/internal/replays"
	"interleave/web/internal/searches"
	"interleave/web/internal/urls"
)

// unsearchedHandler returns the handler of a report without stored results. It searches nothing unasked.
func unsearchedHandler(t *testing.T, s *engine.Scenario) *CheckHandler {
	s.Verdicts = ""
	return newCheckHandler(t, s)
}

// newCheckHandler returns a handler that starts no search by itself.
func newCheckHandler(t *testing.T, s *engine.Scenario) *CheckHandler {
	log := paniclog.New(slog.New(slog.NewTextHandler(t.Output(), nil)))
	rs := searches.NewResults(log)
	t.Cleanup(rs.Close)
	rs.PagesOnly = true
	p := urls.New("", []*engine.Scenario{s}, func(f *engine.Panic) { t.Error(f) })
	return &CheckHandler{
		Env: &httpx.Env{URLs: p, PanicLog: log}, Pool: rs.Pool, Snapshot: rs.Snapshot, Answers: &Answers{URLs: p, PanicLog: log},
		Replays: replays.New(),
	}
}

// searchAll returns when each declared setup has been searched.
func searchAll(t *testing.T, h *CheckHandler, s *engine.Scenario) {
	for _, n := range s.Setups {
		setup, _ := s.Named(n.Name)
		h.Pool.Wait(t.Context(), searches.FullKey(setup))
	}
}

func renderCheck(t *testing.T, h *CheckHandler, s *engine.Scenario) string {
	var page strings.Builder
	v := h.newView(httptest.NewRequest(http.MethodGet, "/", nil), PatchedSetup(s))
	if err := v.Fragment().Render(t.Context(), &page); err != nil {
		t.Error(err)
	}
	return page.String()
}

// TestCheckPageReadsOneSnapshot lets all searches end right after the page's first look at them.
func TestCheckPageReadsOneSnapshot(t *testing.T) {
	s := hdds13086.Scenario()
	h := unsearchedHandler(t, s)
	before := renderCheck(t, h, s)
	snapshot := h.Snapshot
	h.Snapshot = func(s *engine.Scenario) *searches.Snapshot {
		defer searchAll(t, h, s)
		return snapshot(s)
	}
	if renderCheck(t, h, s) != before {
		t.Error("a part of the page shows a search that ended while the page was made")
	}
	if renderCheck(t, h, s) == before {
		t.Error("the next page does not show the results")
	}
}

// TestPagesBesideSearches is for the race detector: readers fill the handler's caches while searches end.
func TestPagesBesideSearches(t *testing.T) {
	s := hdds13086.Scenario()
	h := unsearchedHandler(t, s)
	var readers sync.WaitGroup
	pages := make([]string, 4)
	for i := range pages {
		readers.Go(func() {
			renderCheck(t, h, s)
			searchAll(t, h, s)
			pages[i] = renderCheck(t, h, s)
		})
	}
	readers.Wait()
	for i, page := range pages {
		if page != pages[0] {
			t.Errorf("after the searches, reader %d has another page than the first", i)
		}
	}
}

// TestFirstVisitorsShareTheTicketRuns counts tables by their maps.
func TestFirstVisitorsShareTheTicketRuns(t *testing.T) {
	s := hdds17458.Scenario()
	h := newCheckHandler(t, s)
	table := verdict.TableOf(s)
	tables := make([]string, 8)
	var visitors sync.WaitGroup
	for i := range tables {
		visitors.Go(func() {
			runs := h.ticketRuns(t.Context(), s, table)
			if !runs.exist() || runs.isPending() {
				t.Error("a visitor gets no complete table")
			}
			tables[i] = fmt.Sprintf("%p", runs.bySetup)
		})
	}
	visitors.Wait()
	if len(slices.Compact(tables)) != 1 {
		t.Error("the visitors have built several tables")
	}
}

// searchedView returns the Check page of a report without stored results, once the searches that it starts have ended.
func searchedView(t *testing.T, s *engine.Scenario) checkView {
	t.Helper()
	h := newCheckHandler(t, s)
	searchAll(t, h, s)
	for _, setup := range verdict.TableOf(s).Setups() {
		h.Pool.Wait(t.Context(), searches.FullKey(setup))
	}
	return h.newView(httptest.NewRequest(http.MethodGet, "/", nil), s.Default())
}
