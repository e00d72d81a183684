package commentary

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"interleave/engine/analysis"
	"interleave/engine/patchspec"
	"interleave/engine/sentences"
)

const lineWidth = 100 // characters

// Text returns the story up to the step as plain lines, with the outcome in each version.
func (com Commentary) Text() string {
	var b strings.Builder
	writeParagraph(&b, "", com.scenario().Premise)
	b.WriteString("\n")
	for _, r := range com.rows() {
		if text := r.String(); r.step <= max(com.Step, com.FailureStep()) {
			if tag := com.tag(r); tag != "" {
				text += " (" + tag + ")"
			}
			writeParagraph(&b, fmt.Sprintf("%4d  ", r.step), text)
		}
	}
	b.WriteString("\n")
	e := com.explain()
	if e != nil {
		writeParagraph(&b, "Why? ", e.why)
		writeParagraph(&b, e.patchTitle+": ", e.patch)
		repeatsScope := e.scope == otherProblem && e.limit == notInTicket
		if e.scope != fixedByPatch && e.limit != "" && !repeatsScope {
			e.scopeText += " (" + e.limit + ")"
		}
		writeParagraph(&b, "", e.scopeText)
	}
	writeParagraph(&b, otherRunText+". ", com.describeFailingOrder())
	writeParagraph(&b, "", com.origin())
	if e != nil && e.limit == notInTicket {
		writeParagraph(&b, "", patchspec.Words(com.scenario().AnswerText, patchspec.Review))
	}
	if f := com.extended(); f.Landmarks.Infeasible >= 0 {
		writeParagraph(&b, "", fmt.Sprintf("This run is infeasible at step %d: %s.", f.Landmarks.Infeasible, f.Trace.Steps[f.Landmarks.Infeasible].Reason))
	}
	for i, o := range com.Outcomes() {
		if box := com.Verdict.Boxes[i]; box.Outcome == analysis.Infeasible { // a page shows the skipped steps, but a text must say so
			if skipped := box.Result.RunEnding().Conclusion.String(); skipped != o.Sentence {
				o.Sentence += ". " + skipped
			}
		}
		writeParagraph(&b, o.Title+": ", o.SignedSentence()+".")
	}
	return strings.ReplaceAll(b.String(), "\n\n\n", "\n\n")
}

// writeParagraph wraps a text, and indents its later lines by the width of the label. It skips an empty text.
func writeParagraph(b *strings.Builder, label, text string) {
	words := strings.Fields(text)
	for len(words) > 0 {
		line := label + words[0]
		for words = words[1:]; len(words) > 0 && utf8.RuneCountInString(line+words[0]) < lineWidth; words = words[1:] {
			line += " " + words[0]
		}
		b.WriteString(sentences.Escape(line) + "\n")
		label = strings.Repeat(" ", utf8.RuneCountInString(label))
	}
}
