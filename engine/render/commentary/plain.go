package commentary

import (
	"fmt"
	"strings"

	"interleave/engine/analysis"
	"interleave/engine/recording"
	"interleave/engine/render/timeline"
	"interleave/engine/report/fix"
	"interleave/engine/sentences"
)

// NewPlain is like [NewSaved], for a run that has banners but no story. That is the run of an opened file, or of a
// model that panics when its story is told.
func NewPlain(result *analysis.Result) Commentary {
	return Commentary{Result: result, Timeline: timeline.OfTrace(result.At.Scenario, result.Run().Trace), saved: &savedRun{}}
}

// plainBanner returns the banner of a run without a verdict. It uses only the violations, and does not look ahead.
func (n Commentary) plainBanner(outlook string) Banner {
	r := n.Result.Run()
	b := n.describeUnchecked()
	switch {
	case recording.Of(n.scenario()).Origin == recording.OriginGraph:
		b = n.describeGraphState()
	case r.Status() != analysis.Unchecked:
		b = n.describeViolations(outlook)
	}
	if name := n.undefinedProperty(); name != "" && b.Remark == "" {
		b.Remark = "No opened module defines " + name + "."
	}
	if step := r.Trace.Steps[n.Step]; !step.Happened() {
		b.Skipped = "It cannot happen here: " + step.Reason + "."
	}
	b.Text = n.numberedEvent()
	return b
}

// numberedEvent returns the event of the step, with the step's number. For a trace or a log, it adds the number that
// the event has in that file.
func (n Commentary) numberedEvent() string {
	s := n.scenario()
	t := n.Result.Run().Trace
	step := n.Step
	if step == 0 {
		return n.describeStart(t.Len())
	}
	event := t.Words(step).Sentence
	switch {
	case recording.Of(s).Origin.CanBranch() || step >= len(recording.Of(s).Numbers):
		event = sentences.Step(step, event)
	case recording.Of(s).Origin == recording.OriginLog:
		event = sentences.Logged(step, recording.Of(s).Numbers[step], event)
	default:
		event = sentences.Recorded(step, recording.Of(s).Numbers[step], event)
	}
	return strings.TrimSuffix(event, ".")
}

func (n Commentary) describeUnchecked() Banner {
	return Banner{Headline: Headline{Line: n.scenario().Title}, Remark: "There are no properties to check.", RemarkStep: -1}
}

// describeViolations returns a banner whose line says what the step violates, or else how the replicas compare. Its
// remark says whether the run has a violation at another step.
func (n Commentary) describeViolations(outlook string) Banner {
	b := Banner{RemarkStep: -1}
	r := n.Result.Run()
	first := n.firstViolation()
	line, differ := n.Timeline.Band(n.Step).Agreement(n.Step, outlook)
	b.Headline = markedLine(fix.Good, line)
	if differ {
		b.Tone = fix.Warning
		b.Mark = "≠"
	}
	if first != n.Step {
		b.RemarkStep = first
	}
	switch v, isViolated := r.ViolationAt(n.Step); {
	case isViolated:
		reason := n.withoutLongFormula(v.Reason)
		b.Headline = markedLine(fix.Bad, sentences.Headline(reason, v.Title))
		if first < n.Step {
			b.Remark = sentences.FirstViolatedAt(first)
		}
	case first > n.Step:
		b.Remark = n.describeLaterViolation(first)
		if !differ {
			b.Tone = "" // a run that is going to fail does not look green
		}
		if begin, _ := n.Timeline.Loop(); 0 < begin && begin <= n.Step {
			b.Headline = markedLine(fix.Warning, "This step is inside the loop.")
		}
	case first >= 0:
		b.Tone = fix.Warning
		b.Remark = sentences.WasViolatedAt(first)
	case n.extended() != nil: // a model may still fail in its tail
		b.Tone = ""
	case r.Trace.Len() > 0:
		b.Remark = "This run violates no property."
	}
	return b
}

// describeLaterViolation returns the remark before the step at which the run has its violation. In a loop and in a file
// that is cut, that step is not to blame.
func (n Commentary) describeLaterViolation(step int) string {
	if recording.Of(n.scenario()).MayLackViolation() {
		return fmt.Sprintf("The whole run violates a property, but the file is cut after step %d.", step)
	}
	switch first, last := n.Timeline.Loop(); {
	case first == 0:
		return sentences.ViolatesAt(step)
	case first == last:
		return fmt.Sprintf("Step %d repeats forever, which violates a property.", first)
	default:
		return fmt.Sprintf("Steps %d to %d repeat forever, which violates a property.", first, last)
	}
}

// withoutLongFormula removes the checker's formula from the end of a reason, if the page already shows that formula
// as the violated property.
func (n Commentary) withoutLongFormula(reason string) string {
	if d := recording.Of(n.scenario()).Definition; d != nil && d.Name == "" {
		reason, _, _ = strings.Cut(reason, ", where ")
	}
	return reason
}

// describeGraphState returns the banner for a step in an opened state graph. It never says that all is well, because
// only the checker's finding is known.
func (n Commentary) describeGraphState() Banner {
	r := n.Result.Run()
	if v, ok := r.ViolationAt(n.Step); ok {
		return Banner{Headline: markedLine(fix.Bad, v.Reason+"."), RemarkStep: -1}
	}
	b := Banner{Remark: sentences.Judged(recording.Of(n.scenario()).Graph), RemarkStep: n.firstViolation()}
	switch next, _ := r.Trace.Next(n.Step); {
	case len(next) == 0 && recording.Of(n.scenario()).Truncated:
		b.Line = sentences.CutHere
		b.Remark = ""
	case len(next) == 0:
		b.Line = sentences.NoSuccessor
		b.Remark = ""
	case n.saved == nil:
		b.Line = sentences.Choose
	}
	switch first := b.RemarkStep; {
	case first > n.Step:
		b.Headline = markedLine(fix.Warning, b.Line)
		b.Remark = sentences.ViolatesAt(first)
	case first >= 0:
		b.Headline = markedLine(fix.Warning, b.Line)
		b.Remark = sentences.WasViolatedAt(first)
	}
	return b
}

// undefinedProperty returns the name of the property that the step violates if the opened files lack its
// definition, and otherwise "".
func (n Commentary) undefinedProperty() string {
	s := n.scenario()
	v, isViolated := n.Result.Run().ViolationAt(n.Step)
	if recording.Of(s).Finding != nil {
		v.Title = recording.Of(s).Finding.Title
	}
	isDescription := strings.Contains(v.Title, " ") // the file names no property
	lacksDefinition := s.FromFile() && recording.Of(s).Definition == nil
	if !isViolated || !lacksDefinition || isDescription {
		return ""
	}
	return v.Title
}

// firstViolation returns the step of the run's first violation, or -1.
func (n Commentary) firstViolation() int {
	if v, ok := n.Result.Run().FirstViolation(); ok {
		return v.Step
	}
	return -1
}

func markedLine(tone fix.Tone, line string) Headline {
	return Headline{Line: line, Tone: tone, Mark: tone.Mark()}
}
