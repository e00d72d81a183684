package engine

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"interleave/engine/quote"
)

// This file has the story commands that inspect the current step without changing the run.

func (r *storyRunner) currentView() View { return r.trace.View(r.trace.Len()) }

// printCells returns the output of the story command "show": a line such as "om2/answer/4 = OK" for
// each cell whose key matches one of patterns.
func (r *storyRunner) printCells(patterns []string) ([]string, error) {
	if len(patterns) == 0 {
		return nil, fmt.Errorf("a cell is missing: component/table/row")
	}
	values := r.currentView().Values()
	return r.matchingLines("cell", patterns, len(values), func(i int) (string, string) {
		return values[i].Key, values[i].Key + " = " + values[i].Value
	})
}

// printDifferences returns the output of the story command "differ": a line such as "answer/4: om1
// OK ≠ om2 CONTAINS_SNAPSHOT" for each row on which the replicas differ, or else "no difference".
// patterns, if there are any, select the rows.
func (r *storyRunner) printDifferences(patterns []string) ([]string, error) {
	view := r.currentView()
	var keys, texts []string
	for _, kind := range view.Kinds() {
		panels, rows := view.Aligned(kind)
		for _, row := range rows {
			if len(panels) == 1 {
				continue
			}
			keys = append(keys, row.Key)
			texts = append(texts, describeRowDifference(panels, row))
		}
	}
	lines, err := r.matchingLines("row", patterns, len(keys), func(i int) (string, string) { return keys[i], texts[i] })
	lines = slices.DeleteFunc(lines, func(line string) bool { return line == "" })
	if err == nil && len(lines) == 0 {
		lines = []string{"no difference"}
	}
	return lines, err
}

// describeRowDifference returns a line such as "answer/4: om1 om3 OK ≠ om2 CONTAINS_SNAPSHOT", or ""
// if all cells of row are equal. panels has the replica of each cell.
func describeRowDifference(panels []Panel, row Row) string {
	if !row.Differs {
		return ""
	}
	var values []string
	of := map[string][]string{} // the panels that show a value
	for i, c := range row.Cells {
		if of[c.Value] == nil {
			values = append(values, c.Value)
		}
		of[c.Value] = append(of[c.Value], panels[i].Key)
	}
	groups := make([]string, len(values))
	for i, v := range values {
		groups[i] = strings.Join(of[v], " ") + " " + v
	}
	return row.Key + ": " + strings.Join(groups, " ≠ ")
}

// printVerdicts returns the output of the story command "verdict": a line such as "agreement holds"
// for each property that matches one of patterns, or for all if there are no patterns.
func (r *storyRunner) printVerdicts(patterns []string) ([]string, error) {
	verdicts := r.trace.Steps[r.trace.Len()].Properties
	return r.matchingLines("property", patterns, len(verdicts), func(i int) (string, string) {
		return verdicts[i].Property, verdicts[i].formatLine()
	})
}

// matchingLines returns the lines of those of n items whose key matches a pattern, or of all if
// there are no patterns. The function at returns the key and the line of item i. A pattern that
// matches nothing is an error, in which "what" names the kind of item, such as "cell".
func (r *storyRunner) matchingLines(what string, patterns []string, n int, at func(i int) (key, line string)) ([]string, error) {
	var lines []string
	if len(patterns) == 0 {
		for i := range n {
			_, line := at(i)
			lines = append(lines, line)
		}
	}
	for _, pattern := range patterns {
		before := len(lines)
		for i := range n {
			key, line := at(i)
			if ok, err := path.Match(pattern, key); err == nil && ok {
				lines = append(lines, line)
			}
		}
		if len(lines) == before {
			keys := make([]string, n)
			for i := range n {
				keys[i], _ = at(i)
			}
			return nil, fmt.Errorf("%s has no %s %s in this setup%s", r.scenario.ID, what, quote.Input(pattern), Suggest(pattern, keys))
		}
	}
	return lines, nil
}

// printEnabled returns the output of the story command "next": a line such as "f2 om2 flushes entry
// 1: CreateSnapshot s1" for each event that can happen. args must be empty.
func (r *storyRunner) printEnabled(args []string) ([]string, error) {
	if len(args) > 0 {
		return nil, fmt.Errorf("next takes no words")
	}
	var lines []string
	can, _ := r.trace.Next(r.trace.Len())
	for _, c := range can {
		lines = append(lines, c.Event.Code+" "+c.Words.Sentence)
	}
	if lines == nil {
		lines = []string{"nothing can happen"}
	}
	return lines, nil
}

// printCanHappen returns the output of the story command "can": for each event in args, a line such
// as "a2 can happen: om2 applies entry 4: DeleteBucket b", or "a2 cannot happen: " and the reason.
func (r *storyRunner) printCanHappen(args []string) ([]string, error) {
	events, unknown := r.scenario.Schedule(strings.Join(args, " "))
	switch {
	case unknown != nil:
		return nil, fmt.Errorf("%s has no event %s", r.scenario.ID, quote.Input(unknown[0]))
	case events == nil:
		return nil, fmt.Errorf("an event is missing")
	}
	m := r.trace.Machine
	state := r.trace.Steps[r.trace.Len()].State
	var lines []string
	for _, e := range events {
		n, _ := m.Find(string(e))
		code := m.Events()[n].Code
		if _, _, reason := m.Step(state, n); reason != "" {
			lines = append(lines, code+" cannot happen: "+reason)
			continue
		}
		lines = append(lines, code+" can happen: "+m.Words(state, n).Sentence)
	}
	return lines, nil
}

// printLog returns the output of the story command "log": the current step's log lines, or "nothing
// is logged". args may name one component, to get only its lines.
func (r *storyRunner) printLog(args []string) ([]string, error) {
	if len(args) > 1 {
		return nil, fmt.Errorf("log takes one component")
	}
	var lines []string
	for _, l := range r.trace.Steps[r.trace.Len()].Effects.Log {
		if len(args) == 0 || l.Component == args[0] {
			lines = append(lines, r.scenario.Written(l))
		}
	}
	if lines == nil {
		lines = []string{"nothing is logged"}
	}
	return lines, nil
}

// printBlocked returns the output of the story command "blocked": a line with the code and the
// reason for each event that cannot happen. args may name one component, to get only its events.
func (r *storyRunner) printBlocked(args []string) ([]string, error) {
	if len(args) > 1 {
		return nil, fmt.Errorf("blocked takes one component")
	}
	isOther := func(c CandidateEvent) bool { return len(args) > 0 && c.Event.Component != args[0] }
	can, cannot := r.trace.Next(r.trace.Len())
	can = slices.DeleteFunc(can, isOther)
	cannot = slices.DeleteFunc(cannot, isOther)
	if len(args) > 0 && len(can)+len(cannot) == 0 {
		return nil, fmt.Errorf("%s has no events of a component %s", r.scenario.ID, quote.Input(args[0]))
	}
	var lines []string
	for _, c := range cannot {
		lines = append(lines, c.Event.Code+" "+c.Reason)
	}
	if lines == nil {
		lines = []string{"nothing is blocked"}
	}
	return lines, nil
}
