package commentary

import (
	"strings"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/report/assess"
	"interleave/engine/verdict/patch"
)

// A Remark is a paragraph that can be read without the rest of the story. Its title begins with a sign: "▲ The cause".
type Remark struct {
	Title, Text string
	Tone        assess.Tone
}

// Remarks returns the cause, the patch, and how the run ends with all nodes patched. It returns nil until the run has
// failed, or a patch has brought it to a good end.
func (com Commentary) Remarks() []Remark {
	e := com.explain()
	if e == nil {
		return nil
	}
	all := com.explanationRemarks(e)
	patched, hasPatch := compare.PlainRole(com.extended().Setup, engine.SetupPatched)
	title := " This run, with all nodes patched"
	if com.extended().MayUpgrade() { // nodes that were upgraded during the run may all be patched by now, and still fail
		title += " from the start"
	}
	for _, box := range com.Verdict.Boxes {
		if hasPatch && box.Setup == patched && len(com.Verdict.Boxes) > 1 {
			o := outcomeOf(box, "here")
			all = com.appendRemark(all, string(o.Sign)+title, strings.TrimSuffix(o.Sentence, "…")+".", o.Tone)
		}
	}
	return all
}

func (com Commentary) explanationRemarks(e *explanation) []Remark {
	all := com.appendRemark(nil, "▲ The cause", e.why, assess.Warning)
	switch {
	case e.isPatchOfHelp():
		return com.appendRemark(all, "+ "+e.patchTitle, e.patch+" "+e.scopeText, assess.Good)
	case e.patch != "":
		return com.appendRemark(all, "+ "+e.patchTitle, e.patch+" "+e.scopeText, "")
	}
	return com.appendRemark(all, "This failure and the patch", e.scopeText, "")
}

// appendRemark appends a remark, unless it has no text.
func (com Commentary) appendRemark(all []Remark, title, text string, tone assess.Tone) []Remark {
	text = strings.TrimSpace(text)
	if text == "" {
		return all
	}
	return append(all, Remark{strings.TrimSpace(title), com.capitalize(text), tone})
}

// OtherRuns returns what a picture of this one run would hide: that its versions fail in another order, what the patch
// does in all orders, and the finding that this run shows.
//
// The patch is omitted while neither the run nor its [Commentary.Remarks] involve one. It is also omitted if the patched
// run fails and is no finding, because a reader would take the verdict to be about that failure.
func (com Commentary) OtherRuns() []Remark {
	all := com.appendRemark(nil, "▲ "+otherRunText, com.describeFailingOrder(), assess.Warning)
	if setup := com.extended().Setup; setup == patch.Without(setup) && com.explain() == nil {
		return all
	}
	result := com.judgePatch()
	finding, isFinding := result.FindingOf(com.Result.Address)
	patched := com.Result.WithRole(engine.SetupPatched)
	if isFinding {
		all = com.appendRemark(all, finding.Label, finding.Text(), "")
	} else if patched == nil || patched.Extended.Landmarks.Failure >= 0 {
		return all
	}
	summary := result.Summary()
	return com.appendRemark(all, summary.Mark+" The patch in the model, in all runs", summary.Says, summary.Tone)
}
