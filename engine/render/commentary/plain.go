package commentary

import (
	"fmt"
	"strings"

	"interleave/engine/analysis"
	"interleave/engine/render/timeline"
	"interleave/engine/report/assess"
	"interleave/engine/sentences"
	"interleave/engine/traceinfo"
)

// NewPlain is like [NewSaved], for a run that has banners but no story. That is the run of an opened file, or of a
// model that panics when its story is told.
func NewPlain(result *analysis.Result) Commentary {
	return Commentary{Result: result, Timeline: timeline.OfTrace(result.Address.Scenario, result.Run().Trace), saved: &savedRun{}}
}

// plainBanner returns the banner of a run without a verdict. It uses only the violations, and does not look ahead.
func (com Commentary) plainBanner(outlook string) Banner {
	r := com.Result.Run()
	b := com.describeUnchecked()
	switch {
	case traceinfo.Of(com.scenario()).Origin == traceinfo.OriginGraph:
		b = com.describeGraphState()
	case r.Status() != analysis.Unchecked:
		b = com.describeViolations(outlook)
	}
	if name := com.undefinedProperty(); name != "" && b.Remark == "" {
		b.Remark = "No opened module defines " + name + "."
	}
	if step := r.Trace.Steps[com.Step]; !step.Happened() {
		b.Skipped = "It cannot happen here: " + step.Reason + "."
	}
	b.Text = com.numberedEvent()
	return b
}

// numberedEvent returns the event of the step, with the step's number. For a trace or a log, it adds the number that
// the event has in that file.
func (com Commentary) numberedEvent() string {
	s := com.scenario()
	t := com.Result.Run().Trace
	step := com.Step
	if step == 0 {
		return com.describeStart(t.Len())
	}
	event := t.Words(step).Sentence
	switch {
	case traceinfo.Of(s).Origin.CanBranch() || step >= len(traceinfo.Of(s).Numbers):
		event = sentences.Step(step, event)
	case traceinfo.Of(s).Origin == traceinfo.OriginLog:
		event = sentences.Logged(step, traceinfo.Of(s).Numbers[step], event)
	default:
		event = sentences.Recorded(step, traceinfo.Of(s).Numbers[step], event)
	}
	return strings.TrimSuffix(event, ".")
}

func (com Commentary) describeUnchecked() Banner {
	return Banner{Headline: Headline{Line: com.scenario().Title}, Remark: "There are no properties to check.", RemarkStep: -1}
}

// describeViolations returns a banner whose line says what the step violates, or else how the replicas compare. Its
// remark says whether the run has a violation at another step.
func (com Commentary) describeViolations(outlook string) Banner {
	b := Banner{RemarkStep: -1}
	r := com.Result.Run()
	first := com.firstViolation()
	line, differ := com.Timeline.Band(com.Step).Agreement(com.Step, outlook)
	b.Headline = markedLine(assess.Good, line)
	if differ {
		b.Tone = assess.Warning
		b.Mark = "≠"
	}
	if first != com.Step {
		b.RemarkStep = first
	}
	switch v, isViolated := r.ViolationAt(com.Step); {
	case isViolated:
		reason := com.withoutLongFormula(v.Reason)
		b.Headline = markedLine(assess.Bad, sentences.Headline(reason, v.Title))
		if first < com.Step {
			b.Remark = sentences.FirstViolatedAt(first)
		}
	case first > com.Step:
		b.Remark = com.describeLaterViolation(first)
		if !differ {
			b.Tone = "" // a run that is going to fail does not look green
		}
		if begin, _ := com.Timeline.Loop(); 0 < begin && begin <= com.Step {
			b.Headline = markedLine(assess.Warning, "This step is inside the loop.")
		}
	case first >= 0:
		b.Tone = assess.Warning
		b.Remark = sentences.WasViolatedAt(first)
	case com.extended() != nil: // a model may still fail in its tail
		b.Tone = ""
	case r.Trace.Len() > 0:
		b.Remark = "This run violates no property."
	}
	return b
}

// describeLaterViolation returns the remark before the step at which the run has its violation. In a loop and in a file
// that is cut, that step is not to blame.
func (com Commentary) describeLaterViolation(step int) string {
	if traceinfo.Of(com.scenario()).MayLackViolation() {
		return fmt.Sprintf("The whole run violates a property, but the file is cut after step %d.", step)
	}
	switch first, last := com.Timeline.Loop(); {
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
func (com Commentary) withoutLongFormula(reason string) string {
	if d := traceinfo.Of(com.scenario()).Definition; d != nil && d.Name == "" {
		reason, _, _ = strings.Cut(reason, ", where ")
	}
	return reason
}

// describeGraphState returns the banner for a step in an opened state graph. It never says that all is well, because
// only the checker's finding is known.
func (com Commentary) describeGraphState() Banner {
	r := com.Result.Run()
	if v, ok := r.ViolationAt(com.Step); ok {
		return Banner{Headline: markedLine(assess.Bad, v.Reason+"."), RemarkStep: -1}
	}
	b := Banner{Remark: sentences.Judged(traceinfo.Of(com.scenario()).Graph), RemarkStep: com.firstViolation()}
	switch next, _ := r.Trace.Next(com.Step); {
	case len(next) == 0 && traceinfo.Of(com.scenario()).Truncated:
		b.Line = sentences.CutHere
		b.Remark = ""
	case len(next) == 0:
		b.Line = sentences.NoSuccessor
		b.Remark = ""
	case com.saved == nil:
		b.Line = sentences.Choose
	}
	switch first := b.RemarkStep; {
	case first > com.Step:
		b.Headline = markedLine(assess.Warning, b.Line)
		b.Remark = sentences.ViolatesAt(first)
	case first >= 0:
		b.Headline = markedLine(assess.Warning, b.Line)
		b.Remark = sentences.WasViolatedAt(first)
	}
	return b
}

// undefinedProperty returns the name of the property that the step violates if the opened files lack its
// definition, and otherwise "".
func (com Commentary) undefinedProperty() string {
	s := com.scenario()
	v, isViolated := com.Result.Run().ViolationAt(com.Step)
	if traceinfo.Of(s).Finding != nil {
		v.Title = traceinfo.Of(s).Finding.Title
	}
	isDescription := strings.Contains(v.Title, " ") // the file names no property
	lacksDefinition := s.FromFile() && traceinfo.Of(s).Definition == nil
	if !isViolated || !lacksDefinition || isDescription {
		return ""
	}
	return v.Title
}

// firstViolation returns the step of the run's first violation, or -1.
func (com Commentary) firstViolation() int {
	if v, ok := com.Result.Run().FirstViolation(); ok {
		return v.Step
	}
	return -1
}

func markedLine(tone assess.Tone, line string) Headline {
	return Headline{Line: line, Tone: tone, Mark: tone.Mark()}
}
