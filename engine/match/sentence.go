package match

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/engine/match/logs"
	"interleave/engine/sentences"
	"interleave/engine/symptom"
)

// Headline returns the answer in a line that begins with its word, without a full stop.
func (f Found) Headline() string {
	issue := f.Setup.Scenario().Issue
	switch f.Diagnosis.Answer {
	case symptom.Bug:
		return "bug: these lines show the failure of " + issue
	case symptom.Maybe:
		if f.LacksLogs || f.FallsShort {
			return "maybe: these logs are incomplete, so they cannot rule out " + issue
		}
		return "maybe: these lines show a trigger of " + issue + ", but not how it ended"
	case symptom.NoSign:
		return "no-sign: these lines do not show " + issue + ", which is no promise about the cluster"
	}
	return "no answer: the search was stopped before it found a run"
}

// Quote returns a line on which an answer rests, with its place and its time.
func Quote(s symptom.Seen) string {
	return formatLocation(s.Node, logs.Entry{File: s.File, Line: s.Number}) + " " + logs.FormatTime(s.At) + " " + s.Text
}

// Sentence says how well a run fits, and what is known of others.
func (f Fit) Sentence() string {
	explained := len(f.Lines) - f.Missing
	text := fmt.Sprintf("This run explains %d of %s.", explained, countWithNoun(explained+len(f.SetAside), "line"))
	if f.Missing > 0 {
		text += " It writes " + countWithNoun(f.Missing, "line") + " that the logs lack."
	}
	if f.Unlogged != nil {
		text += " The model needs " + joinFirstNames(f.Unlogged) + " for it, of which there is no log."
	}
	switch {
	case f.Only:
		return text + " No other run with these settings fits as well."
	case f.Every:
		return text + " Other runs fit as well."
	case !f.Fewest:
		return text + " Another run may fit better."
	}
	return text + " Other runs may fit as well."
}

// Violated returns the properties that some or all of the fitting schedules violate. It leaves out the other
// properties, because they can still be violated after the last line that a schedule explains.
func (f Fit) Violated() []Judged {
	return slices.DeleteFunc(slices.Clone(f.Properties), func(j Judged) bool { return j.Violated == None })
}

// Answer says whether a run writes the lines, without a full stop.
func (f Found) Answer() string {
	switch f.Verdict() {
	case Fits:
		if len(f.Fit.Schedule) == 0 {
			return "The model has no run to show for these lines"
		}
		return "A run that fits these lines"
	case Unknown:
		return "The search ended before a run was found"
	}
	if f.Searched == 0 {
		return "No run was searched, because no line is known"
	}
	return "No run that these settings allow writes the lines of the failure"
}

// Sentence says how much was searched, and whether the search was cut short. of is the total number of setups.
func (f Found) Sentence(of int) string {
	text := fmt.Sprintf("Searched: %d of %s, %s.", f.Searched, countWithNoun(of, "setting"), countWithNoun(f.States, "state"))
	switch {
	case f.Limit == TimeLimit:
		text += " The search was stopped by its limit on time."
	case f.Limit != NoLimit || f.Open > 0:
		text += " Not every run was tried."
	}
	return text
}

// Sentence says where the log has a line, and how often.
func (p Placed) Sentence() string {
	if p.Entry == nil {
		return fmt.Sprintf("missing in the log of %s: %s", cmp.Or(p.title, p.Component), p.Words)
	}
	times := ""
	if p.Times > 1 {
		times = fmt.Sprintf(" (%d times)", p.Times)
	}
	return fmt.Sprintf("%s%s %s", formatLocation(cmp.Or(p.title, p.Component), *p.Entry), times, p.Entry.Text)
}

// Sentence says what of the log is left out.
func (c Counts) Sentence() string {
	known := countWithNoun(c.Known, "known line")
	others := countWithNoun(c.Unknown, "other")
	return fmt.Sprintf("%s: %s, %s left out", cmp.Or(c.title, c.Component), known, others)
}

// Sentence says how many other lines the best run explains, and how many of its lines the logs lack.
func (s Stop) Sentence() string {
	text := "The best run that was found explains " + countWithNoun(s.Read, "other line") + "."
	if s.Missing > 0 {
		text += " It also writes " + countWithNoun(s.Missing, "line") + " that the logs lack."
	}
	return text
}

// Sentence names the line that is not explained.
func (n Next) Sentence() string {
	return fmt.Sprintf("%s is not explained: %s", formatLocation(cmp.Or(n.title, n.Component), n.Entry), n.Entry.Text)
}

// formatLocation returns the location of an entry as "om1:12", with its file if the component has
// several.
func formatLocation(component string, e logs.Entry) string {
	if e.File != "" {
		component += " " + e.File
	}
	return fmt.Sprintf("%s:%d", component, e.Line)
}

// Sentence says how many of the runs that fit break the property.
func (j Judged) Sentence() string {
	return "“" + j.Title + "” is violated in " + map[Share]string{
		All:  "every run with these settings that fits",
		Some: "some runs that fit, but not in all",
		None: "no run with these settings up to its last known line",
	}[j.Violated]
}

// countWithNoun returns n with a noun whose plural ends in s.
func countWithNoun(n int, noun string) string { return sentences.Count(n, noun, noun+"s") }
