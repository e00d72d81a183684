package board

import (
	"slices"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/render/diagram"
	"interleave/engine/scene"
	"interleave/engine/sentences"
	"interleave/engine/traceinfo"
	"interleave/web/internal/controls"
	"interleave/web/internal/steprun"
)

// A VariableFilter leaves out of a drawing the variables of an opened file that the reader has not asked for.
type VariableFilter func(*steprun.Run, *diagram.Diagram) (tools func(scene.Place) templ.Component)

// OfPair draws two runs side by side.
func OfPair(runs []*steprun.Run, at steprun.Position, next []Event, parting Parting, filter VariableFilter) Board {
	a := runs[0]
	pair := steprun.Pair{A: a, B: runs[1]}
	s := Board{isFromFile: a.Offers(steprun.FeatureVariables), legend: diagram.TreeLegend(false)}
	for i := range runs {
		s.sides = append(s.sides, newDiagramSide(pair, i, next, parting, filter))
	}
	rows, _ := a.Diagram().Table()
	s.hasTables = len(rows) > 0
	if a.Offers(steprun.FeatureResult) {
		signs := s.sides[0].signs | s.sides[1].signs
		s.legend = newLegend(runs, at, next, signs)
		s.hasDifference = signs&diagram.SignApart != 0
	}
	return s
}

// HidesDifference reports whether the diagram has two runs of a model, and outlines nothing in them.
func (b Board) HidesDifference() bool { return !b.isFromFile && !b.hasDifference }

// SetEvents gives each of two runs the words for its step.
func (b *Board) SetEvents(events [2]string) {
	for i := range b.sides {
		b.sides[i].event = events[i]
	}
}

// newDiagramSide returns the diagram of run i (0 or 1), with its differences from the other run marked,
// and controls for its next events.
func newDiagramSide(rp steprun.Pair, i int, next []Event, parting Parting, filter VariableFilter) diagramSide {
	runs := []*steprun.Run{rp.A, rp.B}
	r := runs[i]
	drawn, o := diagramCopyAndOptions(r)
	o.First = parting.node
	o.Spare = parting.places
	o.Twin = runs[1-i].Diagram().Scene
	apart := compare.Cells(rp.A.After(), rp.B.After())
	o.Label = "the system, " + r.Caption()
	o.Apart = func(key string) bool { return slices.Contains(apart, key) }
	if traceinfo.Of(r.Addr().Scenario).Origin.CanBranch() {
		addEventButtons(r, next, &drawn, &o)
	}
	if r.Offers(steprun.FeatureVariables) {
		filter(r, &drawn)
	}
	side := diagramSide{
		drawing:  drawn.Render(o),
		signs:    drawn.UsedSigns(o),
		rowWidth: drawn.RowWidth(o),
		caption:  controls.Button{Label: sentences.Capitalize(r.Caption()), Link: r.OtherPairViewLink(singleRunLooks[i])},
	}
	if !r.Offers(steprun.FeatureFuture) { // a vote is open
		return side
	}
	if r.Offers(steprun.FeatureResult) {
		ending := r.Commentary().End()
		side.outcome = runOutcome{label: r.OutcomeLabel(), sentence: ending.Sentence, tone: ending.Tone}
	}
	if tone, status := r.BareCommentary().Status(); tone == "" || tone != side.outcome.tone { // it would repeat the outcome
		side.tone = tone
		side.status = status
	}
	return side
}

// nextEvents returns the events that can happen in at least one of the runs.
func nextEvents(rp steprun.Pair) []Event {
	inA, _ := rp.A.Trace().Next(rp.A.Addr().Step)
	inB, _ := rp.B.Trace().Next(rp.B.Addr().Step)
	if !slices.Equal(rp.A.Addr().Schedule, rp.B.Addr().Schedule) { // each is in its own tail
		return slices.Concat(eventsOfOneRun(rp.A, inA, 0), eventsOfOneRun(rp.B, inB, len(inA)))
	}
	among := func(all []engine.CandidateEvent) func(engine.CandidateEvent) bool {
		return func(c engine.CandidateEvent) bool {
			return slices.ContainsFunc(all, func(o engine.CandidateEvent) bool { return o.Event.Code == c.Event.Code })
		}
	}
	next := newEvents(rp.A, slices.Concat(inA, slices.DeleteFunc(slices.Clone(inB), among(inA))), fillEventEffects)
	for i, e := range next {
		at := slices.IndexFunc(inB, among([]engine.CandidateEvent{e.CandidateEvent}))
		if at < 0 {
			next[i].Only = rp.A
			continue
		}
		second := newEvent(rp.B, e.Number, inB[at], fillEventEffects)
		second.Link = e.Link
		if among(inA)(e.CandidateEvent) {
			next[i].Second = &second
		} else {
			second.Only = rp.B
			next[i] = second
		}
	}
	return next
}

// eventsOfOneRun returns an Event for each given choice, numbered from offset+1, and marked as
// possible only in r, one of two compared runs.
func eventsOfOneRun(r *steprun.Run, enabled []engine.CandidateEvent, offset int) []Event {
	all := newEvents(r, enabled, fillEventEffects)
	for i := range all {
		all[i].Only = r
		all[i].Number += offset
	}
	return all
}

// singleRunLooks are the values of address.Display.Run that show only the first or the second run.
var singleRunLooks = [2]string{"a", "b"}
