//go:build long

package scenarios_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/ask"
)

// answers are those to the questions on each report's page, in their order, and to two more.
// A number is that of the steps of a shortest run.
var answers = map[string][]struct {
	ask, setup string // of a question that is not on the page
	steps      int    // -1: it never happens
}{
	"hdds-17458": {
		{steps: 15}, {steps: 22}, {steps: -1},
		{ask: "om1/answer/4=WAITING om2/answer/4=OK", setup: "patched", steps: 14},
		{ask: "om1/bucket/b=present om2/bucket/b=absent", steps: 13},
	},
	"hdds-17579": {
		{steps: 10}, {steps: 10}, {steps: -1},
		{ask: "om1/role=LEADER om2/role=LEADER", steps: 1},
		{ask: "client/answer/w1=KEY_NOT_FOUND client/write/1=OK om2/role=LEADER", steps: 7},
	},
	"hdds-16832": {
		{steps: 13}, {steps: 17}, {steps: 27},
		{ask: "c/role=LEADER", steps: 23},
		{ask: "a/role=LEADER role differs", steps: 1},
	},
	"hdds-16804": {
		{steps: 7}, {steps: 5}, {steps: -1},
		{ask: "task/reconcile/c1=done scm/left=4", steps: -1},
		{ask: "d1/in-flight=2 d1/running=empty", steps: 4},
	},
	"hdds-16810": {
		{steps: 10}, {steps: 10}, {steps: -1},
		{ask: "d1/container/bcsid=4 d2/container/bcsid=4 d3/container/bcsid=4", steps: -1},
		{ask: "client/read/d2/b0=OK", steps: -1},
	},
	"hdds-13086": {
		{steps: 7}, {steps: -1}, {steps: 7},
		{ask: "d1/peer/d4=lost", steps: -1},
		{ask: "d1/peer/d2=asked d1/peer/d4=asked", steps: 5},
	},
	"etcd-13766": {
		{steps: 8}, {steps: -1}, {steps: 7},
		{ask: "m1/disk-index=2 m1/disk-b=absent", steps: 4},
		{ask: "m1/disk-index=1 m1/disk-a=absent", steps: -1},
	},
	"kafka-kip-101": {{steps: 10}, {steps: -1}, {steps: 17}},
	"hdds-16092": {
		{steps: 8}, {steps: 10}, {steps: -1},
		{ask: "om1/key/data=new om2/key/data≠new", steps: 4},
		{ask: "key/data differs om1/state=DOWN", steps: 8},
	},
}

// TestQuestions searches for the answer to each question, and replays the run that it gives:
// the conditions are true at its end, and not before. In small setups a map and a queue must
// find the same. Questions with a long answer, or none, are in TestLargeQuestions.
func TestQuestions(t *testing.T) {
	for _, s := range listed() {
		if len(s.Questions) != 3 && !s.Draft {
			t.Errorf("the page of %s has %d questions, want 3", s.ID, len(s.Questions))
		}
		for i, q := range s.Questions {
			if known := answers[s.ID]; !s.Draft && (i >= len(known) || known[i].ask != "") {
				t.Errorf("question %d of %s, %q, has no expected answer: add it to answers in questions_test.go", i+1, s.ID, q.Ask)
			}
		}
	}
	questions(t, func(steps int) bool { return steps >= 0 && steps <= longest })
}

// longest is how many steps the answer of a quick question has.
const longest = 8

// questions checks those whose number of steps is in a range.
func questions(t *testing.T, in func(steps int) bool) {
	t.Helper()
	for _, s := range listed() {
		t.Run(s.ID, func(t *testing.T) {
			for i, want := range answers[s.ID] {
				q := engine.Question{Ask: want.ask, Setup: want.setup}
				if i < len(s.Questions) {
					q = s.Questions[i]
				}
				if in(want.steps) {
					reached(t, s, q, want.steps)
				}
			}
		})
	}
}

func reached(t *testing.T, s *engine.Scenario, q engine.Question, want int) {
	t.Helper()
	setup, err := s.Setup(q.Setup)
	if err != nil {
		t.Fatal(err)
	}
	m := setup.Machine()
	parsed, err := ask.Parse(q.Ask)
	if err != nil {
		t.Fatal(err)
	}
	b, err := ask.Bind(parsed, m.View(m.Start(), nil))
	if err != nil {
		t.Fatal(err)
	}
	r := b.Search(t.Context(), m, explore.Options{})
	a := r.Answers[0]
	steps := -1
	if a.HasSchedule() {
		steps = len(a.Schedule)
	}
	if steps != want || !a.HasSchedule() && a.Verdict != engine.NotReached {
		t.Errorf("%s: %s Want %d steps", q.Ask, ask.Says(r), want)
	}
	if r.States < small {
		if states, nearest := plainly(m, q.Ask); nearest != want || states < r.States {
			t.Errorf("%s: %s A map has %d states, and the nearest is %d steps away; want at least %d states, and %d steps",
				q.Ask, ask.Says(r), states, nearest, r.States, want)
		}
	}
	if !a.HasSchedule() {
		return
	}
	trace := engine.Replay(m, a.Schedule)
	for n, step := range trace.Steps {
		if so := isSo(trace.View(n), q.Ask); so != (n == trace.Len()) || !step.Happened() {
			t.Errorf("%s: step %d of %d meets the conditions: %v, and happens: %v; want all to happen, only the last to meet them",
				q.Ask, n, trace.Len(), so, step.Happened())
		}
	}
}

// small is how many states a map looks at.
const small = 500

// plainly looks for the nearest such state with a map and a queue. It gives the number of states
// that it has found, and of steps; -1: there is none.
func plainly(m engine.Machine, conditions string) (states, nearest int) {
	steps := map[engine.State]int{m.Start(): 0}
	for queue := []engine.State{m.Start()}; len(queue) > 0; queue = queue[1:] {
		if isSo(m.View(queue[0], nil), conditions) {
			return len(steps), steps[queue[0]]
		}
		for e := range m.Events() {
			next, _, reason := m.Step(queue[0], e)
			if _, known := steps[next]; reason == "" && !known {
				steps[next] = steps[queue[0]] + 1
				queue = append(queue, next)
			}
		}
	}
	return len(steps), -1
}

// isSo judges conditions by the values of a view as they are printed.
func isSo(v engine.View, conditions string) bool {
	values := map[string][]string{} // of each cell, and of each row
	for _, c := range v.Values() {
		_, row, _ := strings.Cut(c.Key, "/")
		values[c.Key] = []string{c.Value}
		values["*"+row] = append(values["*"+row], c.Value)
	}
	q, _ := ask.Parse(conditions)
	for _, c := range q {
		so := slices.Contains(values[c.Key], c.Value)
		if c.Is == ask.Differs {
			row := values["*"+c.Key]
			so = slices.ContainsFunc(row, func(v string) bool { return v != row[0] })
		}
		if so == (c.Is == ask.IsNot) {
			return false
		}
	}
	return true
}
