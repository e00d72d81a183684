package checkcmd

import (
	"slices"

	"interleave/cmd/viz/cli/internal/runarg"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/explore"
	"interleave/engine/export/runjson"
	"interleave/engine/report/assess"
	"interleave/engine/traceinfo"
)

// CheckJSON is the JSON output of viz check for one setup.
type CheckJSON struct {
	Scenario    string          `json:"scenario" says:"ID of the report"`
	Setup       runjson.Picks   `json:"setup" says:"object with the value of every version switch and setting"`
	Name        *string         `json:"name" says:"name of the setup; null when it has none"`
	States      int             `json:"states" says:"number of states found; 0 with --simulate, which does not count them"`
	Transitions int             `json:"transitions" says:"number of transitions between those states"`
	Depth       int             `json:"depth" says:"depth of the search, or length of the longest random run, in events"`
	Ended       explore.Ending  `json:"ended" says:"exhausted, bound, cancelled or failed"`
	Limit       *explore.Limit  `json:"bound" says:"the limit that was reached: states, depth, time, memory or runs; null for none"`
	Failure     string          `json:"failure,omitempty" says:"the error in the model, and the events that led to it; absent if there was none"`
	Warnings    []string        `json:"warnings,omitempty" says:"one sentence for each skipped or missing part of a file, or each problem in a draft"`
	Properties  []answerJSON    `json:"properties"`
	Ask         string          `json:"ask,omitempty" says:"the conditions of --ask, as written in a link; absent without --ask"`
	Answer      string          `json:"answer,omitempty" says:"the answer to --ask, as a sentence"`
	Simulation  *simulationJSON `json:"simulation,omitempty" says:"the random runs of --simulate; absent without it"`

	Scope    string           `json:"scope,omitempty" says:"which cases the search has covered; present if it passes"`
	Earlier  []earlierFailure `json:"earlierFailures,omitempty" says:"if the search passes: other settings in which stored searches show that the same versions fail"`
	Patch    *patchJSON       `json:"patch,omitempty" says:"if a node is patched: what the stored searches of all settings say about the patch"`
	Findings []findingJSON    `json:"findings,omitempty" says:"if a node is patched: the failures and costs that come with the patch, or remain"`
}

type patchJSON struct {
	Tone string `json:"tone" says:"ok, warn if it adds or worsens a failure, bad if it leaves the bug, or dim while searches are unfinished"`
	Text string `json:"text" says:"the headline of that page"`
}

type findingJSON struct {
	Label    string `json:"label" says:"what the patch has to do with it, such as Added by the patch"`
	Evidence string `json:"evidence" says:"where it was seen"`
	Text     string `json:"text" says:"the finding, as a sentence"`
}

type simulationJSON struct {
	Runs  int    `json:"runs" says:"number of random runs made"`
	Steps int    `json:"steps" says:"total number of steps, including the fair events that end each run"`
	Seed  uint64 `json:"seed" says:"seed that reproduces these runs"`
}

type answerJSON struct {
	Name     string         `json:"name" says:"name of the property"`
	Kind     engine.Kind    `json:"kind" says:"always, eventually or reachable"`
	Verdict  engine.Outcome `json:"verdict" says:"holds, broken, reached, not-reached or unknown"`
	Sign     string         `json:"sign" says:"as on the page Check: ✓, ✕, ▲ for a latent defect, ○ if not required, ? or –"`
	Label    string         `json:"label" says:"the words beside that sign"`
	Reason   string         `json:"reason" says:"why the property is not satisfied; otherwise empty"`
	Schedule []string       `json:"schedule" says:"event codes of the counterexample or example, from the initial state"`
	Loop     *int           `json:"loop" says:"the step to which the last one loops back; null if there is no loop"`
	Link     *string        `json:"link" says:"path and query of the page; null when there is none"`
	Required bool           `json:"promised" says:"false if the property is not required in this setup, so that violating it is not a failure"`
	Runs     *int           `json:"runs,omitempty" says:"number of random runs that violate or reach it; absent without --simulate"`
}

func (c checkResult) JSON() any {
	r := c.result
	j := CheckJSON{
		Scenario: c.at.Scenario.ID, Setup: c.at.Setup.All(), Name: runjson.NameOf(c.at.Setup),
		States: r.States, Transitions: r.Transitions, Depth: r.Depth, Ended: r.Ended, Properties: []answerJSON{}, Warnings: c.warnings(),
	}
	if r.Limit != explore.NoLimit {
		j.Limit = &r.Limit
	}
	if r.Panic != nil {
		j.Failure = r.Panic.Error()
	}
	if s := r.Simulation; s != nil {
		j.Simulation = &simulationJSON{s.Runs, s.Steps, s.Seed}
	}
	for _, a := range r.Answers {
		j.Properties = append(j.Properties, c.answerJSON(a))
	}
	if c.question != nil {
		j.Ask = c.question.Question.String()
		j.Answer = c.askAnswerSentence()
	} else if r.Panic == nil && !c.at.Scenario.FromFile() {
		c.addKnownResults(&j)
	}
	return j
}

// addKnownResults adds what the text says beyond this one search.
func (c checkResult) addKnownResults(j *CheckJSON) {
	if c.passes() {
		j.Scope = assess.Scope(c.at.Setup)
		j.Earlier = earlierFailures(c.at.Setup)
	}
	if !hasPatchedNode(c.at.Setup) {
		return
	}
	if result, ok := judgePatch(c.at.Scenario, c); ok {
		summary := result.Summary()
		j.Patch = &patchJSON{Tone: string(summary.Tone), Text: summary.Says}
		for _, f := range result.Findings {
			j.Findings = append(j.Findings, findingJSON{Label: f.Label, Evidence: f.Evidence(), Text: f.Sentence()})
		}
	}
}

func (c checkResult) answerJSON(a explore.PropertyResult) answerJSON {
	j := answerJSON{Name: a.Name, Kind: a.Kind, Verdict: a.Verdict, Required: !a.Optional, Reason: a.Reason, Schedule: []string{}}
	foundNothing := a.Verdict == engine.Unknown || a.Verdict == engine.NotReached
	if foundNothing || a.Finish != engine.NoFinish || a.Inapplicable != "" {
		j.Reason = c.result.Sentence(a)
	}
	if a.Verdict == engine.NotReached && traceinfo.Of(c.at.Scenario).Origin == traceinfo.OriginGraph {
		j.Reason = "not in this file"
		if traceinfo.CoverageOf(c.at.Setup) == traceinfo.CoveragePartial {
			j.Verdict = engine.Unknown
		}
	}
	a.Verdict = j.Verdict
	judged := c.judge(a)
	j.Sign = judged.Sign
	j.Label = judged.Label
	if c.result.Simulation != nil {
		j.Runs = &a.Runs
	}
	if !a.HasSchedule() {
		return j
	}
	j.Schedule = runjson.Codes(c.answerEndAddress(a), 0)
	if a.Loop >= 0 {
		loop := len(c.at.Schedule) + a.Loop
		j.Loop = &loop
	}
	if link, ok := c.answerLink(a); ok {
		j.Link = &link
	}
	return j
}

// answerEndAddress returns the address of the last step of the answer's example or counterexample. The
// address includes the events that led to the state where the search began.
func (c checkResult) answerEndAddress(a explore.PropertyResult) address.Address {
	schedule := append(c.at.Schedule[:len(c.at.Schedule):len(c.at.Schedule)], a.Schedule...)
	at := address.Of(c.at.Scenario, c.at.Setup, schedule)
	if c.question != nil {
		return at.Asking(c.question.Question.String(), c.result.Step)
	}
	return at
}

// answerLink returns the link to the run that the answer has found. ok is false if the run is too long
// for a link.
func (c checkResult) answerLink(a explore.PropertyResult) (link string, ok bool) {
	at := c.answerEndAddress(a)
	link = runarg.StampedLink(at)
	isRecordedRun := slices.Equal(at.Schedule, at.Scenario.Run) // its link lists no events
	eventsFit := len(at.Schedule) <= address.MaxEvents || isRecordedRun
	return c.base + link, eventsFit && len(link) <= address.MaxLength
}
