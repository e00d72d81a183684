package runjson

import (
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/verdict"
)

// Outcome says where a step stands, and how its run ends.
type Outcome struct {
	Now analysis.Outcome `json:"now" says:"of the step shown: well, dormant, decided, harm, healed or unfit"`
	End analysis.Outcome `json:"end" says:"of the whole run, if the system is left alone after it: well, dormant, harm, healed, unfit, waiting, stalled, undone, or open if that depends on the interleaving"`
}

// Verdict is the box that the run's page shows for the run's own versions.
type Verdict struct {
	Kind  verdict.Kind  `json:"kind" says:"fails, may-fail, waiting, stalled, undone, inconclusive, defect, lucky, passes or safe"`
	Sign  analysis.Sign `json:"sign" says:"of the run's box: ✕, ▲, ✓ or empty"`
	Label string        `json:"label" says:"the words in that box"`
}

// NewOutcome returns the outcome of a judged run, or nil for nil.
func NewOutcome(v *verdict.Verdict) *Outcome {
	if v == nil {
		return nil
	}
	run := v.Run()
	return &Outcome{Now: run.Extended.OutcomeAt(run.Address.Step), End: v.End()}
}

// NewVerdict returns the run's own box, or nil for nil.
func NewVerdict(v *verdict.Verdict) *Verdict {
	if v == nil {
		return nil
	}
	box := v.Own()
	return &Verdict{Kind: box.Kind, Sign: box.Sign, Label: box.Label}
}

// Outlook says whether the run can still go wrong after the step shown.
type Outlook struct {
	Failure  analysis.Prospect `json:"harm" says:"whether a failure can follow the step shown: done, possible, impossible or unknown"`
	Steps    *int              `json:"steps,omitempty" says:"if possible: the number of events from the step shown to the failure"`
	Shortest *bool             `json:"shortest,omitempty" says:"if possible: whether a search has shown that no counterexample is shorter"`
	Link     string            `json:"link,omitempty" says:"if possible: the link to the counterexample"`

	StampedLink string `json:"stampedLink,omitempty" says:"the same link with the revision and the digest, so that its page says if the model has changed"`
}

// newOutlook returns the outlook of a judged run, or nil. Its links use the same server as link, the URL of the step.
func newOutlook(v *verdict.Verdict, link string) *Outlook {
	if v == nil || v.Outlook() == nil {
		return nil
	}
	o := v.Outlook()
	j := &Outlook{Failure: o.Failure}
	if failure, ok := v.Run().AddressOfFailure(o); ok {
		j.Steps = new(len(o.Counterexample))
		j.Shortest = new(o.IsShortest)
		j.Link = failureLink(failure, link)
		_ = engine.CatchPanic(func() { // if the view of that state fails, its page says so
			at := addressUpToStep(failure)
			view := engine.Replay(at.Setup.Machine(), at.Schedule).View(at.Step)
			j.StampedLink = serverPrefix(link, failure) + at.Stamped(view.Digest()).String()
		})
	}
	return j
}

// failureLink returns a link to the failing run, cut off at its step. It takes the server from link.
func failureLink(failure address.Address, link string) string {
	return serverPrefix(link, failure) + addressUpToStep(failure).String()
}

// serverPrefix returns the part of link that comes before the path of the address's page.
func serverPrefix(link string, at address.Address) string {
	return link[:max(0, strings.LastIndex(link, at.Page()))]
}

func addressUpToStep(at address.Address) address.Address {
	return address.Of(at.Scenario, at.Setup, at.Schedule[:at.Step])
}
