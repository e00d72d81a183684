package commentary

import (
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/internal/replicas"
	"interleave/engine/report/assess"
	"interleave/engine/sentences"
	"interleave/engine/verdict"
)

// maxTitleLength is the number of characters that fit one line of a box.
const maxTitleLength = 18

// Outcome is the text of one box: how the run ends, or what can still happen, in one version.
type Outcome struct {
	Title      string // of the version
	ShortTitle string // takes the place of Title in a box, or ""
	IsRejected bool   // the report rejects this version
	Kind       verdict.Kind
	Sign       analysis.Sign
	Tone       assess.Tone
	Label      string // a few words
	Sentence   string // the label as a full sentence, with all its caveats

	Withheld string // a sentence on why the run gets no ✓ although it passes, or ""
	Failing  string // the address of the run that the label warns of, or ""
}

// Outcomes returns an outcome for each box of the verdict.
func (com Commentary) Outcomes() []Outcome { return com.outcomesFrom("here") }

// Outcome returns the outcome in the run's own versions.
func (com Commentary) Outcome() Outcome { return outcomeOf(com.ownBox(), "here") }

// EndingUnder returns how the run ends with the versions of a setup, without a title. The result may be pending, as
// [verdict.Verdict.EndingUnder] explains, unless one of com's boxes has it.
func (com Commentary) EndingUnder(setup engine.Setup) Outcome {
	i := slices.IndexFunc(com.Verdict.Boxes, func(b verdict.Box) bool { return b.Setup == setup })
	if i >= 0 && com.Verdict.GivesEndings {
		return untitledOutcome(com.Verdict.Boxes[i], "here")
	}
	return untitledOutcome(com.Verdict.EndingUnder(setup), "here")
}

// End is like [Commentary.Outcome], but its label begins with what is true of this run at its last step. A wrong answer
// stays wrong, but replicas that have diverged may agree again.
func (com Commentary) End() Outcome {
	o := com.Outcome()
	if o.Kind == verdict.Passes && com.ownBox().Conclusion.Caveat == analysis.VersionRejected {
		o.Label = "passes, but is rejected" // two runs are shown without the titles of their boxes
	}
	if o.Sign == analysis.Bad && recoversFromDivergence(com.extended()) {
		o.Label = verdict.RecoversLabel
	}
	if box := com.ownBox(); box.Conclusion.IsOtherProblem && box.Outlook == nil {
		o.Label += " (not this bug)" // beside a run with the bug, the version would seem to have caused it
	}
	return o
}

// recoversFromDivergence reports whether the replicas of a run diverge at or after its failure, but not at its end.
func recoversFromDivergence(f *analysis.ExtendedRun) bool {
	isDiverged := func(step int) bool { return f.Replicas().At(step).Relation() == replicas.Diverged }
	last := f.Trace.Len()
	if f.End != analysis.Recovered || isDiverged(last) {
		return false
	}
	for step := f.Landmarks.Failure; step < last; step++ {
		if isDiverged(step) {
			return true
		}
	}
	return false
}

// outcomesFrom is like Outcomes. from ends the label of an outlook, as in "can fail from here".
func (com Commentary) outcomesFrom(from string) []Outcome {
	all := make([]Outcome, len(com.Verdict.Boxes))
	for i, box := range com.Verdict.Boxes {
		all[i] = outcomeOf(box, from)
	}
	com.shortenTitles(all)
	return all
}

// SignedSentence returns the sign and the sentence: "✕ A client reads a stale value".
func (o Outcome) SignedSentence() string {
	return strings.TrimSpace(string(o.Sign) + " " + o.SpelledOut())
}

// String returns the title, the sign and the label: "Unpatched: ✕ stale read".
func (o Outcome) String() string {
	title := o.Title
	if o.IsRejected {
		title += " (rejected)"
	}
	return title + ": " + strings.TrimSpace(string(o.Sign)+" "+o.Label)
}

func outcomeOf(box verdict.Box, from string) Outcome {
	o := untitledOutcome(box, from)
	o.Title = versionTitle(box.Setup)
	if box.Panic == nil && box.Result.Extended.MayUpgrade() {
		o.Title = "Starting " + sentences.Uncapitalize(o.Title)
	}
	return o
}

// untitledOutcome words a box, but not its versions, which takes longer than all the rest.
func untitledOutcome(box verdict.Box, from string) Outcome {
	o := Outcome{Kind: box.Kind, Sign: box.Sign, Tone: tones[box.Sign], Label: box.Label}
	if box.Panic != nil {
		o.Sentence = strings.TrimSuffix(sentences.Fails, ".")
		return o
	}
	o.IsRejected = box.Rejected != "" && !verdict.HasSeveralFixes(box.Setup) // a title of mixed versions would not show which is rejected
	o.Sentence = describeBox(box, from)
	o.Withheld = withheldTicks[box.Objection.Kind]
	if box.Kind == verdict.Lucky {
		o.Failing = box.Objection.At.String()
	}
	o.Label = strings.ReplaceAll(o.Label, "from here", "from "+from)
	o.Sentence = strings.ReplaceAll(o.Sentence, "from here", "from "+from)
	return o
}

// describeBox returns the label of a box as a full sentence, with all its caveats.
func describeBox(box verdict.Box, from string) string {
	c := box.Conclusion
	if c.Kind == analysis.SearchIncomplete && box.Outlook.Panic == nil {
		return box.Result.Extended.Ending(nil).Conclusion.String() + ". Not all interleavings were checked"
	}
	sentence := c.String()
	if box.Kind == verdict.Lucky {
		conjunction := ", but "
		if c.Caveat == analysis.VersionRejected { // the sentence has a "but" already
			conjunction = ", and "
		}
		sentence += conjunction + "another run fails"
	}
	if box.Kind == verdict.Defect && c.Caveat != analysis.LatentDefect {
		sentence += ", but this run has a latent defect"
	}
	if c.Kind != analysis.CannotFail {
		return sentence
	}
	// Other settings may allow a fault that causes a failure.
	if strings.Contains(sentence, "from here") {
		return "In these settings, " + sentences.Uncapitalize(sentence)
	}
	return "From " + from + ", in these settings, " + sentences.Uncapitalize(sentence)
}

// withheldTicks say why a run that passes has no sign.
var withheldTicks = map[verdict.ObjectionKind]string{
	verdict.SearchPending:    "Other interleavings have not been searched.",
	verdict.FailsOnCheck:     "This does not show a fix: Check finds a violation with these versions.",
	verdict.FailsInSettings:  "This does not show a fix: these versions can fail in these settings.",
	verdict.NotSearched:      "This does not show a fix: Check has not searched all interleavings with these versions.",
	verdict.NothingToPrevent: "This does not show a fix: the unpatched version cannot fail from here either.",
}

// versionTitle returns a title for the versions in setup, such as "Unpatched" or "Patched". It
// does not list them if that would exceed 52 bytes.
func versionTitle(setup engine.Setup) string {
	const longest = 52
	switch words := sentences.VersionsTitle(setup); {
	case len(words) <= longest:
		return sentences.Capitalize(words)
	case verdict.HasSeveralFixes(setup):
		return "With mixed versions"
	}
	return "With the chosen versions"
}
