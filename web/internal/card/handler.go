package card

import (
	"context"
	"errors"
	"net/http"
	"time"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/web/internal/httpx"
	"interleave/web/internal/stepview"
)

// Handler serves the picture of a step.
type Handler struct {
	*httpx.Env
	steps *stepview.Handler
	queue *queue
}

// NewHandler returns a handler that draws only a few pictures at a time.
func NewHandler(env *httpx.Env, steps *stepview.Handler) *Handler {
	return &Handler{Env: env, steps: steps, queue: newQueue(maxDrawing, maxAdmitted, env.ScaleTimeout(maxWait))}
}

// HandlePicture responds with the step as a PNG.
func (h *Handler) HandlePicture(w http.ResponseWriter, r *http.Request) {
	shown, err := h.steps.ParseShown(r)
	if err != nil {
		h.Fail(w, r, err)
		return
	}
	drawn, err := h.queue.share(r.Context(), r.URL.RequestURI(), func() (picture, error) { return h.draw(r, shown) })
	switch {
	case errors.Is(err, errBusy), errors.Is(err, context.Canceled):
		delay := httpx.RetryAfter(w, 2*time.Second)
		h.RenderProblem(w, r, http.StatusServiceUnavailable, "The server is busy", "It is drawing many pictures. Try again in "+delay+".")
		return
	case err != nil:
		h.Log.Error("a state cannot be drawn", "at", httpx.LogTarget(r), "err", err)
		h.RenderProblem(w, r, http.StatusInternalServerError, "There is no picture", "This state cannot be drawn. Its page still opens.")
		return
	}
	w.Header().Set("Cache-Control", "public, max-age=86400")
	if drawn.isPending {
		w.Header().Set("Cache-Control", "no-store")
	}
	h.Send(w, r, http.StatusOK, "image/png", drawn.png)
}

// draw waits for the searches of the step, and then for its turn to draw.
func (h *Handler) draw(r *http.Request, shown address.Address) (drawn picture, err error) {
	page, isPending := h.steps.QueuedPage(r, shown.Alone(shown.Look.Run == "b").Looking(shown.Look))
	notices := h.steps.LinkNotices(shown)
	done, err := h.queue.awaitTurn(r.Context())
	if err != nil {
		return drawn, err
	}
	defer done()
	drawn.isPending = isPending
	if failure := engine.Contain(func() { drawn.png, err = Draw(page, notices...) }); failure != nil {
		return drawn, failure
	}
	return drawn, err
}
