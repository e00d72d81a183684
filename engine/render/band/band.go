// Package band draws the last lane of a timeline. It says for each step how the replicas compare, and where the
// run fails, recovers or converges.
package band

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/internal/replicas"
	"interleave/engine/traceinfo"
)

// Width is the width of a band in SVG units. The browser stretches it to fit.
const Width = 1000

// A mood is the state that the band shows for a step, such as "the replicas agree". It is also a CSS class.
type mood string

const (
	moodUnknown   mood = ""
	moodAgree     mood = "agree"
	moodDiffer    mood = "differ"
	moodLag       mood = "lag"
	moodDamage    mood = "damage"
	moodDiverged  mood = "diverged"
	moodConverged mood = "converged"
	moodEndsWell  mood = "ends-well"
	moodRecovered mood = "recovered"
	moodFailed    mood = "broken"
)

// A bandLook is one of the ways in which the band draws a step.
type bandLook struct {
	mood       mood
	sign, word string
	means      string // for a screen reader, after "From step 4"
}

// bandLooks lists the looks. Later ones are drawn over earlier ones.
var bandLooks = []bandLook{
	{moodAgree, "", "agree", "the replicas agree"},
	{moodLag, "", "lag", "a replica lags"},
	{moodDamage, "", "damage", "a replica is damaged"},
	{moodDiverged, "✕", "diverged", "the replicas have diverged"},
	{moodDiffer, "≠", "differ", "the replicas differ"},
	{moodConverged, "✓", "converged", "the replicas have converged"},
	{moodEndsWell, "✓", "no failure", "the run has ended without a failure"},
	{moodRecovered, "↺", "recovered", "the system has recovered"},
	{moodFailed, "✕", "failure", "the run has failed"},
}

func lookOf(m mood) bandLook {
	if i := slices.IndexFunc(bandLooks, func(l bandLook) bool { return l.mood == m }); i >= 0 {
		return bandLooks[i]
	}
	return bandLook{}
}

// A stretch is a range of consecutive steps with the same mood and label.
type stretch struct {
	mood        mood
	first, last int
	label       string // the name of the failure, or who lags; if empty, the mood's own word is shown
}

// Band is the lane of one run.
type Band struct {
	trace     engine.Trace
	replicas  *replicas.Run
	stretches []stretch
	lastStep  int    // the step at the right end
	endLabel  string // says why the replicas stay apart at the end, or is ""
	isChecked bool   // the scenario has properties that the run could violate

	startOf func(step int) int // see Along; nil: the steps are evenly spaced
}

// OfTrace returns the band of t, without a tail. It shows for each step whether a property is violated
// and, if not, whether the replicas differ. Without replicas to compare, the other steps stay blank.
func OfTrace(s *engine.Scenario, t engine.Trace) *Band {
	b := &Band{trace: t, replicas: replicas.OfTrace(s, t), lastStep: t.Len(), isChecked: analysis.IsChecked(s, t)}
	for n := range t.Steps {
		if t.Steps[n].HasViolation() && !traceinfo.Of(s).MayLackViolation() {
			b.addStep(n, moodFailed, "")
		} else {
			b.addComparedStep(n)
		}
	}
	return b
}

// OfOutcomes returns the band that shows the outcome of each step of f, up to the step last. If
// that lies beyond the tail, the last stretch extends to it.
func OfOutcomes(f *analysis.ExtendedRun, last int) *Band {
	b := &Band{trace: f.Trace, replicas: f.Replicas(), lastStep: last, isChecked: true}
	failures := b.nameFailures(f)
	convergence := f.Convergence()
	// If the model compares no replicas, they cannot converge. A run that a fix has saved then ends with "no failure".
	showsGoodEnd := !f.Trace.ComparesReplicas() && f.Landmarks.Acts >= 0 && f.EndsWell()
	for n := range min(last, f.Trace.Len()) + 1 {
		switch outcome := f.OutcomeAt(n); {
		case outcome == analysis.Failed:
			b.addStep(n, moodFailed, failures[n])
		case outcome == analysis.Recovered:
			b.addStep(n, moodRecovered, "")
		case convergence >= 0 && n >= convergence:
			b.addStep(n, moodConverged, "")
		case n == f.Trace.Len() && showsGoodEnd:
			b.addStep(n, moodEndsWell, "")
		default:
			b.addComparedStep(n)
		}
	}
	if end := f.Trace.Len(); last >= end && b.moodAt(end) == moodLag {
		b.endLabel = b.replicas.At(end).DownAndBehind()
	}
	b.stretches[len(b.stretches)-1].last = last // after its tail a run stays as it is
	return b
}

// nameFailures returns the label of the failure at each step. A label that mentions divergence is dropped at steps
// where no column has diverged. If the replicas diverge only after the failure began, ", diverged" is appended.
func (b *Band) nameFailures(f *analysis.ExtendedRun) []string {
	declared := f.FailureLabels()
	if !b.replicas.HasData() {
		return declared
	}
	labels := slices.Clone(declared)
	beganDiverged := false
	for n, label := range declared {
		hasDiverged := b.relation(n) == replicas.Diverged
		if n == 0 || label != declared[n-1] {
			beganDiverged = hasDiverged
		}
		divergesLater := hasDiverged && !beganDiverged
		switch saysDiverged := strings.Contains(label, "diverg"); {
		case saysDiverged && !hasDiverged:
			labels[n] = ""
		case label != "" && !saysDiverged && divergesLater:
			labels[n] += ", diverged"
		}
	}
	return labels
}

var relationMoods = [...]mood{
	replicas.Same: moodAgree, replicas.SameData: moodAgree, replicas.Differs: moodDiffer, replicas.Lags: moodLag,
	replicas.Damaged: moodDamage, replicas.Conflict: moodDiffer, replicas.Diverged: moodDiverged,
}

// relation returns how the replicas compare at a step. If the model declares no [scene.Data], the result comes from
// the model's Differs.
func (b *Band) relation(step int) replicas.Relation {
	switch {
	case b.replicas.HasData():
		return b.replicas.At(step).Relation()
	case !b.trace.ComparesReplicas():
		return replicas.Uncompared
	case b.trace.ReplicasDiffer(step):
		return replicas.Differs
	}
	return replicas.Same
}

func (b *Band) addComparedStep(step int) {
	b.addStep(step, relationMoods[b.relation(step)], b.replicas.At(step).Label())
}

// Blind returns a copy of the band that does not give away how the run will end. For example, it says "agree" in
// place of "converged". The player of a challenge should find out the ending unaided.
func (b *Band) Blind() *Band {
	blind := *b
	blind.stretches = slices.Clone(b.stretches)
	for i, s := range blind.stretches {
		switch s.mood {
		case moodConverged:
			blind.stretches[i].mood = moodAgree
		case moodEndsWell:
			blind.stretches[i].mood = moodUnknown
		}
	}
	return &blind
}

// WithoutNames returns a copy of the band that says only "lag" where it would name one of these replicas.
func (b *Band) WithoutNames(names []string) *Band {
	plain := *b
	plain.stretches = nil
	hasName := func(label string) bool {
		return slices.ContainsFunc(names, func(name string) bool { return strings.Contains(label, name) })
	}
	if hasName(b.endLabel) {
		plain.endLabel = ""
	}
	for _, s := range b.stretches {
		if s.mood == moodLag && hasName(s.label) {
			s.label = ""
		}
		plain.addStep(s.first, s.mood, s.label)
		plain.addStep(s.last, s.mood, s.label)
	}
	return &plain
}

// Along returns a copy of the band for a timeline whose steps are not evenly spaced. startOf returns the position at
// which a step begins, from 0 to [Width]. The step ends where the next step begins.
func (b *Band) Along(startOf func(step int) int) *Band {
	along := *b
	along.startOf = startOf
	return &along
}

func (b *Band) addStep(step int, m mood, label string) {
	if end := len(b.stretches) - 1; end >= 0 && b.stretches[end].mood == m && b.stretches[end].label == label {
		b.stretches[end].last = step
	} else {
		b.stretches = append(b.stretches, stretch{m, step, step, label})
	}
}

// Label returns the caption of the band: "replicas" if the run compares replicas, and otherwise
// "status". It returns "" for a run without rules and replicas.
func (b *Band) Label() string {
	if b.trace.ComparesReplicas() {
		return "replicas"
	}
	if b.isChecked || slices.ContainsFunc(b.stretches, func(s stretch) bool { return s.mood != moodUnknown }) {
		return "status"
	}
	return ""
}

// Looks is a set of the ways in which a band draws a step.
type Looks uint16

// Looks returns the looks that the band uses, for a legend.
func (b *Band) Looks() (used Looks) {
	for i, look := range bandLooks {
		if slices.ContainsFunc(b.stretches, func(s stretch) bool { return s.mood == look.mood }) {
			used |= 1 << i
		}
	}
	return used
}

// word returns what the band says of a stretch, such as "✓ converged".
func (s stretch) word() string {
	look := lookOf(s.mood)
	return strings.TrimSpace(look.sign + " " + cmp.Or(s.label, look.word))
}

// Outcome returns the first step and the word of the band's last stretch, if the run has failed,
// recovered or converged there. Otherwise the word is "".
func (b *Band) Outcome() (step int, word string) {
	if len(b.stretches) == 0 {
		return 0, ""
	}
	last := b.stretches[len(b.stretches)-1]
	if !slices.Contains([]mood{moodFailed, moodRecovered, moodConverged, moodEndsWell}, last.mood) {
		return last.first, ""
	}
	return last.first, last.word()
}
