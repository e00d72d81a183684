package stepview

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/web/internal/searches"
	"interleave/web/internal/warmup"
)

// WarmUpTasks returns the tasks that fill the caches behind the step page of an address. Only searches can be
// interrupted, so the rest is divided: a request then runs beside at most one of the parts.
func (h *Handler) WarmUpTasks(a address.Address) []warmup.Task {
	listRuns := func(context.Context) error {
		h.PanicLog.CatchPanic(a.Scenario, func() { h.Runs(a.Scenario) })
		return nil
	}
	draw := func(ctx context.Context) error { return h.discardPage(ctx, h.Replays.CachedOnly(), a) }
	return []warmup.Task{listRuns, draw, h.searchTask(a), h.searchTask(a.AtStep(0))} // a card plays its run from the start
}

// searchTask returns the task that runs the searches behind a step page.
func (h *Handler) searchTask(a address.Address) warmup.Task {
	return func(ctx context.Context) error {
		backend := h.Replays.Searching(ctx, searches.Wait)
		if err := h.discardPage(ctx, backend, a); err != nil {
			return err
		}
		return backend.Err()
	}
}

// discardPage builds and renders the whole page of an address, for nobody.
func (h *Handler) discardPage(ctx context.Context, backend analysis.Backend, a address.Address) (err error) {
	r := (&http.Request{URL: &url.URL{}}).WithContext(ctx)
	h.PanicLog.CatchPanic(a.Scenario, func() { err = document(h.newPage(r, backend, a)).Render(ctx, io.Discard) })
	return err
}
