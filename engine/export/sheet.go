package export

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/sentences"
)

// sheet holds a run as people read it, before any markup.
type sheet struct {
	title  string
	facts  []fact
	steps  []sheetStep
	state  string     // the heading of differ
	differ [][]string // a table of the values in which the replicas differ at the shown step, with a header row; or nil
	labels []keyLabel // of the rows of differ
}

// A keyLabel is what the page calls the value with a key, such as "tree/b1c0".
type keyLabel struct{ key, label string }

// fact is one line of the head of a run. A reader of the text finds it by its key.
type fact struct{ key, value string }

// isFollowableLink reports whether the fact is a link that a browser can follow. One without a host
// has to be pasted.
func (f fact) isFollowableLink() bool { return f.key == keyLink && !strings.HasPrefix(f.value, "/") }

// sheetStep is a step in words.
type sheetStep struct {
	n       int
	code    string
	says    string
	remarks []string // the properties that it violated, or why it did not happen
}

// size returns the bytes of the step's words.
func (s sheetStep) size() int {
	size := len(s.says)
	for _, remark := range s.remarks {
		size += len(remark)
	}
	return size
}

// The keys of the facts that [Read] parses when a saved run is opened.
const (
	keyScenario = "scenario"
	keyRevision = "revision"
	keySetup    = "setup"
	keySecond   = "beside"
	keyDigest   = "digest"
	keyLink     = "link"
)

// [Read] ignores the facts with these keys, because an opened run is judged anew.
const (
	keyStatus  = "status"
	keyVerdict = "verdict"
	keyEnding  = "ending"
	keyTail    = "tail"
	keyWarning = "warning"
)

func (r *replayedRun) buildSheet() sheet {
	s := sheet{title: r.title(), facts: []fact{
		{keyScenario, r.at.Scenario.ID},
		{keyRevision, fmt.Sprint(r.at.Scenario.Revision)},
		{keySetup, r.at.Setup.Label()},
		{keyStatus, r.Summary()},
	}}
	if v := r.verdict(); v != nil {
		box := v.Own()
		s.facts = append(s.facts, fact{keyVerdict, strings.TrimSpace(string(box.Sign) + " " + box.Label)})
	}
	s.facts = append(s.facts, r.endingFacts()...)
	if late := r.describeLateFailure(); late != "" {
		s.facts = append(s.facts, fact{keyTail, late})
	}
	for _, w := range r.at.Scenario.Warnings {
		s.facts = append(s.facts, fact{keyWarning, w})
	}
	if r.Second != nil {
		s.facts = append(s.facts,
			fact{keySecond, r.at.Second.Label()},
			fact{keyStatus + " " + keySecond, r.Second.Summary()},
			fact{"first difference", r.describeFirstDifference()},
		)
	}
	s.facts = append(s.facts, fact{keyLink, r.link}, fact{keyDigest, r.digest}, fact{"made", r.made})
	s.steps = r.sheetSteps()
	s.state = fmt.Sprintf("After step %d of %d replicas differ in", r.at.Step, r.Trace.Len())
	if r.at.Scenario.FromFile() { // its processes may be anything, such as accounts
		s.state = fmt.Sprintf("After step %d of %d these values differ", r.at.Step, r.Trace.Len())
	}
	s.differ, s.labels = r.differenceTable()
	s.escapeTexts()
	return s
}

// sheetSteps returns the row of each step, or nil if the output stops. Only the rows of an opened file can be long, and
// only they are sure to be written, so only they count against the limit.
func (r *replayedRun) sheetSteps() (steps []sheetStep) {
	isFile := r.at.Scenario.FromFile()
	if isFile {
		r.out.expectRepeats(r.Trace, r.Trace.Len(), func(n int) int {
			words := r.Trace.Words(n)
			return len(words.Sentence) + len(words.Original) + len(r.changesInBrief(n))
		})
	}
	size := 0
	for n := range r.out.steps(1, r.Trace.Len()) {
		step := r.newSheetStep(n)
		steps = append(steps, step)
		if isFile {
			size += step.size()
			r.out.expect(size)
		}
	}
	if r.out.hasStopped() {
		return nil
	}
	return steps
}

// newSheetStep returns the row of step n. If the step's name is made up, the file's own name is its first remark.
func (r *replayedRun) newSheetStep(n int) sheetStep {
	words := r.Trace.Words(n)
	step := sheetStep{n: n, code: r.Trace.Event(n).Code, says: words.Sentence}
	if words.Original == "" {
		step.says += r.changesInBrief(n)
	} else {
		step.remarks = []string{words.Original + r.changesInBrief(n)}
	}
	step.remarks = append(step.remarks, stepRemarks(r.Trace, n)...)
	return step
}

// changesInBrief returns the first changes of step n of an opened file, whose actions have names
// and no sentences. For a model it returns "".
func (r *replayedRun) changesInBrief(n int) string {
	const maxChanges, maxLetters = 4, 40
	if !r.at.Scenario.FromFile() {
		return ""
	}
	short := func(value string) string {
		if runes := []rune(value); len(runes) > maxLetters {
			return string(runes[:maxLetters-1]) + "…"
		}
		return value
	}
	changes := r.Trace.Details(n)
	text := ""
	separator := ": "
	for _, c := range changes[:min(len(changes), maxChanges)] {
		text += separator + c.Key
		switch c.Mark() {
		case engine.Added:
			text += " + " + short(c.After)
		case engine.Removed:
			text += " − " + short(c.Before)
		default:
			text += " → " + short(c.After)
		}
		separator = "; "
	}
	if more := len(changes) - maxChanges; more > 0 {
		text += fmt.Sprintf("; %d more", more)
	}
	return text
}

// escapeTexts makes one line of each text, since a file may have put anything into it.
func (s *sheet) escapeTexts() {
	escapeAll := func(texts []string) {
		for i, text := range texts {
			texts[i] = sentences.Escape(text)
		}
	}
	s.title = sentences.Escape(s.title)
	for i, f := range s.facts {
		s.facts[i].value = sentences.Escape(f.value)
	}
	for i, t := range s.steps {
		s.steps[i].says = sentences.Escape(t.says)
		escapeAll(t.remarks)
	}
	for _, row := range s.differ {
		escapeAll(row)
	}
	for i, l := range s.labels {
		s.labels[i] = keyLabel{sentences.Escape(l.key), sentences.Escape(l.label)}
	}
}

// didNotHappen begins the remark on an event that could not happen when its turn came.
const didNotHappen = "did not happen: "

// stepRemarks returns a line on why the event of step n ≥ 1 did not happen, if so, and one for
// each property whose result it changed.
func stepRemarks(t engine.Trace, n int) []string { return remarksOn(t, n, t.Turned(n)) }

// problemRemarks is like stepRemarks, without the properties that hold again, are reached or are not required.
func problemRemarks(t engine.Trace, n int) []string {
	return remarksOn(t, n, slices.DeleteFunc(t.Turned(n), func(r engine.Turned) bool { return !r.IsProblem }))
}

func remarksOn(t engine.Trace, n int, turned []engine.Turned) []string {
	var all []string
	if reason := t.Steps[n].Reason; reason != "" {
		all = append(all, didNotHappen+reason)
	}
	for _, r := range turned {
		if r.Optional {
			r.Property += ", which this setup does not require"
		}
		all = append(all, r.String())
	}
	return all
}

// describeFirstDifference says where the second run first differs from the first.
func (r *replayedRun) describeFirstDifference() string {
	d, ok := compare.Pair{A: r.Trace, B: r.Second.Trace}.First()
	if !ok {
		return sentences.NoDifference
	}
	return fmt.Sprintf("step %d. %s", d.Step, d.Says(r.at.Scenario, "In the second run"))
}
