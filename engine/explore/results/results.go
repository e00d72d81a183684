// Package results reads and writes the results of searches of a scenario's declared
// setups, and of the setup of its report. The text is part of the program, so a page can
// show a result before the server has searched. A test compares it with new searches.
//
// verdicts.txt has the declared setups. verdicts-report.txt has the setup of the report's own run, or
// 20,000 random runs if that is too large. A stored search of the patch may have twice as many states as
// a server searches, and only the tests repeat such a search. That file also has the other setups of
// Check's table and grid. verdicts-abstract.txt has a [Proof] for each of the still larger setups.
package results

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/quote"
)

// head is the first block of each file.
const head = "# What a search of all schedules finds in each declared setup. Written by a test:\n" +
	"# go test -tags long ./scenarios/... -run TestLargeMatrix -update\n"

// Print writes the results of complete searches of all declared setups, in their
// order.
func Print(s *engine.Scenario, results []explore.Result) (string, error) {
	var b strings.Builder
	b.WriteString(head)
	for i, n := range s.Setups {
		r := results[i]
		if r.Ended != explore.Exhausted {
			return "", fmt.Errorf("setup %s is not searched whole: %s", n.Name, r.Ended)
		}
		writeResult(&b, s, n.Name, r)
	}
	return b.String(), nil
}

// The second line of a block.
const (
	searchCounts     = "%d states, %d transitions, depth %d, %d ends"
	unfinishedCounts = "%d states, %d transitions, depth %d, unfinished, with every run of %d events"
	simulationCounts = "%d random runs, %d steps, depth %d, %d unsettled, seed %d, max-depth %d"
)

// writeResult writes the block of a setup.
func writeResult(b *strings.Builder, s *engine.Scenario, name string, r explore.Result) {
	counts := fmt.Sprintf(searchCounts, r.States, r.Transitions, r.Depth, r.Ends)
	if sim := r.Simulation; sim != nil {
		counts = fmt.Sprintf(simulationCounts, sim.Runs, sim.Steps, r.Depth, sim.Unsettled, sim.Seed, sim.MaxDepth)
	} else if r.Ended != explore.Exhausted {
		counts = fmt.Sprintf(unfinishedCounts, r.States, r.Transitions, r.Depth, r.Within)
	}
	fmt.Fprintf(b, "\n%s\n%s\n", name, counts)
	for _, a := range r.Answers {
		b.WriteString(formatAnswer(s, a) + "\n")
	}
}

// parseCounts returns a result without its answers.
func parseCounts(counts string) (r explore.Result, err error) {
	sim := &explore.Simulation{}
	r = explore.Result{Ended: explore.Bounded, Limit: explore.RunLimit, Within: -1, Simulation: sim}
	if _, err = fmt.Sscanf(counts, simulationCounts, &sim.Runs, &sim.Steps, &r.Depth, &sim.Unsettled, &sim.Seed, &sim.MaxDepth); err == nil {
		return r, nil
	}
	r = explore.Result{Ended: explore.Bounded, Limit: explore.StateLimit}
	if _, err = fmt.Sscanf(counts, unfinishedCounts, &r.States, &r.Transitions, &r.Depth, &r.Within); err == nil {
		return r, nil
	}
	r = explore.Result{Ended: explore.Exhausted, Complete: true}
	_, err = fmt.Sscanf(counts, searchCounts, &r.States, &r.Transitions, &r.Depth, &r.Ends)
	r.Within = r.Depth
	return r, err
}

// formatAnswer returns an answer as a line, such as "agreement broken, 312 states, after a1.a2.f1".
func formatAnswer(s *engine.Scenario, a explore.PropertyResult) string {
	text := a.Name + " " + string(a.Verdict)
	if a.States > 0 {
		text += fmt.Sprintf(", %d states", a.States)
	}
	if a.Runs > 0 {
		text += fmt.Sprintf(", %d runs", a.Runs)
	}
	if a.Finish != engine.NoFinish {
		text += ", " + string(a.Finish)
	}
	if a.Finish == engine.Loop {
		text += fmt.Sprintf(" from %d", a.Loop)
	}
	if a.HasSchedule() {
		text += ", after " + cmp.Or(s.Codes(a.Schedule), atStart)
	}
	return text
}

const atStart = "nothing" // instead of a schedule without events

// Read returns the results of complete searches: of the declared setups, and of the report's own
// where a search has finished. The model may have changed since they were found. It leaves out a
// result that no longer fits the model: a schedule that cannot happen or violates nothing, a missing
// property.
func Read(s *engine.Scenario) map[engine.Setup]explore.Result {
	known := parseReportVerdicts(s, false)
	for block := range strings.SplitSeq(strings.TrimSpace(s.Verdicts), "\n\n") {
		lines := strings.Split(block, "\n")
		u, declared := s.Named(lines[0])
		if !declared {
			continue
		}
		if r, ok := readResult(u, lines[1:]); ok && r.Complete {
			known[u] = r
		}
	}
	return known
}

// readResult calls parseResult, and returns false if that fails or the model panics.
func readResult(u engine.Setup, lines []string) (r explore.Result, ok bool) {
	var err error
	f := engine.CatchPanic(func() { r, err = parseResult(u, lines) })
	return r, f == nil && err == nil
}

// parseResult reads a block without its first line. It finds the reasons by a replay.
func parseResult(u engine.Setup, lines []string) (explore.Result, error) {
	m := u.Machine()
	properties := m.Check(m.Start())
	if len(lines) != len(properties)+1 {
		return explore.Result{}, fmt.Errorf("%d lines for %d properties", len(lines), len(properties))
	}
	r, err := parseCounts(lines[0])
	if err != nil {
		return r, fmt.Errorf("%q: %w", lines[0], err)
	}
	for i, v := range properties {
		a := explore.PropertyResult{
			Name:         v.Property,
			Title:        v.Title,
			Kind:         v.Kind,
			Again:        v.Again,
			Optional:     v.Optional,
			Inapplicable: v.Inapplicable,
			Loop:         -1,
		}
		err := parseAnswer(u.Scenario(), lines[i+1], &a)
		if err == nil && a.HasSchedule() {
			err = confirmByReplay(m, i, &a)
		}
		if err == nil && r.Simulation != nil && !a.HasSchedule() && a.Verdict != engine.Unknown {
			err = errors.New("random runs decide nothing without a schedule")
		}
		if err != nil {
			return r, fmt.Errorf("%q: %w", lines[i+1], err)
		}
		r.Answers = append(r.Answers, a)
	}
	return r, nil
}

// confirmByReplay replays the schedule of an answer and adds the reason. An error means that the
// schedule does not show what the answer says.
func confirmByReplay(m engine.Machine, property int, a *explore.PropertyResult) error {
	run := engine.Replay(m, a.Schedule)
	for n, step := range run.Steps {
		if !step.Happened() {
			return fmt.Errorf("step %d does not happen: %s", n, step.Reason)
		}
	}
	if run.Finalized().Steps[run.Len()].Properties[property].Result != a.Verdict {
		return errors.New("the schedule does not show it")
	}
	a.Reason = run.Steps[run.Len()].Properties[property].Reason
	return nil
}

// parseAnswer reads a line that formatAnswer has written into a.
func parseAnswer(s *engine.Scenario, text string, a *explore.PropertyResult) error {
	parts := strings.Split(text, ", ")
	name, verdict, _ := strings.Cut(parts[0], " ")
	if name != a.Name {
		return fmt.Errorf("it is the place of %s", a.Name)
	}
	a.Verdict = engine.Outcome(verdict)
	for _, p := range parts[1:] {
		first, rest, _ := strings.Cut(p, " ")
		var err error
		switch {
		case rest == "states":
			a.States, err = strconv.Atoi(first)
		case rest == "runs":
			a.Runs, err = strconv.Atoi(first)
		case first == "after":
			err = parseSchedule(s, rest, a)
		case first == string(engine.Loop):
			a.Finish = engine.Loop
			_, err = fmt.Sscanf(rest, "from %d", &a.Loop)
		default:
			a.Finish = engine.Finish(p)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func parseSchedule(s *engine.Scenario, codes string, a *explore.PropertyResult) error {
	a.Schedule = engine.Schedule{}
	if codes == atStart {
		return nil
	}
	events, unknown := s.Schedule(codes)
	if unknown != nil {
		return fmt.Errorf("no event is called %s", quote.Input(unknown[0]))
	}
	a.Schedule = events
	return nil
}
