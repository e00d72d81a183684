package homeview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/render/commentary"
	"interleave/engine/report/assess"
	"interleave/engine/verdict"
)

// A shownRun is the run that a report's card opens, replayed in each version that has a box on that page.
type shownRun struct {
	at       address.Address
	versions []version // in the order of the boxes
}

// A version is a run in one version of the code.
type version struct {
	outcome
	box verdict.Box
}

// An outcome says how a run ends in one version, in the words of that version's box.
type outcome struct {
	title    string
	tone     assess.Tone
	sentence string // empty, like the tone, if only a search can tell
}

// newShownRun replays a run and judges it as its page does, but starts no search. It panics if the model does.
func newShownRun(at address.Address) *shownRun {
	told := commentary.New(verdict.Of(analysis.Analyze(analysis.ReplayOnly(), at)))
	run := &shownRun{at: at}
	for i, o := range told.Outcomes() {
		v := version{outcome: outcome{title: o.Title}, box: told.Verdict.Boxes[i]}
		if v.box.Panic != nil {
			panic(v.box.Panic)
		}
		if told.Verdict.GivesEndings && o.Kind != verdict.Pending {
			v.tone = o.Tone
			v.sentence = o.Sentence
		}
		run.versions = append(run.versions, v)
	}
	return run
}

// own returns the version in which the run's page opens.
func (r *shownRun) own() version {
	return r.versions[slices.IndexFunc(r.versions, func(v version) bool { return v.box.Setup == r.at.Setup })]
}

// outcomes returns the outcomes that need no search.
func (r *shownRun) outcomes() (known []outcome) {
	for _, v := range r.versions {
		if v.sentence != "" {
			known = append(known, v.outcome)
		}
	}
	return known
}

// action returns the label of a link that plays the run.
func (r *shownRun) action() string {
	if r.own().tone == assess.Bad {
		return "Watch it fail"
	}
	return "Watch the run"
}

// trace returns the steps of the run and of its tail.
func (v version) trace() engine.Trace { return v.box.Result.Extended.Trace }
