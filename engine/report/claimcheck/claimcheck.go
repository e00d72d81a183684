package claimcheck

import (
	"context"
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/claim"
	"interleave/engine/explore"
)

// Shown says how a claim is shown. The values are those of --json.
type Shown string

// The ways in which a claim can be shown.
const (
	ByPreset  Shown = "preset"  // a run is replayed and looked at
	BySearch  Shown = "search"  // every schedule of a setup is searched
	ByContext Shown = "context" // the claim is background, which no model can show
)

// Of returns the way in which a claim is shown.
func Of(c claim.Claim) Shown {
	switch {
	case c.Context():
		return ByContext
	case isSearchQuestion(c.Ask):
		return BySearch
	}
	return ByPreset
}

// Row is a claim and what came out.
type Row struct {
	Claim   claim.Claim
	Shown   Shown
	Seen    Sight // the answer in the claim's own run; zero for a context claim without a run
	Control Sight // the answer in the control run; zero for a context claim
	Met     bool  // false for context
	// Err says why there is no answer. A caller sets it if it keeps the row despite an error.
	Err error
}

// Differs reports whether the claim's control run gives another answer than the expected one. That shows that the
// claim's test can fail.
func (r Row) Differs() bool { return r.Control.Got != r.Claim.Expected }

// Sight holds the answer to a claim's question, and the state in which it was found.
type Sight struct {
	Got string
	// At is where the answer was found: the last state that was looked at, or
	// the start of a counterexample. At.Scenario is nil when there is none.
	At address.Address
	// Every is set when the answer is about every schedule of At's setup and
	// there is no counterexample to open.
	Every bool
}

// Is reports whether the answer has an address, so that a page can link to its state.
func (s Sight) Is() bool { return s.At.Scenario != nil }

// Searcher searches a setup from its start.
type Searcher func(ctx context.Context, u engine.Setup) (explore.Result, error)

// Execute runs a claim and its control run. The error names the claim. It says
// which part of the question is invalid, why a search has no answer, or that
// the model failed (an engine.Panic).
func Execute(ctx context.Context, s *engine.Scenario, c claim.Claim, search Searcher) (r Row, err error) {
	r = Row{Claim: c, Shown: Of(c)}
	defer func() {
		if f := engine.PanicFrom(recover()); f != nil {
			r.Met = false
			err = fmt.Errorf("claim %s: %w", c.ID, f.In(s.ID))
		}
	}()
	if c.Run != "" {
		r.Seen, err = answerAfterRun(ctx, s, c.Run, c.Ask, search)
		if err != nil {
			return r, fmt.Errorf("claim %s: %w", c.ID, err)
		}
	}
	if c.Control != "" {
		r.Control, err = answerAfterRun(ctx, s, c.Control, c.Ask, search)
		if err != nil {
			return r, fmt.Errorf("claim %s: %w", c.ID, err)
		}
	}
	r.Met = r.Shown != ByContext && r.Seen.Got == c.Expected
	return r, nil
}

// answerAfterRun plays the commands in run, and returns the output of the
// commands in ask.
func answerAfterRun(ctx context.Context, s *engine.Scenario, run, ask string, search Searcher) (Sight, error) {
	if isSearchQuestion(ask) {
		return answerBySearches(ctx, s, run, ask, search)
	}
	commands := run
	if ask != "" {
		commands += "; " + ask
	}
	scene, err := s.Look(commands)
	if err != nil {
		return Sight{}, err
	}
	return Sight{Got: strings.ReplaceAll(scene.Output, "\n", "; "), At: addressOfScene(s, scene)}, nil
}

// addressOfScene returns the address of a scene.
func addressOfScene(s *engine.Scenario, scene engine.StoryPosition) address.Address {
	at := address.Of(s, scene.Setup, scene.Schedule)
	at.Preset = scene.Preset
	return at.AtStep(scene.Step)
}

// isSearchQuestion reports whether a question is about every schedule of a
// setup.
func isSearchQuestion(ask string) bool { return ask == "search" || strings.HasPrefix(ask, "search ") }
