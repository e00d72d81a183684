//go:build !js

package browser

import (
	"context"
	"net/http"
)

// serve returns at once: only a browser has a worker.
func serve(context.Context, http.Handler) {}
