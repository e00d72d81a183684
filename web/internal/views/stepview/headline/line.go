package headline

import (
	"github.com/a-h/templ"

	"interleave/engine/render/commentary"
	"interleave/engine/report/assess"
	"interleave/web/internal/controls"
)

// Line is the line under the headline.
type Line struct {
	Tone     assess.Tone
	Mark     string          // a symbol, such as ✓, that repeats the tone
	Key      string          // the verdict itself
	More     string          // what the rest of the run does
	Step     int             // the step that More is about, or -1
	Shortcut string          // the keyboard shortcut that leads to Step, or ""
	HasWhy   bool            // the tab "Story" explains it
	Next     controls.Button // a link to where the reader may want to go next
}

// NewVerdict returns a verdict that has the symbol of its tone, and names no step.
func NewVerdict(tone assess.Tone, key string) Line {
	return Line{Tone: tone, Mark: tone.Mark(), Key: key, Step: -1}
}

// bannerVerdict returns the line under a banner's headline as a Verdict.
func bannerVerdict(b commentary.Banner) Line {
	return Line{Tone: b.Tone, Mark: b.Mark, Key: b.Line, More: b.Remark, Step: b.RemarkStep}
}

// linkAttributes returns the attributes of the link to the step that the verdict names.
func (l Line) linkAttributes() templ.Attributes {
	a := controls.StepLinkAttributes(l.Step)
	if l.Shortcut != "" {
		a["aria-keyshortcuts"] = l.Shortcut
	}
	return a
}
