package cli

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/explore"
	"interleave/engine/runjson"
)

// checkJSON is the JSON output of viz check for one setup.
type checkJSON struct {
	Scenario    string          `json:"scenario" says:"id of the report"`
	Setup       runjson.Picks   `json:"setup" says:"an object: every switch and setting, and its choice"`
	Name        *string         `json:"name" says:"name of the setup; null when it has none"`
	States      int             `json:"states" says:"that were found; 0 with --simulate, which counts none"`
	Transitions int             `json:"transitions" says:"between them"`
	Depth       int             `json:"depth" says:"of the last level, or of the longest random run: events from the start"`
	Ended       explore.Ending  `json:"ended" says:"exhausted, bound, cancelled or failed"`
	Bound       *explore.Bound  `json:"bound" says:"the limit that was reached: states, depth, time, memory or runs; null for none"`
	Failure     string          `json:"failure,omitempty" says:"what failed in the model and behind which events, in a sentence; absent when nothing did"`
	Warnings    []string        `json:"warnings,omitempty" says:"what the reader of a file has skipped or found missing, or what is amiss in a draft, a sentence each"`
	Properties  []answerJSON    `json:"properties"`
	Ask         string          `json:"ask,omitempty" says:"the question of --ask, as a link has it; absent without one"`
	Answer      string          `json:"answer,omitempty" says:"to the question, in a sentence"`
	Simulation  *simulationJSON `json:"simulation,omitempty" says:"the random runs of --simulate; absent without it"`
}

type simulationJSON struct {
	Runs  int    `json:"runs" says:"that were made"`
	Steps int    `json:"steps" says:"of all of them, with their tails"`
	Seed  uint64 `json:"seed" says:"that makes them again"`
}

type answerJSON struct {
	Name     string         `json:"name" says:"of the property"`
	Kind     engine.Kind    `json:"kind" says:"always, eventually or reachable"`
	Verdict  engine.Outcome `json:"verdict" says:"holds, broken, reached, not-reached or unknown"`
	Reason   string         `json:"reason" says:"why not, in words; empty when there is nothing against it"`
	Schedule []string       `json:"schedule" says:"codes, from the start of the setup"`
	Loop     *int           `json:"loop" says:"the step that the last one leads back to; null when there is none"`
	Link     *string        `json:"link" says:"path and query of the page; null when there is none"`
	Promised bool           `json:"promised" says:"false: nobody says that it holds in this setup, and where it does not, nothing has failed"`
	Runs     *int           `json:"runs,omitempty" says:"random runs that break it, or reach it; absent without --simulate"`
}

func (c checkResult) json() any {
	r := c.result
	j := checkJSON{
		Scenario: c.at.Scenario.ID, Setup: c.at.Setup.All(), Name: runjson.NameOf(c.at.Setup),
		States: r.States, Transitions: r.Transitions, Depth: r.Depth, Ended: r.Ended, Properties: []answerJSON{}, Warnings: c.warnings(),
	}
	if r.Bound != explore.NoBound {
		j.Bound = &r.Bound
	}
	if r.Failure != nil {
		j.Failure = r.Failure.Error()
	}
	if s := r.Simulation; s != nil {
		j.Simulation = &simulationJSON{s.Runs, s.Steps, s.Seed}
	}
	for _, a := range r.Answers {
		j.Properties = append(j.Properties, c.answerJSON(a))
	}
	if c.question != nil {
		j.Ask, j.Answer = c.question.Question.String(), c.askAnswerSentence()
	}
	return j
}

func (c checkResult) answerJSON(a explore.Answer) answerJSON {
	j := answerJSON{Name: a.Name, Kind: a.Kind, Verdict: a.Verdict, Promised: !a.Unpromised, Reason: a.Reason, Schedule: []string{}}
	if a.Verdict == engine.Unknown || a.Verdict == engine.NotReached || a.Finish != explore.NoFinish || a.Inapplicable != "" {
		j.Reason = c.result.Sentence(a)
	}
	if a.Verdict == engine.NotReached && c.at.Scenario.Origin == engine.OriginGraph {
		j.Reason = "not in this file"
		if c.at.Setup.Coverage() == engine.CoveragePartial {
			j.Verdict = engine.Unknown
		}
	}
	if c.result.Simulation != nil {
		j.Runs = &a.Runs
	}
	if !a.Found() {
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

// answerEndAddress returns the address of the last step of the run that the answer has found,
// including the events before the search began.
func (c checkResult) answerEndAddress(a explore.Answer) address.Address {
	schedule := append(c.at.Schedule[:len(c.at.Schedule):len(c.at.Schedule)], a.Schedule...)
	at := address.Of(c.at.Scenario, c.at.Setup, schedule)
	if c.question != nil {
		return at.Asking(c.question.Question.String(), c.result.Step)
	}
	return at
}

// answerLink returns the link to the run that the answer has found. ok is false if the run is too long
// for a link.
func (c checkResult) answerLink(a explore.Answer) (link string, ok bool) {
	at := c.answerEndAddress(a)
	r := newStepResult(at, "")
	return c.base + r.link, (len(at.Schedule) <= address.MaxEvents || slices.Equal(at.Schedule, at.Scenario.Run)) && len(r.link) <= address.MaxLength
}
