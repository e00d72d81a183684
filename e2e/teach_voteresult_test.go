//go:build browser

package e2e_test

import (
	"fmt"
	"strings"
	"testing"
)

// controlBoxes is a script that lists where the controls of a step page are.
const controlBoxes = `JSON.stringify([...document.querySelectorAll(".event-slot, .time .btn, #room .btn")]
	.map((control) => control.getBoundingClientRect()))`

// markedEvents returns the codes of the events whose buttons match a selector.
func markedEvents(tb *tab, selector string) string {
	const script = `[...document.querySelectorAll(".event-slot > .event%s")].map((button) => button.dataset.event).join(" ")`
	return eval[string](tb, fmt.Sprintf(script, selector))
}

// A revealed vote names its winner on every screen, whatever the class has chosen. The run continues with a2.
func TestRevealedVoteStatesItsResult(t *testing.T) {
	t.Parallel()
	teacher, room := startClass(t, at(common(t), "k=14&p=report"))
	c := &class{t: t, presenter: teacher, follower: joinClass(t, room), phone: joinClass(t, room)}
	c.phone.size(390, 844)
	students := []*tab{c.follower, c.phone, joinClass(t, room)}
	for _, round := range []struct {
		name    string
		votes   []string
		says    []string
		winners string
		counted string
	}{
		{
			name:    "the_run_takes_the_winner",
			votes:   []string{"a2", "s1", "a2"},
			says:    []string{"“om2 applies entry 4", "won with 2 of 3 votes", "continues with that event"},
			winners: "a2",
			counted: "s1 a2",
		},
		{
			name: "nobody_votes",
			says: []string{"Nobody voted", "continues with “om2 applies entry 4"},
		},
		{
			name:    "one_vote_against_the_run",
			votes:   []string{"s1"},
			says:    []string{"“om1 ", "won with the only vote", "continues with “om2 applies entry 4", "no votes"},
			winners: "s1",
			counted: "s1",
		},
		{
			name:    "two_are_tied",
			votes:   []string{"s1", "s2"},
			says:    []string{"“om1 ", "and “om2 ", "tied with 1 of 2 votes each", "no votes"},
			winners: "s1 s2",
			counted: "s1 s2",
		},
		{
			name:    "three_are_tied",
			votes:   []string{"s1", "s2", "a2"},
			says:    []string{"3 events tied with 1 of 3 votes each", "continues with “om2 applies entry 4", "1 vote."},
			winners: "s1 a2 s2",
			counted: "s1 a2 s2",
		},
	} {
		c.part(round.name, func(t *testing.T) {
			c.openVote()
			students[2].wait("#leave[hidden]")
			want(t, "whether an open vote shows a result", c.phone.exists("#vote-result, .votes"), false)
			for i, event := range round.votes {
				students[i].click("#on-" + event)
			}
			awaitText(teacher, "#present-now", fmt.Sprintf("%d of 3 have voted", len(round.votes)))
			teacher.click("#vote")
			for _, tb := range []*tab{teacher, c.phone} {
				tb.wait("#vote-result")
				for _, words := range round.says {
					awaitText(tb, "#vote-result", words)
				}
				want(t, "the winners", markedEvents(tb, ".won"), round.winners)
				want(t, "the events with a count", markedEvents(tb, ":has(.votes)"), round.counted)
				const isCut = `(box => box.scrollHeight > box.clientHeight)(document.querySelector(".verdict > div"))`
				want(t, "whether the result is cut", eval[bool](tb, isCut), false)
			}
		})
	}

	for _, tb := range []*tab{teacher, c.phone} {
		tb.reload()
		tb.wait("#vote-result")
		axe(t, tb)
		with := eval[string](tb, controlBoxes)
		eval[bool](tb, `(document.querySelectorAll("#vote-result, .votes").forEach((part) => part.remove()), true)`)
		want(t, "the controls without the result", eval[string](tb, controlBoxes), with)
	}
	teacher.click("#go-forward")
	c.all("15")
	for _, tb := range []*tab{teacher, c.follower} {
		want(t, "whether the next step shows a result", tb.exists("#vote-result, .votes, .won"), false)
	}
}

// The answer to a chapter's question tells the students what most of the class chose, and shows the teacher all counts.
func TestAnsweredQuestionStatesItsResult(t *testing.T) {
	t.Parallel()
	teacher, room := startClass(t, common(t)+"/s/hdds-17458/walk/simple-fix")
	voter := joinClass(t, room)
	silent := joinClass(t, room)
	choice := voter.text("#ask li:nth-child(1) .choice > span")
	voter.click("#ask li:nth-child(1) .choice")
	awaitText(teacher, "#present-now", "1 of 2 have voted")
	teacher.click("#ask li:nth-child(3) .choice")
	for _, tb := range []*tab{voter, silent} {
		tb.wait("#vote-result")
		says(t, tb, "#vote-result", strings.TrimSuffix(choice, "."))
		says(t, tb, "#vote-result", "the only vote")
	}
	says(t, teacher, "#tally li", strings.TrimSuffix(choice, "."), "1 of 1")
	want(t, "whether a sentence repeats the teacher's tally", teacher.exists("#vote-result"), false)
	announced := eval[string](teacher, `document.getElementById("say").textContent`)
	want(t, "how often the teacher's screen reader hears the winner", strings.Count(announced, "won with the only vote"), 1)
	const colours = `[...document.querySelectorAll("#tally .votes")].map((count) => getComputedStyle(count).color)`
	got := eval[[]string](teacher, colours)
	want(t, "whether no votes look like the most votes", got[1] == got[0], false)
}

// The sign "?" stands for an unknown result, so a line that asks the reader to act does not begin with it.
func TestPromptHasNoSign(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOff)
	for path, hasSign := range map[string]bool{
		"/s/hdds-17458/vote?k=14&p=report":    false,
		"/s/hdds-17458/challenge/two-answers": false,
		"/s/hdds-17458?k=15&p=report":         true,
	} {
		tb.open(common(t) + path)
		want(t, "whether the headline of "+path+" has a sign", tb.exists(".verdict .sign"), hasSign)
	}
}
