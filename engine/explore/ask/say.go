package ask

import (
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/explore"
)

// otherOrders is the answer for a recorded run in which no state meets the conditions.
const otherOrders = "Not in this run. Other orders are not in this file."

// Says returns the answer of a search as text. If a value of the question never occurred, it says so first.
func Says(r explore.Result) string {
	if r.Panic != nil {
		return "T" + strings.TrimPrefix(r.Panic.Error(), "t") + "."
	}
	return prependWarning(r.Answers[0].Reason, describeSearchResult(r))
}

// describeSearchResult returns the answer of a search that did not fail, as text.
func describeSearchResult(r explore.Result) string {
	a := r.Answers[0]
	never := "Never"
	if r.Step > 0 {
		never = fmt.Sprintf("Never from step %d on", r.Step)
	}
	switch {
	case a.HasSchedule():
		return describeDistance(len(a.Schedule), r.Step)
	case a.Verdict == engine.NotReached && r.States == 1:
		return never + ": nothing can happen here."
	case a.Verdict == engine.NotReached:
		return fmt.Sprintf("%s: all %s states checked.", never, explore.FormatNumber(r.States))
	case r.Ended == explore.Cancelled:
		return fmt.Sprintf("Stopped. Not found in %s.", explore.FormatStates(r.States))
	case r.Limit == explore.DepthLimit:
		return fmt.Sprintf("Not found within %s.", explore.Steps(r.Within))
	}
	return fmt.Sprintf("Not found in the first %s states.", formatStateCount(r.States))
}

// describeDistance says how far a state is from step from of a run.
func describeDistance(events, from int) string {
	switch {
	case events == 0:
		return "Yes, it is so at " + stepName(from) + "."
	case from > 0:
		return fmt.Sprintf("Yes, %s after step %d.", explore.Steps(events), from)
	}
	return fmt.Sprintf("Yes, in %s.", explore.Steps(events))
}

// Recorded returns the answer for a recorded run, given the first step at which the conditions
// hold, or -1.
func Recorded(step int) string {
	switch {
	case step < 0:
		return otherOrders
	case step == 0:
		return "At the start of this run."
	}
	return fmt.Sprintf("In step %d of this run.", step)
}

func stepName(step int) string {
	if step == 0 {
		return "the start"
	}
	return fmt.Sprintf("step %d", step)
}

// formatStateCount formats a number of states, such as "2 million" or "812,345".
func formatStateCount(n int) string {
	const million = 1_000_000
	if n >= million && n%(million/10) == 0 {
		return strings.TrimSuffix(fmt.Sprintf("%.1f", float64(n)/million), ".0") + " million"
	}
	return explore.FormatNumber(n)
}

// Words returns the question with the labels that a reader sees, such as "om1: bucket b in RocksDB
// = exists".
func (b *Bound) Words(v engine.View) string {
	all := make([]string, len(b.terms))
	for i, t := range b.terms {
		all[i] = t.inWords(&v)
	}
	return strings.Join(all, " and ")
}

func (b *boundCondition) inWords(v *engine.View) string {
	c := b.cells[0].In(v)
	label := c.Label
	if label == "" {
		label = b.Key
	}
	if b.Is == Differs {
		return label + " differs"
	}
	value := b.Value
	if c.Value == value {
		value = c.DisplayText()
	}
	return fmt.Sprintf("%s: %s %s %s", v.WithAliases().Panels[b.cells[0].Panel].Title, label, b.Is, value)
}
