package web

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"sync"
	"time"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/explore"
	"interleave/engine/verdicts"
	"interleave/web/internal/checkview"
	"interleave/web/internal/page"
	"interleave/web/internal/results"
	"interleave/web/internal/stepview"
)

// Times that a reader waits.
const (
	shortenTime = 3 * time.Second        // for a shorter run
	quickTime   = 150 * time.Millisecond // for the search of a small setup, before the server looks ahead
	lineTime    = 300 * time.Millisecond // between two lines, at least
)

// danger answers how far the next bug is after each next event. Each line of JSON has all
// that is known by then. A step never waits for this search, and the next step ends it.
func (s *site) danger(w http.ResponseWriter, r *http.Request) error {
	a, err := s.state(r, r.URL.RawQuery)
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
	s.sendDistances(r.Context(), s.replay(a), a, func(k stepview.Known) {
		if err := errors.Join(out.Encode(k), http.NewResponseController(w).Flush()); err != nil {
			s.Log.Debug("the reader is gone, or a line cannot be sent by itself", "at", loggable(r), "err", err)
		}
	})
	return nil
}

// sendDistances calls tell with each new answer about a state. It returns after the last one.
func (s *site) sendDistances(ctx context.Context, u *stepview.Run, a address.Address, tell func(stepview.Known)) {
	small := s.small(a.Setup) && !u.IsBroken()
	k, ok := s.known(u, a)
	if small && (!ok || k.Earlier) {
		quickly, cancel := context.WithTimeout(ctx, quickTime)
		s.searches.Wait(quickly, quick(a))
		cancel()
		k, ok = s.known(u, a)
	}
	if ok && k.Earlier {
		tell(k)
		if !small || !s.measured(ctx, a) {
			s.searches.Wait(ctx, results.Key{Setup: a.Setup, Kind: results.Background})
		}
		k, ok = s.known(u, a)
	}
	if ok && !k.Earlier {
		tell(k)
		return
	}
	ahead, cancel := context.WithCancel(ctx)
	defer cancel()
	if small {
		go func() {
			if s.measured(ahead, a) {
				cancel()
			}
		}()
	}
	told := time.Now()
	last, _ := s.searches.Ahead(ahead, results.Origin{Setup: a.Setup, State: u.State(), Codes: u.Codes()}, func(now explore.Ahead) {
		if time.Since(told) >= lineTime {
			told = time.Now()
			tell(u.Ahead(now))
		}
	})
	if ctx.Err() != nil {
		return
	}
	if k, ok = s.known(u, a); !ok || !small {
		k = u.Ahead(last)
	}
	tell(k)
}

// measured waits for the quick search of a setup, and reports whether it has distances.
func (s *site) measured(ctx context.Context, a address.Address) bool {
	r, ok := s.searches.Wait(ctx, quick(a))
	return ok && r.Distances != nil
}

// known returns what is known of a state without looking ahead: distances if the setup was
// searched, or that nothing can break. An earlier result that this run contradicts does not
// count.
func (s *site) known(u *stepview.Run, a address.Address) (stepview.Known, bool) {
	if now := s.searches.Ask(quick(a)); now.Result.Distances != nil && !u.IsBroken() {
		return u.Distances(now.Result), true
	}
	if r, ok := s.result(a.Setup); ok && !(r.Earlier && u.IsBroken()) && stepview.Hold(r.Result, engine.KindAlways) && stepview.Hold(r.Result, engine.KindEventually) {
		return u.Harmless(r), true
	}
	return stepview.Known{}, false
}

// small reports whether a setup may be small enough for a quick search: no search has found
// it to be larger.
func (s *site) small(u engine.Setup) bool {
	if r, ok := s.newest(u); ok && r.States > results.MostQuick {
		return false
	}
	now := s.searches.Ask(results.Key{Setup: u, Kind: results.Quick})
	return now.Stage != results.Done || now.Result.Distances != nil
}

// perReport keeps a value that is worked out once for each report, when a page first needs it.
type perReport[V any] struct{ values sync.Map }

func (p *perReport[V]) get(sc *engine.Scenario, compute func(*engine.Scenario) V) V {
	if sc.FromFile() {
		return compute(sc) // the server forgets such a scenario
	}
	once, _ := p.values.LoadOrStore(sc, sync.OnceValue(func() V { return compute(sc) }))
	return once.(func() V)()
}

// newest returns the newest result of a setup. It is marked as an earlier one if this server
// has not searched the setup: such results are part of the program.
func (s *site) newest(u engine.Setup) (stepview.Finding, bool) {
	if now := s.searches.Ask(results.Key{Setup: u, Kind: results.Background}); now.Stage == results.Done {
		return stepview.Finding{Result: now.Result}, true
	}
	if u.Scenario().Verdicts == "" {
		return stepview.Finding{}, false
	}
	r, ok := s.stored.get(u.Scenario(), verdicts.Read)[u]
	return stepview.Finding{Result: r, Earlier: ok}, ok
}

// result returns the newest result for a page of the setup. The server then searches a declared
// setup in the background, once after each start, since the result may be out of date.
func (s *site) result(u engine.Setup) (stepview.Finding, bool) {
	if u.Name() != "" {
		s.searches.Start(results.Key{Setup: u, Kind: results.Background})
	}
	return s.newest(u)
}

// found returns what the check page shows of a setup: the search that somebody asked
// for, or else the newest result. So a search that was cut hides no complete result.
func (s *site) found(u engine.Setup) results.Snapshot {
	snap := s.searches.Ask(full(u))
	cut := snap.Stage == results.Done && !snap.Result.Complete && snap.Result.Failure == nil
	if snap.Stage != results.Unknown && !cut {
		return snap
	}
	switch r, ok := s.result(u); {
	case ok && r.Earlier:
		return results.Snapshot{Stage: results.Kept, Result: r.Result}
	case ok:
		return results.Snapshot{Stage: results.Done, Result: r.Result}
	case !cut && u.Name() != "":
		return results.Snapshot{Stage: results.Coming}
	}
	return snap
}

// newestLine returns the newest result of a setup in a line.
func (s *site) newestLine(u engine.Setup) (f page.Found) {
	if r, ok := s.newest(u); ok {
		f = checkview.Found(r.Result)
		f.Earlier = r.Earlier
	}
	return f
}
