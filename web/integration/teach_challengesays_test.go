//go:build long

package integration

import (
	"strings"
	"testing"
)

// A screen reader hears the goal of a challenge at its start, and after each move what that move has done.
func TestChallengeAnnouncesTheResultOfAMove(t *testing.T) {
	task, _ := listed()[0].Challenge("lesson")
	for _, c := range []struct {
		name, query, says string
		saysGoal          bool
	}{
		{name: "the start", says: "Click the events", saysGoal: true},
		{name: "a refusal", query: "?e=a1", says: "keeps the bucket"},
		{name: "the same event, later", query: "?e=e1.e1.e1.a1", says: "deletes the bucket"},
		{name: "a routine step", query: "?e=e1", says: "om1 evicts entry 1"},
		{name: "the last move", query: "?e=e1.e1.e1.a1.a2.a2.a2.a2", says: "keeps the bucket. Solved"},
	} {
		said := attributeOf(read(t, "/s/hdds-17458/challenge/lesson"+c.query), "view", "data-say")
		if !strings.Contains(said, c.says) {
			t.Errorf("%s is announced as %q, want %q in it", c.name, said, c.says)
		}
		if got := strings.Contains(said, task.Goal); got != c.saysGoal {
			t.Errorf("%s is announced as %q; has the goal: %v, want %v", c.name, said, got, c.saysGoal)
		}
	}
}

// The walkthrough of HDDS-17579 teaches to read as soon as the new leader is ready. In its task a lock blocks that
// read, so the task must say so before the first move.
func TestTaskNamesTheLockThatBlocksARead(t *testing.T) {
	const task = "/s/hdds-17579/challenge/lesson"
	if said := attributeOf(read(t, task+"?e=el2.r2-1.c2.h2.cf2.rd2-d"), "view", "data-say"); !strings.Contains(said, "lock") {
		t.Errorf("the early read is announced as %q, want it to be blocked by the lock", said)
	}
	premise := find(read(t, task), "section.task").text()
	if !strings.Contains(premise, "lock blocks reads") {
		t.Errorf("the task says %q, want it to say that the lock blocks reads", premise)
	}
}
