package commentary

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/internal/carry"
	"interleave/engine/report/assess"
	"interleave/engine/scene"
	"interleave/engine/sentences"
	"interleave/engine/verdict"
)

const (
	convergedText = "The replicas have converged"
	inOtherRuns   = "In other runs"
)

// maxLargeHeadline is the number of bytes that fit one line on a laptop's screen in the larger font.
const maxLargeHeadline = 80

// Headline is the largest text of a page, and the line below it.
type Headline struct {
	Text, Line string
	// IsOutcome means that Text states the run's outcome, and Tone and Mark apply to Text. Otherwise Text describes the
	// event, and Tone and Mark apply to Line.
	IsOutcome bool
	Tone      assess.Tone
	Mark      string
	IsDense   bool // the text of the run's failure needs a smaller font, so all steps of the run use that font
	IsWin     bool // a reader has caused the ticket's failure. The step page ignores it: only a task has a goal
	IsFinale  bool // the run ends here, and a patch has prevented its failure

	Note PatchNote // follows Line
}

// Headline returns the headline of the step. drawn is the step's scene, whose Outlook may become the line below it.
func (com Commentary) Headline(drawn scene.Scene) Headline {
	f := com.extended()
	step := com.Step
	h := com.describeState(drawn.Outlook)
	h.Text = com.caption(step)
	h.Line = sentences.HumanizeSettings(com.scenario(), h.Line)
	h.IsDense = !com.IsOwn && f.Landmarks.Failure >= 0 && len(f.Now(f.Landmarks.Failure)) > maxLargeHeadline
	leadWith := func(outcome, below string) {
		h.Text = strings.TrimSuffix(outcome, ".")
		h.Line = below
		h.IsOutcome = true
	}

	switch box := com.ownBox(); {
	case step == f.Trace.Len() && com.describeFailingOrder() != "":
		h.Tone = assess.Warning
		h.Mark = string(analysis.Warning)
		leadWith(otherRunText, com.describeFailingOrder())
	case com.isFinale():
		h.Tone = tones[box.Sign]
		h.Mark = string(box.Sign)
		h.IsFinale = true
		if f.HasConverged(step) {
			h.Line = convergedText + "."
		} else if down := f.Replicas().At(step).DownAndBehind(); down != "" {
			h.Line = down + ", so the replicas cannot converge without a restart."
		}
		leadWith(com.describeAchievement(), h.Line)
	case com.failsAt(step):
		h.IsWin = com.IsOwn && com.saved == nil && com.reproduction() != ""
		leadWith(h.Line, cmp.Or(com.reproduction(), com.Result.Summarize(step).Impact, h.Text+"."))
	case f.OutcomeAt(step) == analysis.Failed && com.consequence() != "":
		leadWith(com.consequence(), h.Line)
	case f.OutcomeAt(step) == analysis.Failed && com.isAtEnd():
		leadWith(h.Line, h.Text+".")
	case com.announcesConvergence():
		h.Tone = assess.Good
		h.Mark = string(analysis.Good)
		leadWith(convergedText, h.Text+".")
	case com.IsOwn && com.isAtEnd() && f.HasConverged(step):
		leadWith(convergedText, h.Text+".")
	case com.IsOwn && com.isAtEnd() && f.Now(step) != "": // it has recovered, keeps a defect, or is stopped by a halt or a bound
		leadWith(h.Line, h.Text+".")
	case com.isUncaptionedEffect(step):
		h.Line = com.capitalize(cmp.Or(f.Trace.Steps[step].Reason, f.Headline(step))) + "."
	}
	h.Note = com.patchNote()
	return h
}

// isFinale reports whether the run ends at the step, and its versions have prevented its failure.
func (com Commentary) isFinale() bool {
	if com.Step != com.extended().Trace.Len() || !com.showsFix() {
		return false
	}
	box := com.ownBox()
	return box.Kind != verdict.Lucky && box.Objection.Kind != verdict.SearchPending
}

// announcesConvergence reports whether the headline says that the replicas have converged. It does so where they
// converge, and again at the end.
func (com Commentary) announcesConvergence() bool {
	f := com.extended()
	if !com.Verdict.GivesEndings {
		return false // the boxes say that the run can still go either way
	}
	if f.Trace.KeyEvent(com.Step).Name != "" {
		return false // a key event keeps its own caption
	}
	return f.HasConverged(com.Step) && (com.Step == f.Convergence() || com.isAtEnd())
}

// showsFix reports whether the run's versions have taken effect, and have prevented the failure of the unpatched run.
func (com Commentary) showsFix() bool {
	c := com.ownBox().Conclusion
	return com.extended().Landmarks.Acts >= 0 && (c.Kind == analysis.RunAvoidsBug || c.Achieved != "")
}

// describeAchievement returns the headline of a run for which [Commentary.showsFix] is true. If the run's last event
// has a caption and is the event that fails unpatched, such as a read, it returns that caption. Otherwise it returns
// the conclusion of the run's box.
func (com Commentary) describeAchievement() string {
	f := com.extended()
	last := com.extended().Trace.Len()
	if other := com.Result.WithRole(engine.SetupUnpatched); other != nil && f.Trace.KeyEvent(last).Caption != "" {
		if failure := other.Extended.Landmarks.Failure; failure > 0 && other.Extended.Schedule[failure-1] == f.Schedule[last-1] {
			return com.caption(last)
		}
	}
	return com.capitalize(com.ownBox().Conclusion.String())
}

// hasUnprovenFault reports whether a reader has caused a fault, and the run's own box has no ✓.
func (com Commentary) hasUnprovenFault() bool {
	return com.IsOwn && com.hasFault() && com.ownBox().Sign != analysis.Good
}

// hasFault reports whether a fault has happened by the step.
func (com Commentary) hasFault() bool {
	t := com.extended().Trace
	for step := 1; step <= com.Step; step++ {
		if t.Steps[step].Happened() && t.Event(step).Sign == engine.Fault {
			return true
		}
	}
	return false
}

// failsAt reports whether a failure begins at a step.
func (com Commentary) failsAt(step int) bool {
	f := com.extended()
	return f.OutcomeAt(step) == analysis.Failed && (com.hasFlag(analysis.FlagFailure, step) || f.OutcomeAt(step-1) != analysis.Failed)
}

// isAtEnd reports whether the step is the last step of the run's preset, where the preset's plain link opens, or the
// last step of the tail. For a reader's own run, see endsOwnRun.
func (com Commentary) isAtEnd() bool {
	if com.IsOwn {
		return com.endsOwnRun()
	}
	return com.Step == com.extended().Trace.Len() || com.Step == com.presetEnd()
}

// endsOwnRun reports whether nothing follows the step in a reader's own run: no tail, no counterexample, and no end of
// a fault. The step's event must be fair: after a fault or a request, the reader wants to see what that event has done.
func (com Commentary) endsOwnRun() bool {
	t := com.extended().Trace
	if com.Step == 0 || com.Step < t.Len() || !t.Event(com.Step).Fair {
		return false
	}
	awaitsOutlook := !com.Verdict.GivesEndings && com.ownBox().IsPending
	if com.Verdict.Counterexample != nil || awaitsOutlook {
		return false
	}
	possible, _ := t.Next(com.Step)
	return !slices.ContainsFunc(possible, func(c engine.CandidateEvent) bool { return analysis.IsRemedy(c.Event) })
}

// presetEnd returns the last step of the run's preset. If the run has no preset, it returns the last step of the tail.
func (com Commentary) presetEnd() int {
	if preset, lastStep := com.Result.Preset(); preset != "" {
		return lastStep
	}
	return com.extended().Trace.Len()
}

// caption describes the event of a step. It prefers the model's caption for a key event to the event's usual sentence.
func (com Commentary) caption(step int) string {
	f := com.extended()
	switch {
	case step == 0:
		return com.describeStart(f.StepsBeforeTail)
	case com.isUncaptionedEffect(step):
		return com.capitalize(f.ActsLine())
	}
	caption := cmp.Or(f.Trace.KeyEvent(step).Caption, f.Headline(step))
	if com.isRetry(step) {
		caption = "on the retry, " + caption
	}
	return com.capitalize(caption)
}

// isRetry reports whether a request succeeds at a step, after it was refused the last time.
func (com Commentary) isRetry(step int) bool {
	t := com.extended().Trace
	if !t.Steps[step].Happened() || !carry.IsRequest(t.Event(step)) {
		return false
	}
	for _, earlier := range slices.Backward(t.Steps[1:step]) {
		if earlier.Event == t.Steps[step].Event {
			return !earlier.Happened()
		}
	}
	return false
}

// isUncaptionedEffect reports whether the version takes effect at a step whose usual caption would not say so. That
// is an [analysis.OK] step with a routine event, rather than a key event, before the end of the tail.
func (com Commentary) isUncaptionedEffect(step int) bool {
	f := com.extended()
	if step != f.Landmarks.Acts || f.OutcomeAt(step) != analysis.OK {
		return false
	}
	isRoutine := com.Timeline.HasRoutine && f.Trace.KeyEvent(step).Name == ""
	return isRoutine && step < f.Trace.Len() // the last step tells how the run ends
}

// describeRespite returns the line for a step between a recovery and a second failure that ends the run, or "". It
// tells both. The recovery alone would look like a cure of that failure, and the coming failure alone would hide that
// a remedy has worked.
func (com Commentary) describeRespite() string {
	f := com.extended()
	last := f.Trace.Len()
	hasRecovered := 0 <= f.Landmarks.Recovered && f.Landmarks.Recovered <= com.Step && f.OutcomeAt(com.Step) != analysis.Failed
	if !hasRecovered || f.OutcomeAt(last) != analysis.Failed {
		return ""
	}
	var recovery, failure string
	for _, flag := range f.Flags() {
		if flag.Kind == analysis.FlagRecovered && flag.Step <= com.Step {
			recovery = flag.Note
		} else if flag.Kind == analysis.FlagFailure && flag.Step == last {
			failure = flag.Note
		}
	}
	if recovery == "" || failure == "" {
		return ""
	}
	return fmt.Sprintf("%s A second failure comes at step %d: %s", recovery, last, sentences.Uncapitalize(failure))
}

// describeState returns a headline without Text. Its Line says what is true at the step, or else how the replicas
// compare.
func (com Commentary) describeState(outlook string) Headline {
	f := com.extended()
	step := com.Step
	sign := f.Sign(step)
	now := f.OutcomeAt(step)
	if line := com.describeRespite(); line != "" {
		return Headline{Line: line, Tone: assess.Warning, Mark: "↺"}
	}
	h := Headline{Line: f.Now(step), Tone: tones[sign], Mark: string(sign)}
	switch {
	case sign == analysis.Good && !com.Verdict.GivesEndings, now == analysis.Inevitable && h.Line == "": // the boxes say what follows
		h.Tone = ""
		h.Mark = ""
	case now == analysis.Inevitable && f.Landmarks.Failure < 0: // a later event from outside averts the failure
		h.Tone = assess.Warning
		h.Mark = string(analysis.Warning)
	case now == analysis.Recovered: // the line says that the system has recovered, which a ✕ would contradict
		h.Tone = assess.Warning
		h.Mark = "↺"
	case sign == analysis.Bad && now != analysis.Failed: // red is only for a step at which the run is failing
		h.Tone = assess.Warning
	}
	if h.Line != "" {
		return h
	}
	if now == analysis.Inevitable && !f.Trace.ComparesReplicas() { // "no property is violated" would hide the coming failure
		return Headline{Line: f.Line(step)}
	}
	band := com.band()
	var differ bool
	h.Line, differ = band.Agreement(step, outlook)
	if !band.ComparesAt(step) { // the boxes say more than that no property is violated
		h.Line = outlook
	}
	switch {
	case h.Line == "": // show no sign without a text
		h.Tone = ""
		h.Mark = ""
	case differ:
		h.Tone = ""
		h.Mark = band.DifferenceMark(step)
	case f.HasConverged(step) && com.Verdict.GivesEndings:
		h.Tone = assess.Good
		h.Mark = string(analysis.Good)
	case sign == analysis.Good && com.hasUnprovenFault(): // the line may say that a node is down
		h.Tone = ""
		h.Mark = ""
	case outlook != "" && !f.HasConverged(step):
		// The model's outlook says more than the comparison, but may not say what a ✓ is for.
		comparesReplicas := f.Trace.ComparesReplicas()
		prefersOutlook := h.Tone == assess.Good
		if comparesReplicas {
			prefersOutlook = h.Mark == ""
		}
		if prefersOutlook {
			h.Line = outlook
		}
	}
	return h
}
