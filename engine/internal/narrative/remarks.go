package narrative

import (
	"strings"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/fix"
)

// A Remark is a paragraph of a story that stands alone, with a title that begins with its sign.
type Remark struct {
	Title, Text string
	Tone        fix.Tone
}

// Remarks returns the cause, the patch, how the run ends with all nodes patched, and the patch's gaps. It returns
// nil until the run has failed, or a patch has brought it to a good end.
func (n Narrative) Remarks() (all []Remark) {
	e := n.explain()
	if e == nil {
		return nil
	}
	add := func(title, text string, tone fix.Tone) {
		if text = strings.TrimSpace(text); text != "" {
			all = append(all, Remark{strings.TrimSpace(title), n.capitalize(text), tone})
		}
	}
	add("▲ The cause", e.why, fix.Warning)
	switch {
	case e.isPatchOfHelp():
		add("+ "+e.patchTitle, e.patch+" "+e.scopeText, fix.Good)
	case e.patch != "":
		add("+ "+e.patchTitle, e.patch+" "+e.scopeText, "")
	default:
		add("This failure and the patch", e.scopeText, "")
	}
	patched, hasPatch := compare.WithRole(n.forecast().Setup, engine.SetupPatched)
	for _, box := range n.Guide.Boxes {
		if hasPatch && box.Setup == patched && len(n.Guide.Boxes) > 1 {
			o := n.outcomeOf(box, "here")
			add(string(o.Sign)+" This run, with all nodes patched", strings.TrimSuffix(o.Sentence, "…")+".", o.Tone)
		}
	}
	if hasPatch {
		add("▲ In other runs", n.patchWarning(), fix.Warning)
	}
	return all
}
