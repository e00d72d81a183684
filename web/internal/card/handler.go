package card

import (
	"net/http"

	"interleave/engine"
	"interleave/web/internal/httpx"
	"interleave/web/internal/stepview"
)

// Handler serves the preview picture of a step.
type Handler struct {
	*httpx.Env
	Steps *stepview.Handler
}

// HandlePicture responds with the step as a PNG.
func (h *Handler) HandlePicture(w http.ResponseWriter, r *http.Request) {
	a, err := h.Steps.ParseShown(r)
	if err != nil {
		h.Fail(w, r, err)
		return
	}
	p, isPending := h.Steps.QueuedPage(r, a.Alone(a.Look.Run == "b").Looking(a.Look))
	var png []byte
	if f := engine.Contain(func() { png, err = Draw(p) }); f != nil || err != nil {
		h.Log.Error("a state cannot be drawn", "at", httpx.LogTarget(r), "failure", f, "err", err)
		h.RenderProblem(w, r, http.StatusInternalServerError, "There is no picture", "This state cannot be drawn. Its page still opens.")
		return
	}
	w.Header().Set("Cache-Control", "public, max-age=86400")
	if isPending {
		w.Header().Set("Cache-Control", "no-store")
	}
	h.Send(w, r, http.StatusOK, "image/png", png)
}
