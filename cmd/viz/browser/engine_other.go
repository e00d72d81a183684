//go:build !js

package browser

import (
	"context"
	"net/http"

	"interleave/cmd/viz/internal/stored"
)

// serve returns at once: only a browser has a worker.
func serve(context.Context, http.Handler) {}

func searchedResults() map[string]stored.Results { return nil }
