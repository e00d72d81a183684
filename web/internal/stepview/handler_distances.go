package stepview

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"time"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/explore"
	"interleave/web/internal/httpx"
	"interleave/web/internal/results"
)

// Times that a reader waits.
const (
	quickSearchWait = 150 * time.Millisecond // for the search of a small setup, before the server looks ahead
	minLineInterval = 300 * time.Millisecond // between two lines, at least
)

// HandleDistances streams each next event's distance to a violation. Each line of JSON replaces
// the one before. A step never waits for this search, and the next step cancels it.
func (h *Handler) HandleDistances(w http.ResponseWriter, r *http.Request) error {
	a, err := h.ParseAddress(r, r.URL.RawQuery)
	if err != nil {
		return err
	}
	w.Header().Set("Content-Type", "application/x-ndjson")
	w.Header().Set("Cache-Control", "no-cache")
	if a.Scenario.FromFile() {
		return nil // no file has rules that a search could break
	}
	w.Header().Set("X-Accel-Buffering", "no") // a proxy hands each line on
	out := json.NewEncoder(w)
	if a.Compares() {
		a = a.Alone(a.Look.Run == "b")
	}
	h.sendDistances(r.Context(), h.newRun(a), a, func(k DistanceReport) {
		if err := errors.Join(out.Encode(k), http.NewResponseController(w).Flush()); err != nil {
			h.Log.Debug("the reader is gone, or a line cannot be sent by itself", "at", httpx.LogTarget(r), "err", err)
		}
	})
	return nil
}

// sendDistances calls send with each new answer about a state. It returns after the last one.
func (h *Handler) sendDistances(ctx context.Context, u *Run, a address.Address, send func(DistanceReport)) {
	small := h.Results.FitsQuickSearch(a.Setup) && !u.IsBroken()
	k, ok := h.cachedDistances(u, a)
	if small && (!ok || k.Earlier) {
		waitCtx, cancel := context.WithTimeout(ctx, quickSearchWait)
		h.Results.Wait(waitCtx, results.QuickKey(a.Setup))
		cancel()
		k, ok = h.cachedDistances(u, a)
	}
	if ok && k.Earlier {
		send(k)
		if h.IsStatic() && !small {
			return // a browser does not repeat a large search unasked
		}
		if !small || !h.awaitDistances(ctx, a) {
			h.Results.Wait(ctx, results.Key{Setup: a.Setup, Kind: results.Background})
		}
		k, ok = h.cachedDistances(u, a)
	}
	if ok && !k.Earlier {
		send(k)
		return
	}
	ahead, cancel := context.WithCancel(ctx)
	defer cancel()
	if small {
		go func() {
			if h.awaitDistances(ahead, a) {
				cancel()
			}
		}()
	}
	lastSent := time.Now()
	last, _ := h.Results.LookAhead(ahead, results.StartState{Setup: a.Setup, State: u.State(), Codes: u.Codes()}, func(now explore.Ahead) {
		if time.Since(lastSent) >= minLineInterval {
			lastSent = time.Now()
			send(distancesFromLookAhead(u, now))
		}
	})
	if ctx.Err() != nil {
		return
	}
	if k, ok = h.cachedDistances(u, a); !ok || !small {
		k = distancesFromLookAhead(u, last)
	}
	send(k)
}

// awaitDistances waits for the quick search of a setup, and reports whether it has distances.
func (h *Handler) awaitDistances(ctx context.Context, a address.Address) bool {
	r, ok := h.Results.Wait(ctx, results.QuickKey(a.Setup))
	return ok && r.Distances != nil
}

// cachedDistances returns what is known of a state without looking ahead: distances if the setup was
// searched, or that nothing can break. An earlier result that this run contradicts does not
// count.
func (h *Handler) cachedDistances(u *Run, a address.Address) (DistanceReport, bool) {
	if now := h.Results.Poll(results.QuickKey(a.Setup)); now.Result.Distances != nil && !u.IsBroken() {
		return distancesFromSearch(u, now.Result), true
	}
	if r, ok := h.Results.LatestAndRefresh(a.Setup); ok && !(r.Earlier && u.IsBroken()) && allHold(r.Result, engine.KindAlways) && allHold(r.Result, engine.KindEventually) {
		return distancesInSafeSetup(u, r), true
	}
	return DistanceReport{}, false
}
