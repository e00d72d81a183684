package match

import (
	"fmt"

	"interleave/engine/logs"
	"interleave/engine/sentences"
)

// Sentence says how well a run fits, and what is known of others.
func (f Fit) Sentence() string {
	text := "This run writes every line that was read."
	if f.Missing > 0 {
		text += " It writes " + count(f.Missing, "line") + " that the logs lack."
	}
	switch {
	case f.Only:
		return text + " No other run fits as well."
	case f.Every:
		return text + " Other runs fit as well."
	case !f.Fewest:
		return text + " Another run may fit better: the search was stopped."
	}
	return text + " Other runs may fit as well: the search was stopped."
}

// Answer says whether a run writes the lines, without a full stop.
func (f Found) Answer() string {
	switch f.Verdict() {
	case Fits:
		return "This run writes these lines"
	case Unknown:
		return "The search ended before a run was found"
	}
	return "No run of this model writes these lines"
}

// Sentence says how far an answer goes. of is how many setups there were.
func (f Found) Sentence(of int) string {
	text := fmt.Sprintf("Searched: %d of %s, %s.", f.Searched, count(of, "setting"), count(f.States, "state"))
	if f.Bound != NoBound {
		text += " The search was stopped by its limit on " + string(f.Bound) + "."
	}
	if f.Fit != nil && f.Open > 0 {
		text += " A better run is possible in " + count(f.Open, "setting") + " without a complete search."
	}
	return text
}

// Sentence says where the log has a line, and how often.
func (l Placed) Sentence() string {
	if l.Entry == nil {
		return fmt.Sprintf("missing in the log of %s: %s", l.Component, l.Words)
	}
	times := ""
	if l.Times > 1 {
		times = fmt.Sprintf(" (%d times)", l.Times)
	}
	return fmt.Sprintf("%s%s %s", at(l.Component, *l.Entry), times, l.Entry.Text)
}

// Sentence says what of the log is left out.
func (c Counts) Sentence() string {
	return fmt.Sprintf("%s: %s, %s left out", c.Component, count(c.Known, "known line"), count(c.Unknown, "other"))
}

// Sentence says how far a run comes.
func (s Stop) Sentence() string {
	text := "This run writes " + count(s.Read, "line") + " of the logs. No run writes more."
	if s.Missing > 0 {
		text += " It also writes " + count(s.Missing, "line") + " that the logs lack."
	}
	return text
}

// Sentence names the line that cannot follow.
func (n Next) Sentence() string {
	return fmt.Sprintf("%s cannot follow: %s", at(n.Component, n.Entry), n.Entry.Text)
}

// at is the place of an entry, with its file where the component has several.
func at(component string, e logs.Entry) string {
	if e.File != "" {
		component += " " + e.File
	}
	return fmt.Sprintf("%s:%d", component, e.Line)
}

// Sentence says how many of the runs that fit break the property.
func (j Judged) Sentence() string {
	return "“" + j.Title + "” is broken in " + map[Share]string{All: "every run that fits", Some: "some runs that fit, but not in all", None: "no run that fits"}[j.Broken]
}

// count returns n with a noun whose plural ends in s.
func count(n int, noun string) string { return sentences.Count(n, noun, noun+"s") }
