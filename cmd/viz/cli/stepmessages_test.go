//go:build long

package cli

import (
	"strings"
	"testing"
)

func TestStepListsMessagesInFlight(t *testing.T) {
	const testdata = "../../../engine/recorded/testdata/"
	if out := mustRun(t, 1, "step", testdata+"drawn/pipes.out"); !strings.Contains(out, "2 messages are still in flight:\n  1 to 2: ") {
		t.Errorf("step pipes.out: want 2 messages still in flight, the first from 1 to 2, in\n%s", out)
	}
	out := mustRun(t, 1, "step", testdata+"misread/never-arrives.out")
	if strings.Contains(out, "in flight") {
		t.Errorf("a lost and a received message: want none in flight in\n%s", out)
	}
	wantParts(t, "a lost and a received message", out, "(lost, sent in step 1)")
	mustRun(t, 0, "step", testdata+"misread/example1.itf.json")
}
