package commentary

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/render/band"
	"interleave/engine/render/timeline"
	"interleave/engine/verdict"
)

// maxRetoldSteps is the greatest length of a saved run that gets a new story at every step. See
// [Commentary.KeepsStory].
const maxRetoldSteps = 150

// savedRun caches what all steps of a saved run share, because computing each part takes a pass over the whole run.
type savedRun struct {
	rows  []row
	band  *band.Band
	flags []analysis.Flag

	convergence *convergence
}

// NewSaved returns the commentary of a run to which the reader cannot add events. It includes the tail. Its boxes give
// endings, which are the same at every step, so changing Step starts no search.
func NewSaved(result *analysis.Result) Commentary {
	n := New(verdict.OfEnding(result))
	f := result.Extended
	n.Step = 0
	n.Timeline = timeline.OfExtendedRun(f)
	n.saved = &savedRun{band: band.OfOutcomes(f, f.Trace.Len()), flags: f.Flags()}
	n.saved.rows = n.keyEvents()
	for i, r := range n.saved.rows {
		n.saved.rows[i].text = n.describeRow(r)
	}
	n.saved.convergence = n.findConvergence()
	return n
}

// SavedOutcomes returns what the boxes of the step page say at the result's step, keyed by setup. A saved file shows
// them at other steps too, so an outlook says "from step 7" rather than "from here". It returns nil if a search is
// pending.
func SavedOutcomes(result *analysis.Result) map[engine.Setup]Outcome {
	n := New(verdict.Of(result))
	if result.IsPending() {
		return nil
	}
	all := map[engine.Setup]Outcome{}
	for i, o := range n.outcomesFrom(fmt.Sprint("step ", n.Step)) {
		all[n.Verdict.Boxes[i].Setup] = o
	}
	return all
}

// KeepsStory reports whether the step can reuse the story of the previous step. That is so for a routine step of a
// long run.
func (com Commentary) KeepsStory() bool {
	f := com.extended()
	step := com.Step
	isAtEdge := slices.Contains([]int{0, com.presetEnd(), com.presetEnd() + 1, com.lastStep()}, step)
	if com.lastStep() <= maxRetoldSteps || isAtEdge {
		return false
	}
	hasRow := slices.ContainsFunc(com.keyEvents(), func(r row) bool { return r.step == step })
	if hasRow || f.OutcomeAt(step) != f.OutcomeAt(step-1) {
		return false
	}
	c := com.convergence()
	return c == nil || !changesAt(step, c.lines...)
}

func (com Commentary) band() *band.Band {
	if com.saved != nil {
		return com.saved.band
	}
	return band.OfOutcomes(com.extended(), com.Step)
}

func (com Commentary) hasFlag(kind analysis.FlagKind, step int) bool {
	matches := func(flag analysis.Flag) bool { return flag.Kind == kind && flag.Step == step }
	if com.saved != nil {
		return slices.ContainsFunc(com.saved.flags, matches)
	}
	return slices.ContainsFunc(com.extended().Flags(), matches)
}
