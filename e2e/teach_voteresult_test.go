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

// isResultCut is a script that reports whether the headline's box is too small for its text.
const isResultCut = `(box => box.scrollHeight > box.clientHeight)(document.querySelector(".verdict > div"))`

// A revealed vote has its result on every screen, whatever the class has chosen. At step 14, a2 is the answer.
// The vote at step 13 has none. The second student has the phone.
func TestRevealedVoteStatesItsResult(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, at(common(t), "k=14&p=report"))
	c := &class{t: t, presenter: teacher, laptop: joinClass(t, classroom), phone: joinClass(t, classroom)}
	c.phone.size(390, 844)
	students := []*tab{c.laptop, c.phone, joinClass(t, classroom)}
	const answer = "The answer is “om2 applies entry 4"
	const caption = "om2 mistakes its delete marker"
	for _, round := range []struct {
		name      string
		step      string
		votes     []string
		says      []string
		teacher   string // what only the teacher reads
		phone     string // what only the phone says
		standsOut string
		counted   string
	}{
		{
			name:      "the_phone_is_wrong",
			step:      "14",
			votes:     []string{"a2", "s1", "a2"},
			says:      []string{answer, caption},
			teacher:   "2 of 3 got it right",
			phone:     "Your choice: om1 starts to flush",
			standsOut: "a2",
			counted:   "s1 a2",
		},
		{
			name:      "only_the_phone_is_right",
			step:      "14",
			votes:     []string{"s1", "a2", "s1"},
			says:      []string{answer, caption, "1 of 3 got it right"},
			phone:     "Right.",
			standsOut: "a2",
			counted:   "s1 a2",
		},
		{
			name:      "nobody_answers",
			step:      "14",
			says:      []string{answer, caption, "Nobody voted"},
			standsOut: "a2",
		},
		{
			name: "nobody_votes",
			step: "13",
			says: []string{"Nobody voted"},
		},
		{
			name:      "one_event_wins",
			step:      "13",
			votes:     []string{"a2", "s1", "a2"},
			says:      []string{"“om2 applies entry 3", "won with 2 of 3 votes"},
			teacher:   "om2 purges the bucket’s last snapshot",
			phone:     "Your choice: om1 starts to flush",
			standsOut: "a2",
			counted:   "s1 a2",
		},
		{
			name:      "one_vote",
			step:      "13",
			votes:     []string{"s1"},
			says:      []string{"“om1 ", "won with the only vote"},
			teacher:   "Click an event",
			standsOut: "s1",
			counted:   "s1",
		},
		{
			name:      "two_are_tied",
			step:      "13",
			votes:     []string{"s1", "s2"},
			says:      []string{"“om1 ", "and “om2 ", "tied with 1 of 2 votes each"},
			phone:     "Your choice: om2 starts to flush",
			standsOut: "s1 s2",
			counted:   "s1 s2",
		},
		{
			name:      "three_are_tied",
			step:      "13",
			votes:     []string{"s1", "s2", "a2"},
			says:      []string{"3 events tied with 1 of 3 votes each"},
			standsOut: "s1 a2 s2",
			counted:   "s1 a2 s2",
		},
	} {
		c.part(round.name, func(t *testing.T) {
			if teacher.attr("#view", "data-step") != round.step {
				teacher.click("#go-back")
			}
			c.all(round.step)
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
				want(t, "the events that stand out", markedEvents(tb, ".won"), round.standsOut)
				want(t, "the events with a count", markedEvents(tb, ":has(.votes)"), round.counted)
				want(t, "whether the result is cut", eval[bool](tb, isResultCut), false)
			}
			awaitText(teacher, "#vote-result", round.teacher)
			awaitText(c.phone, "#vote-result", round.phone)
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
	c.all("14")
	for _, tb := range []*tab{teacher, c.laptop} {
		want(t, "whether the next step shows a result", tb.exists("#vote-result, .votes, .won"), false)
	}
}

// The answer to a chapter's question tells the students what most of the class chose, and shows the teacher all counts.
func TestAnsweredQuestionStatesItsResult(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, common(t)+"/s/hdds-17458/walk/simple-fix")
	voter := joinClass(t, classroom)
	silent := joinClass(t, classroom)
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
