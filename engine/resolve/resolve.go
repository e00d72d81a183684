// Package resolve decides which run an address means. An address may count steps into the tail, and may move
// an event. Every output asks this package, so that none of them reads those parts itself.
package resolve

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/reorder"
)

// Run is what an address means.
type Run struct {
	// Asked is the address in its canonical form, including any request to move an event.
	Asked address.Address
	// Shown is the address of the run on the screen, with the move applied and the steps of the tail turned into
	// events. Two runs side by side keep their count of tail steps, because each has its own tail.
	Shown address.Address

	Move    *Move  // nil unless the page has strips
	Refusal string // why the event that Asked names has not been moved, or ""
}

// Move describes an event that is moved to another moment. Its strips depend only on the original run and the event,
// so they stay the same while the reader tries other moments.
type Move struct {
	Strips     []reorder.Strip
	ShownStrip int
	Moment     reorder.Moment // where the event is now; always a possible moment
	IsFixed    bool           // the event can happen at no other moment, and the run keeps its versions
}

// A StripCache returns the strips of the event that an address moves in a run. It calls compute if it lacks them.
type StripCache func(a address.Address, run *analysis.ExtendedRun, compute func() []reorder.Strip) []reorder.Strip

// Address applies the tail and the move of a. It replays, but never searches.
func Address(a address.Address) Run {
	uncached := func(_ address.Address, _ *analysis.ExtendedRun, compute func() []reorder.Strip) []reorder.Strip {
		return compute()
	}
	return CachedAddress(analysis.ReplayOnly(), uncached, a)
}

// CachedAddress is like [Address], for a server. The backend must not search.
func CachedAddress(backend analysis.Backend, strips StripCache, a address.Address) Run {
	a = enterTail(backend, a)
	run := Run{Asked: a, Shown: a}
	if a.Move.To == 0 {
		return run
	}
	run.Move, run.Refusal = findMove(backend, strips, a)
	if run.Move == nil || run.Move.IsFixed {
		run.Shown = Unmoved(a)
		return run
	}
	moment := run.Move.Moment
	to := address.Of(a.Scenario, run.Move.Strips[run.Move.ShownStrip].Setup, moment.Schedule)
	to.Preset = a.Preset
	to.FromChapter = a.FromChapter
	to.Branches = a.BranchTo(to.Schedule, to.Step).Branches
	run.Shown = to.AtStep(moment.Step)
	run.Shown.Display.Ending = run.Shown.Preset == ""
	return run
}

// Unmoved returns a without its move: the run with its events in the listed order.
func Unmoved(a address.Address) address.Address { return a.AtStep(a.Step) }

// enterTail turns the steps that a.Tail counts into events of the schedule. If a shows two runs side by side, it
// only limits a.Tail to the length of the longer tail.
func enterTail(backend analysis.Backend, a address.Address) address.Address {
	extended := func(second bool) *analysis.ExtendedRun {
		return analysis.Analyze(backend, a.SingleRun(second)).Extended
	}
	switch {
	case a.Tail == 0:
		return a
	case a.Scenario.FromFile() || a.Play.Name != "":
		return a.InTail(0)
	case !a.ShowsPair():
		return extended(a.Display.Run == "b").AddressAt(a, a.Step+a.Tail)
	}
	last := max(extended(false).Trace.Len(), extended(true).Trace.Len())
	a.Tail = min(a.Tail, min(last, address.MaxEvents)-a.Step)
	return a
}

// findMove returns the move that a asks for, or else a sentence on why there is none.
func findMove(backend analysis.Backend, strips StripCache, a address.Address) (*Move, string) {
	if a.Scenario.FromFile() || a.Compares() || a.Play.Name != "" {
		return nil, "Only an event of a single run of a model can be moved."
	}
	result := analysis.Analyze(backend, a)
	f := result.Extended
	if a.Step == 0 || !f.Trace.Steps[a.Step].Happened() {
		return nil, fmt.Sprintf("No event happens at step %d, so none is moved.", a.Step)
	}
	m := &Move{Strips: strips(a, f, func() []reorder.Strip {
		return reorder.Strips(f, a.Step, stripSetups(a.Setup)...)
	})}
	if a.Move.IsPatched {
		m.ShownStrip = len(m.Strips) - 1
	}
	m.IsFixed = m.Strips[m.ShownStrip].Setup == a.Setup && reorder.IsFixed(f, a.Step)
	moments := m.Strips[m.ShownStrip].Moments
	first, last := moments[0].To, moments[len(moments)-1].To
	isAfterLast := last < a.Move.To && a.Move.To <= f.Trace.Len()
	if a.Move.To < first || isAfterLast {
		return nil, fmt.Sprintf("In a run this long, only steps %d to %d are tried, so this is the original run.", first, last)
	}
	for _, m.Moment = range moments {
		if m.Moment.To == a.Move.To && m.Moment.IsPossible() {
			return m, ""
		}
	}
	if why := reorder.Explain(f, a.Step, a.Move.To); why != "" {
		return nil, why
	}
	return nil, fmt.Sprintf("Step %d is not offered for the event of step %d, so this is the original run.", a.Move.To, a.Step)
}

// stripSetups returns the setups in which a moved event is tried. They share the run's order of events, so a follow-up's
// order switches stay.
func stripSetups(own engine.Setup) []engine.Setup {
	unpatched, _ := compare.WithRole(own, engine.SetupUnpatched)
	patched, hasPatch := compare.WithRole(own, engine.SetupPatched)
	if !hasPatch || patched == unpatched {
		return []engine.Setup{own}
	}
	if own == patched {
		return []engine.Setup{unpatched, patched}
	}
	return []engine.Setup{own, patched}
}
