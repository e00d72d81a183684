package export

import (
	"cmp"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/render/commentary"
	"interleave/engine/render/timeline"
	"interleave/engine/sentences"
	"interleave/engine/traceinfo"
)

// offlinePageData holds a run for one page that steps without a server. The saved step of the saved
// version is in the markup, so it can be read without the script, and the other steps are data.
type offlinePageData struct {
	shell
	sources, facts []fact // the facts are folded
	Versions       []version
	At             int
	StartName      string                // of step 0
	Property       *traceinfo.Definition // that an opened trace violates, or nil
}

// version is one choice of the page's switch.
type version struct {
	Key     string // names it in the fragment of the page's address
	IsSaved bool
	Lanes   []lane // one run, or two that are compared
	Numbers stepNumbers
}

// The keys of versions.
const (
	unpatchedKey = "unpatched"
	patchedKey   = "patched"
	otherKey     = "other"
)

func writeHTML(r *replayedRun) {
	if r.at.Scenario.FromFile() {
		r.expectPlainPage()
	}
	if r.out.hasStopped() {
		return
	}
	p := newOfflinePageData(r)
	if !r.out.hasStopped() {
		p.print(r.out, offlinePage(p))
	}
}

func newOfflinePageData(r *replayedRun) offlinePageData {
	s := r.buildSheet()
	title := sentences.Escape(r.title())
	p := offlinePageData{shell: newShell(r.at.Scenario, title, "offline.js"), At: r.at.Step + r.tail}
	p.patch = Source{At: r.at, Searches: r.searches}.judgePatch()
	p.notices = r.notices
	p.StartName = cmp.Or(traceinfo.Of(r.at.Scenario).StartName, "the start")
	if r.at.Scenario.FromFile() {
		p.Property = traceinfo.Of(r.at.Scenario).Definition
	}
	if r.extended == nil || !p.tryTo(func() { p.addStories(r) }) {
		p.addPlainRuns(r, s.steps)
	}
	for _, f := range s.facts {
		switch {
		case f.key == keyLink && p.At > r.at.Step:
			p.sources = append(p.sources, fact{keyLink, r.base + r.at.InTail(p.At-r.at.Step).String()})
		case f.key == keyLink || f.key == keyWarning:
			p.sources = append(p.sources, f)
		case !strings.HasPrefix(f.key, keyEnding) && f.key != keyTail && f.key != keyVerdict: // the story tells that
			p.facts = append(p.facts, f)
		}
	}
	return p
}

// tryTo calls add, which runs the model beyond the saved steps, and reports whether that worked. If the model
// panics, tryTo adds a warning to the page.
func (p *offlinePageData) tryTo(add func()) (ok bool) {
	panicked := engine.CatchPanic(add)
	if panicked != nil {
		p.sources = append(p.sources, fact{keyWarning, "The model fails, so this page lacks a version or its story."})
	}
	return panicked == nil
}

// addStories adds the run of a model with its tail, in each version. Two compared runs have no others.
func (p *offlinePageData) addStories(r *replayedRun) {
	texts := newTextTable(&p.data, r.out)
	own := analysis.Analyze(r.searches, r.at.InTail(0))
	unpatched, _ := compare.PlainRole(r.at.Setup, engine.SetupUnpatched)
	patched, hasPatch := compare.PlainRole(r.at.Setup, engine.SetupPatched)
	saved := version{Key: otherKey, IsSaved: true}
	var withPatch *analysis.ExtendedRun
	addOther := func(key string, setup engine.Setup) (added *analysis.ExtendedRun) {
		if setup == r.at.Setup {
			saved.Key = key
			return own.Extended
		}
		p.tryTo(func() {
			result, numbers := carryOver(r.searches, own, setup)
			l := newStoryLane(texts, result, laneOptions{shown: -1, patched: withPatch})
			p.Versions = append(p.Versions, version{Key: key, Lanes: []lane{l}, Numbers: numbers})
			added = result.Extended
		})
		return added
	}
	if own.Second == nil && hasPatch && patched != unpatched {
		withPatch = addOther(patchedKey, patched)
		addOther(unpatchedKey, unpatched)
	}
	for i, result := range comparedResults(own) {
		options := laneOptions{pair: r.pair(), index: i, shown: p.At, patched: withPatch}
		saved.Lanes = append(saved.Lanes, newStoryLane(texts, result, options))
	}
	p.Versions = append(p.Versions, saved)
	p.At = min(p.At, saved.lastStep())
	if own.Second == nil {
		p.stateOutcomes(own)
	}
	order := []string{unpatchedKey, patchedKey, otherKey}
	slices.SortFunc(p.Versions, func(a, b version) int { return slices.Index(order, a.Key) - slices.Index(order, b.Key) })
}

// stateOutcomes gives each version the words that its box has on the step page.
func (p *offlinePageData) stateOutcomes(own *analysis.Result) {
	outcomes := commentary.SavedOutcomes(own)
	for _, v := range p.Versions {
		if v.Numbers.Inserted == nil { // the step page's outcome is for the run without inserted events
			v.Lanes[0].Outcome = cmp.Or(outcomes[v.Lanes[0].setup], v.Lanes[0].Outcome)
		}
	}
}

// addPlainRuns makes the saved steps the page's only content.
func (p *offlinePageData) addPlainRuns(r *replayedRun, steps []sheetStep) {
	p.data = scriptData{}
	p.At = r.at.Step
	texts := newTextTable(&p.data, r.out)
	for _, step := range steps {
		texts.count(len(`<li id="s1"><a href="#s1"><span>1</span> </a></li>`) + step.size()) // in the list of all steps
	}
	saved := version{Key: otherKey, IsSaved: true}
	for i, result := range comparedResults(r.result) {
		options := laneOptions{pair: r.pair(), index: i, shown: p.At}
		saved.Lanes = append(saved.Lanes, newPlainLane(texts, result, options))
	}
	saved.Lanes[0].Steps = steps
	p.Versions = []version{saved}
}

// pair returns the address of two compared runs, or nil if there is only one.
func (r *replayedRun) pair() *address.Address {
	if r.Second == nil {
		return nil
	}
	return &r.at
}

func comparedResults(first *analysis.Result) []*analysis.Result {
	if first.Second == nil {
		return []*analysis.Result{first}
	}
	return []*analysis.Result{first, first.Second}
}

func (v version) isPair() bool { return len(v.Lanes) > 1 }

func (v version) lastStep() int { return max(v.Lanes[0].Last, v.Lanes[len(v.Lanes)-1].Last) }

// laneName returns the shortest name that tells one of two compared runs from the other.
func (v version) laneName(i int) string {
	if title := v.Lanes[i].Outcome.Title; title != v.Lanes[1-i].Outcome.Title {
		return title
	}
	return v.Lanes[i].Setup
}

// violations returns the steps that violate a property in any of the runs, separated by spaces.
func (v version) violations() string {
	var steps []int
	for _, l := range v.Lanes {
		steps = append(steps, l.Timeline.Violations...)
	}
	slices.Sort(steps)
	return joinSteps(steps)
}

// timeline returns the timeline at a step. The script moves its cursor.
func (v version) timeline(step int) templ.Component {
	last := v.lastStep()
	step = min(step, last)
	d := timeline.Drawing{
		Step:         step,
		Last:         last,
		IsOwn:        v.Lanes[0].isOwn,
		HasAllArrows: true,
		Control:      stepAnchor,
		Slider:       offlineSlider(step, last),
	}
	for i, l := range v.Lanes {
		d.Tracks = append(d.Tracks, timeline.Track{Run: l.Timeline})
		if v.isPair() {
			d.Tracks[i].Caption = v.laneName(i)
		}
	}
	return d.Render()
}
