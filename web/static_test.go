package web

import (
	"log/slog"
	"slices"
	"testing"

	"interleave/engine"
	"interleave/scenarios/hdds16810"
	"interleave/scenarios/hdds16832"
	"interleave/scenarios/hdds17458"
	"interleave/scenarios/hdds17579"
	"interleave/web/internal/page"
)

// A static site has a file for the lecture's name, its worksheet, its primer, and chapters that it does not teach.
func TestStaticRoutesOfALecture(t *testing.T) {
	reports := []*engine.Scenario{hdds17458.Scenario(), hdds17579.Scenario(), hdds16810.Scenario(), hdds16832.Scenario()}
	s := newSite(Config{Scenarios: reports, Log: slog.New(slog.DiscardHandler)}, page.Written)
	defer s.Shutdown(t.Context())
	var routes []string
	for _, sc := range reports {
		pages, entries := s.staticRoutes(sc)
		routes = slices.Concat(routes, pages, entries)
	}
	for _, route := range []string{
		"/s/hdds-17458/walk/diverge",
		"/s/hdds-17458/worksheet/diverge",
		"/s/hdds-16832/walk/diverge/primer-log",
		"/s/hdds-17458/walk/diverge/healthy",
		"/s/hdds-17579/walk/diverge/queued",
	} {
		if !slices.Contains(routes, route) {
			t.Errorf("%s has no file", route)
		}
	}
}
