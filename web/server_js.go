package web

import (
	"context"
	"io"
	"net/http"

	"github.com/go-chi/chi/v5"

	"interleave/engine"
)

// A browser has no metrics, sockets, store, proxies or preview pictures: see server.go.

type metricSet struct{}

func newMetricSet() *metricSet { return nil }

func (s *Site) serverMiddleware() chi.Middlewares { return nil }

func (s *Site) addServerRoutes(r chi.Router) {
	for _, path := range []string{"/l", "/l/*", "/room", "/room/*"} {
		r.Handle(path, s.env.Handle(func(http.ResponseWriter, *http.Request) error {
			return s.env.NoStoreError("There are no classes or short links here")
		}))
	}
}

func (s *Site) addPicture(context.Context, *StaticFiles, *engine.Scenario) error { return nil }

func (s *Site) wrapForNetwork(h http.Handler) http.Handler { return h }

// WriteMetrics writes nothing in a browser.
func (s *Site) WriteMetrics(io.Writer) {}
