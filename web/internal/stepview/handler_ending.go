package stepview

import (
	"context"
	"net/http"
	"time"

	"interleave/engine/address"
	"interleave/web/internal/httpx"
	"interleave/web/internal/queue"
)

// pageSearchWait is how long a whole page waits for the searches behind its endings. It may be read
// without a script, which would ask for them later.
const pageSearchWait = 3 * time.Second

// HandleEnding waits for the searches that the page of an address still owes, and redirects to it.
func (h *Handler) HandleEnding(w http.ResponseWriter, r *http.Request) error {
	a, err := h.ParseAddress(r, r.URL.RawQuery)
	if err != nil {
		return err
	}
	a = h.resolveTail(a)
	if err := h.settle(r.Context(), queue.Wait, h.NewPage(r, a)); err != nil {
		return err
	}
	httpx.Redirect(w, r, h.Href(a))
	return nil
}

// SettledPage is like [Handler.NewPage], but waits a moment for the searches behind its endings,
// if they can begin at once.
func (h *Handler) SettledPage(r *http.Request, a address.Address) *Page {
	p := h.NewPage(r, a)
	if len(p.owed()) == 0 || h.IsStatic() { // there, every reader has a script
		return p
	}
	ctx, cancel := context.WithTimeout(r.Context(), h.ScaleTimeout(pageSearchWait))
	defer cancel()
	_ = h.settle(ctx, queue.Now, p) // the page then stays pending, and asks for /ending
	return h.NewPage(r, a)
}

// settle runs the searches that a page owes. The cache keeps their results.
func (h *Handler) settle(ctx context.Context, mode queue.Mode, p *Page) error {
	for _, f := range p.owed() {
		if _, err := h.Replays.SearchForecast(ctx, mode, f.Setup, f.Schedule[:f.Own]); err != nil {
			return err
		}
	}
	return nil
}

// resolveTail turns steps into the tail of one run into its events, so that each state has one
// address. Two runs keep the number, because each has other events there.
func (h *Handler) resolveTail(a address.Address) address.Address {
	switch {
	case a.Tail == 0:
		return a
	case a.Scenario.FromFile() || a.Play.Name != "":
		return a.InTail(0)
	case !showsPair(a):
		return stepInto(a, h.Replays.Forecast(a.Shown(), a.Schedule), a.Step+a.Tail)
	}
	last := max(lastStep(h.Replays.Forecast(a.Setup, a.Schedule)), lastStep(h.Replays.Forecast(a.Second, a.Schedule)))
	a.Tail = min(a.Tail, last-a.Step)
	return a
}
