package commentary

import (
	"fmt"
	"strings"

	"interleave/engine/analysis"
	"interleave/engine/report/assess"
	"interleave/engine/verdict"
)

// An Outline is the whole story of a run as plain paragraphs, for a text that a wiki formats.
type Outline struct {
	Premise  string
	Versions string   // of the run, such as "Unpatched"
	Origin   string   // what the run's preset shows, or ""
	Settings string   // those that differ from the default, as --set takes them, or ""
	Events   []string // the key events among the run's own steps
	Tail     []string // the key events after those, when the system is left alone
	Remarks  []Remark // on the cause and the patch
	Endings  []Outcome
	Outlooks []Outcome // what can happen after the step From, if the boxes of the run's page say that
	From     int
}

// NewOutline tells the run of a page's result, which must have an extended run. It explains the failure at the step
// shown, or else the run's first failure, or else what the patch has done.
func NewOutline(result *analysis.Result) Outline {
	n := NewSaved(result)
	f := result.Extended
	n.Step = n.lastStep()
	if f.Landmarks.Failure >= 0 {
		n.Step = max(f.Landmarks.Failure, result.Address.Step)
	}
	o := Outline{
		Premise:  n.scenario().Premise,
		Versions: n.Outcome().Title,
		Origin:   n.originBy("by the model's authors"),
		Endings:  n.Outcomes(),
	}
	if result.Second == nil { // the boxes of two runs always give endings
		o.addOutlooks(New(verdict.Of(result)))
	}
	o.Settings = assess.Settings(f.Setup, n.scenario().Default())
	for _, r := range n.rows() {
		text := fmt.Sprintf("Step %d: %s", r.step, r)
		// Jira markup must escape a plus sign, and not all of its readers hide the backslash.
		if tag := strings.TrimPrefix(n.tag(r), "+ "); tag != "" {
			text += " (" + tag + ")"
		}
		if r.step <= f.StepsBeforeTail {
			o.Events = append(o.Events, text)
		} else {
			o.Tail = append(o.Tail, text)
		}
	}
	if e := n.explain(); e != nil {
		o.Remarks = n.explanationRemarks(e)
	}
	return o
}

// addOutlooks adds the boxes of a run's page, unless they repeat the endings.
func (o *Outline) addOutlooks(onPage Commentary) {
	if onPage.Verdict.GivesEndings {
		return
	}
	o.Outlooks = onPage.Outcomes()
	o.From = onPage.Step
}
