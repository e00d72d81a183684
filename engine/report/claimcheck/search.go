package claimcheck

import (
	"context"
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/explore"
	"interleave/engine/quote"
)

// answerBySearches runs each search of a question. Commands between them lead
// to another setup, as in "search p; setup patched; search p". The result's
// address is that of the first counterexample, or else of the first setup.
func answerBySearches(ctx context.Context, s *engine.Scenario, run, ask string, search Searcher) (Sight, error) {
	var all Sight
	var lines []string
	for part := range strings.SplitSeq(ask, ";") {
		part = strings.TrimSpace(part)
		if !isSearchQuestion(part) {
			run += "; " + part
			continue
		}
		scene, err := s.Look(run)
		if err != nil {
			return Sight{}, err
		}
		one, err := searchProperties(ctx, scene.Setup, strings.Fields(part)[1:], search)
		if err != nil {
			return Sight{}, err
		}
		lines = append(lines, one.Got)
		if !all.Is() || all.Every && !one.Every {
			all = one
		}
	}
	all.Got = strings.Join(lines, "; ")
	return all, nil
}

// searchProperties searches a setup and answers for some of its properties, or
// for all. A search that is not complete is an error: it would say less than
// the claim.
func searchProperties(ctx context.Context, u engine.Setup, properties []string, search Searcher) (Sight, error) {
	r, err := search(ctx, u)
	switch {
	case err != nil:
		return Sight{}, err
	case r.Panic != nil:
		return Sight{}, r.Panic.In(u.Scenario().ID)
	case r.Ended == explore.Cancelled:
		return Sight{}, fmt.Errorf("the search of %s was cancelled", u.Label())
	case r.Ended != explore.Exhausted:
		return Sight{}, fmt.Errorf("the search of %s was stopped by its limit on %s", u.Label(), r.Limit)
	}
	if len(properties) == 0 {
		for _, a := range r.Answers {
			properties = append(properties, a.Name)
		}
	}
	seen := Sight{At: address.Of(u.Scenario(), u, nil), Every: true}
	var lines []string
	for _, p := range properties {
		a, ok := r.Answer(p)
		if !ok {
			return Sight{}, fmt.Errorf("%s has no property %s in the setup %s", u.Scenario().ID, quote.Input(p), u.Label())
		}
		lines = append(lines, formatAnswer(a))
		if a.HasSchedule() && a.Failed() && seen.Every {
			seen.At = address.Of(u.Scenario(), u, a.Schedule).AtStep(0)
			seen.Every = false
		}
	}
	lines = append(lines, explore.FormatNumber(r.States)+" states, all of them")
	seen.Got = strings.Join(lines, "; ")
	return seen, nil
}

// formatAnswer returns an answer in short, such as "agreement violated at step
// 15".
func formatAnswer(a explore.PropertyResult) string {
	if !a.HasSchedule() {
		return fmt.Sprintf("%s %s", a.Name, a.Verdict.Word())
	}
	return fmt.Sprintf("%s %s at step %d", a.Name, a.Verdict.Word(), len(a.Schedule))
}

// Once returns a searcher that searches each setup only once. It repeats a
// search that was cut short. It is not safe for concurrent use.
func Once() Searcher {
	known := map[engine.Setup]explore.Result{}
	return func(ctx context.Context, u engine.Setup) (explore.Result, error) {
		r, ok := known[u]
		if !ok {
			r = explore.Search(ctx, u.Machine(), explore.Options{})
		}
		if r.Ended == explore.Exhausted {
			known[u] = r
		}
		return r, nil
	}
}
