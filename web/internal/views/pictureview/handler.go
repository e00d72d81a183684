package pictureview

import (
	"net/http"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/web/internal/httpx"
	"interleave/web/internal/views/stepview"
)

var errNoPicture = httpx.NewError(http.StatusInternalServerError, "There is no picture", "This state cannot be drawn. Its page still opens.")

// Handler serves the picture of a step.
type Handler struct {
	*httpx.Env
	steps *stepview.Handler
}

// NewHandler returns a handler that draws the pages of steps.
func NewHandler(env *httpx.Env, steps *stepview.Handler) *Handler {
	return &Handler{Env: env, steps: steps}
}

// HandlePicture responds with the step as a PNG.
func (h *Handler) HandlePicture(w http.ResponseWriter, r *http.Request) error {
	asked, err := h.steps.ParseFormAddress(r)
	if err != nil {
		return err
	}
	logTarget := httpx.LogTarget(r)
	return h.SendBuilt(w, r, asked.Scenario, func(r *http.Request) (*httpx.File, error) {
		picture, err := h.draw(r, h.steps.Shown(asked))
		if err != nil && r.Context().Err() == nil {
			h.Log.Error("a state cannot be drawn", "at", logTarget, "err", err)
			return nil, errNoPicture
		}
		return picture, err
	})
}

// draw waits for the searches of the step, and draws it unless its visitors have left meanwhile.
func (h *Handler) draw(r *http.Request, shown address.Address) (picture *httpx.File, err error) {
	page, isPending := h.steps.QueuedPage(r, shown.SingleRun(shown.Display.Run == "b").Looking(shown.Display))
	notices := h.steps.LinkNotices(shown)
	if err := r.Context().Err(); err != nil {
		return nil, err
	}
	picture = &httpx.File{Type: "image/png", CacheControl: "public, max-age=86400"}
	if isPending { // a later picture may say more
		picture.CacheControl = "no-store"
	}
	if panicked := engine.CatchPanic(func() { picture.Content, err = Draw(page, notices...) }); panicked != nil {
		return nil, panicked
	}
	return picture, err
}
