package cli

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/runjson"
	"interleave/engine/sentences"
)

// text is the run for readers: the steps, and then the state after them.
func (r run) text() string {
	var out page
	s := r.at.Scenario
	switch {
	case s.Recorded != "":
		out.line(s.Issue, " · ", s.Title)
	case r.at.Setup.Name() != "":
		out.line(s.ID, " · setup ", r.at.Setup.Name())
	default:
		out.line(s.ID, " · ", r.at.Setup.Words())
	}
	width := len(fmt.Sprint(r.trace.Len()))
	indent := strings.Repeat(" ", width+2)
	r.changedRules(&out, indent, 0)
	for n := 1; n <= r.trace.Len(); n++ {
		says := r.trace.Words(n).Sentence
		if reason := r.trace.Steps[n].Reason; reason != "" {
			says = "did not happen: " + reason
		}
		out.line(fmt.Sprintf("%*d  %s  %s", width, n, r.trace.Event(n).Code, says))
		for _, line := range s.Details(r.trace, n) {
			out.line(indent, "  ", line)
		}
		r.changedRules(&out, indent+"  ", n)
	}
	r.board(&out)
	r.properties(&out)
	r.next(&out)
	out.line("\n", r.link)
	if ahead := runjson.Codes(r.at, r.at.Step); len(ahead) == 1 {
		out.line("1 event lies ahead: ", ahead[0])
	} else if len(ahead) > 1 {
		out.line(fmt.Sprint(len(ahead)), " events lie ahead: ", strings.Join(ahead, "."))
	}
	if r.at.Compares() {
		r.second(&out)
	}
	return out.String()
}

// changedRules lists the rules whose results step n has changed.
func (r run) changedRules(out *page, indent string, n int) {
	for _, rule := range r.trace.Turned(n) {
		out.line(indent, rule.String())
	}
}

// second compares with the other run of a link that has two.
func (r run) second(out *page) {
	j := runjson.SecondOf(r.at, r.trace, r.view)
	words := r.at.Second.Words()
	if words == "" {
		words = "with the default versions and settings"
	}
	out.line("\nthe same run, ", words)
	if j.Parts == nil {
		out.line("  ", sentences.NoDifference)
	} else {
		out.line(fmt.Sprintf("  first difference: step %d. %s", j.Parts.Step, j.Parts.Says))
	}
	for _, b := range j.Broken {
		out.line(fmt.Sprintf("  ✕ %s since step %d: %s", b.Name, b.Step, b.Reason))
	}
	if len(j.Broken) == 0 {
		out.line("  ✓ " + sentences.NoneBreaks)
	}
	var rows [][]string
	for _, c := range j.Cells {
		rows = append(rows, []string{"  ≠ " + c.Key, c.A, c.B})
	}
	out.columns(rows)
	out.line("\n", j.Link)
}

// board is the state. Components of a kind have a column each, with a mark
// before the rows in which they differ.
func (r run) board(out *page) {
	for _, kind := range r.view.Kinds() {
		out.line()
		panels, rows := r.view.Aligned(kind)
		if len(panels) == 1 {
			for _, c := range (engine.View{Panels: panels}).Values() {
				out.line("  ", c.Key, " = ", c.Value)
			}
			continue
		}
		head := []string{"  " + kind}
		for _, p := range panels {
			head = append(head, p.Title)
		}
		table := [][]string{head}
		for _, row := range rows {
			cells := []string{map[bool]string{true: "≠ ", false: "  "}[row.Differs] + row.Key}
			for _, c := range row.Cells {
				cells = append(cells, c.Value)
			}
			table = append(table, cells)
		}
		out.columns(table)
	}
}

// judged returns a sign and a word for the result of a rule.
func judged(o engine.Outcome, unpromised bool) (sign, word string) {
	switch {
	case o == engine.Broken && unpromised:
		return "○ ", "not promised"
	case o == engine.Broken:
		return "✕ ", string(o)
	case o == engine.Holds, o == engine.Reached:
		return "✓ ", string(o)
	}
	return "? ", string(o)
}

func (r run) properties(out *page) {
	out.line("\nproperties")
	verdicts := r.trace.Steps[r.at.Step].Verdicts
	var found explore.Result // of a search, if a rule must happen in the end: no single run decides that
	if slices.ContainsFunc(verdicts, func(v engine.Verdict) bool { return v.Kind == engine.KindEventually }) {
		found = explore.Search(context.Background(), r.at.Setup.Machine(), explore.Options{Timeout: time.Second})
	}
	var rows [][]string
	for _, v := range verdicts {
		if v.Kind == engine.KindEventually && v.Outcome != engine.Broken {
			v.Outcome, v.Reason = eventually(v, found)
		}
		sign, word := judged(v.Outcome, v.Unpromised)
		rows = append(rows, []string{sign + v.Property, word, v.Reason})
	}
	out.columns(rows)
}

// eventually returns what a search knows about a rule that must happen in the end.
func eventually(v engine.Verdict, found explore.Result) (engine.Outcome, string) {
	why := sentences.OnlySearch + ": viz check"
	switch a, _ := found.Answer(v.Property); a.Verdict {
	case engine.Holds:
		return engine.Holds, found.Sentence(a)
	case engine.Broken:
		why = sentences.NotAlways + ": viz check shows one"
	}
	if v.Reason != "" {
		why = v.Reason + "; " + why
	}
	return v.Outcome, why
}

// next lists the events that can happen now, and why the others cannot.
func (r run) next(out *page) {
	var enabled, blocked [][]string
	can, cannot := r.trace.Next(r.at.Step)
	for _, c := range can {
		enabled = append(enabled, []string{"  " + c.Event.Code, c.Words.Sentence})
	}
	for _, c := range cannot {
		blocked = append(blocked, []string{"  " + c.Event.Code, c.Words.Sentence, c.Reason})
	}
	out.line("\nwhat can happen next")
	if enabled == nil {
		out.line("  nothing")
	}
	out.columns(enabled)
	if blocked != nil {
		out.line("\ncannot happen now")
		out.columns(blocked)
	}
}
