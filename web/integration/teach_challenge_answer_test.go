//go:build long

package integration

import (
	"strconv"
	"strings"
	"testing"
)

func TestAnswerFollowsTheHints(t *testing.T) {
	for _, name := range []string{"two-answers", "two-waits"} {
		for hints, want := range map[string]bool{"2": false, "3": true} {
			page := read(t, "/s/hdds-17458/challenge/"+name+"?e=a1&h="+hints)
			if got := strings.Contains(page, "Show answer"); got != want {
				t.Errorf("%s offers its answer after %s hints: %v, want %v", name, hints, got, want)
			}
		}
	}
}

// TestAnswerPlaysASolution checks that the answer does not depend on what the player has tried.
func TestAnswerPlaysASolution(t *testing.T) {
	for _, target := range []string{
		"/s/hdds-17458/challenge/two-answers?h=3",
		"/s/hdds-17458/challenge/two-answers?e=a2&h=3",
		"/s/hdds-17458/challenge/lesson?e=a2&h=3",
		"/s/hdds-16810/challenge/try-it-yourself?h=3",
		"/s/etcd-13766/challenge/try-it-yourself", // it has no hints
	} {
		page := read(t, target)
		if !strings.HasPrefix(attributeOf(page, "look-ahead", "data-opening"), "A solution") {
			t.Errorf("%s does not announce a solution", target)
			continue
		}
		task, _ := parseLink(t, target).Plays()
		run := parseLink(t, attributeOf(page, "look-ahead", "href"))
		last := len(run.Schedule)
		if to := attributeOf(page, "look-ahead", "data-plays-to"); run.Step != len(task.Events) || to != strconv.Itoa(last) {
			t.Errorf("%s plays %s to step %s; want it to play from step %d to %d", target, run, to, len(task.Events), last)
		}
		run.Play.Name = task.Name
		run.Preset = "" // a challenge refuses a preset
		if !strings.Contains(read(t, run.AtStep(last).String()), "data-result=") {
			t.Errorf("%s plays %s, which does not solve it", target, run)
		}
	}
}

func TestAnswerSaysThatNobodyCan(t *testing.T) {
	for _, name := range []string{"two-waits", "lesson-patched"} {
		page := read(t, "/s/hdds-17458/challenge/"+name+"?h=3")
		opened := attributeOf(page, "look-ahead", "popovertarget")
		if opened == "" || !strings.Contains(find(page, byID(opened)).text(), "nobody can") {
			t.Errorf("%s does not tell its answer", name)
		}
		if strings.Contains(page, "data-result=") {
			t.Errorf("%s counts as solved", name)
		}
	}
}

// TestListedTasksDiffer uses a report whose two tasks have the same goal.
func TestListedTasksDiffer(t *testing.T) {
	list := text(read(t, "/s/hdds-17458/challenge"))
	for _, start := range []string{"You start at the beginning.", "You start at step 7."} {
		if !strings.Contains(list, start) {
			t.Errorf("the list does not say %q", start)
		}
	}
}
