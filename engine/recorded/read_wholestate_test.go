package recorded_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/recorded"
)

const lockLog = `{"thread": "t1", "action": "Take", "holder": "t1", "state": {"status": {"t1": "holds", "t2": "idle"}}}
{"thread": "t2", "action": "Wait", "holder": "t1", "state": {"status": {"t1": "holds", "t2": "waits"}}, "error": "busy"}
{"thread": "t1", "action": "Give", "holder": "nobody", "state": {"status": {"t1": "idle", "t2": "waits"}}}
{"thread": "t2", "action": "Take", "holder": "t2", "state": {"status": {"t1": "idle", "t2": "holds"}}}
{"thread": "t1", "action": "Fail", "holder": "t2", "state": {"status": {"t1": "idle", "t2": "holds"}}}
`

// cellsOfSteps returns the cells of each step of a file's run in a setup.
func cellsOfSteps(s *engine.Scenario, u engine.Setup) (all []string) {
	run := engine.Replay(u.Machine(), s.Run)
	for step := 1; step <= run.Len(); step++ {
		text := run.Words(step).Sentence
		for _, v := range run.View(step).Values() {
			text += " " + v.Key + "=" + v.Value
		}
		all = append(all, strings.NewReplacer(`"`, "", " |-> ", ":", "shared/", "").Replace(text))
	}
	return all
}

func TestLinesWithTheWholeState(t *testing.T) {
	want := []string{
		"Take(t1) holder=t1 state=[status:[t1:holds, t2:idle]] error=-",
		"Wait(t2) holder=t1 state=[status:[t1:holds, t2:waits]] error=busy",
		"Give(t1) holder=nobody state=[status:[t1:idle, t2:waits]] error=-",
		"Take(t2) holder=t2 state=[status:[t1:idle, t2:holds]] error=-",
		"Fail(t1) holder=t2 state=[status:[t1:idle, t2:holds]] error=-",
	}
	guessed := openText(t, lockLog)
	checkWarnings(t, guessed, "--process none")
	none, err := guessed.Setup("lanes=none")
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, cellsOfSteps(guessed, none)); diff != "" {
		t.Errorf("the page's choice (-want +got):\n%s", diff)
	}

	const noThread = `{"action": "Reset", "holder": "nobody"}`
	flagged, err := recorded.Open([]recorded.File{recorded.Fields{Process: "none"}.File(), {Content: []byte(lockLog + noThread)}})
	if err != nil {
		t.Fatal(err)
	}
	checkWarnings(t, flagged)
	want = append(want, "Reset holder=nobody state=[status:[t1:idle, t2:holds]] error=-")
	if diff := cmp.Diff(want, cellsOfSteps(flagged, flagged.Default())); diff != "" {
		t.Errorf("--process none (-want +got):\n%s", diff)
	}
}

func TestWholeStateOfNumberedThreads(t *testing.T) {
	for _, threads := range []string{`[%d, %d]`, `[{"id": 1, "pc": %[2]d}, {"id": 0, "pc": %[1]d}]`} {
		line := func(thread, first, second int) string {
			return fmt.Sprintf(`{"thread": %d, "event": "x", "threads": %s}`+"\n", thread, fmt.Sprintf(threads, first, second))
		}
		checkWarnings(t, openText(t, line(0, 1, 0)+line(1, 1, 1)+line(0, 2, 1)), "--process none")
	}
}

func TestWholeStateInWhichAStepWakesAnother(t *testing.T) {
	log := strings.Replace(lockLog, `{"t1": "idle", "t2": "waits"}`, `{"t1": "idle", "t2": "woken"}`, 1)
	checkWarnings(t, openText(t, log), "--process none")
}

func TestViewsOfOtherNodesAreNoWholeState(t *testing.T) {
	checkWarnings(t, openText(t, `{"node": "a", "event": "x", "match": {"a": 1, "b": 0}}
{"node": "b", "event": "x", "match": {"a": 0, "b": 0}}
{"node": "a", "event": "x", "match": {"a": 2, "b": 0}}
{"node": "b", "event": "x", "match": {"a": 1, "b": 1}}
{"node": "a", "event": "x", "match": {"a": 2, "b": 1}}
`))
}
