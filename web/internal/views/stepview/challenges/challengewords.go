package challenges

import (
	"fmt"
	"strings"

	"interleave/engine/render/commentary"
	"interleave/engine/sentences"
	"interleave/web/internal/urls"
)

const noSolutionMessage = "All interleavings were checked, and none reaches the goal."

// progressMessage returns the status line of an unsolved challenge, such as "3 events so far, 1 hint."
func (c *Challenge) progressMessage() string {
	hints := ""
	if n := c.taken.Hints; n > 0 {
		hints = ", " + sentences.Count(n, "hint", "hints")
	}
	events := sentences.Count(c.events, "event", "events")
	switch {
	case c.Mends() && c.Used == 0:
		return fmt.Sprintf("At the start%s: %s.", hints, c.briefWhy())
	case c.Mends():
		return fmt.Sprintf("%s changed%s: %s.", sentences.Count(c.Used, "component is", "components are"), hints, c.briefWhy())
	case c.urls.start != "":
		return "This step comes before the task."
	case urls.IsTask(c.ParsedChallenge) && c.events == 0:
		return "Click the events on the nodes. Back undoes a step."
	case c.urls.wayBack != "":
		return "The goal is out of reach: no interleaving leads to it from here."
	case urls.IsUnscored(c.ParsedChallenge):
		return ""
	case c.taken.None && !c.Solved:
		return fmt.Sprintf("A counterexample exists. %s so far%s.", events, hints)
	}
	return fmt.Sprintf("%s so far%s.", events, hints)
}

// briefWhy returns why the run still fails, without the title of the violated property. Under a goal of two lines,
// the headline has room for only one more.
func (c *Challenge) briefWhy() string {
	_, reason, _ := strings.Cut(c.Why, "” is violated: ")
	if reason == "" {
		return c.Why
	}
	return sentences.Uncapitalize(reason)
}

// wrongAnswerMessage returns what the page says after a wrong "Nobody can", or else "".
func (c *Challenge) wrongAnswerMessage() string {
	if !c.taken.None || c.Solved {
		return ""
	}
	return "“Nobody can” is wrong."
}

// startMessage says where a task starts. Two tasks of a report may differ in nothing else.
func (t listedTask) startMessage() string {
	if len(t.Events) == 0 {
		return "You start at the beginning."
	}
	return fmt.Sprintf("You start at step %d.", len(t.Events))
}

// solvedMessage returns the message for a solved challenge, such as "Solved in 7 events and 1 hint."
func (c *Challenge) solvedMessage() string {
	text := ""
	beforeHints := " and "
	switch {
	case urls.IsUnscored(c.ParsedChallenge):
		text = "This run reproduces " + c.issue
	case c.Mends():
		text = fmt.Sprintf("Solved with %s changed", sentences.Count(c.Used, "component", "components"))
	case c.Solution != "":
		text = fmt.Sprintf("Solved in %s", sentences.Count(c.Used, "event", "events"))
	default:
		text = "Right: nobody can"
		beforeHints = ". You took "
	}
	if hints := c.taken.Hints; hints > 0 {
		text += beforeHints + sentences.Count(hints, "hint", "hints")
	}
	return text + "."
}

// bestScoreMessage returns a message that compares the player's result with the best possible one.
func (c *Challenge) bestScoreMessage() string {
	extra := ""
	if c.Cost > 0 {
		extra = fmt.Sprintf(" With a penalty of %d, the score is %d.", c.Cost, c.Total())
	}
	switch {
	case urls.IsUnscored(c.ParsedChallenge):
		return ""
	case urls.IsPatchTask(c.ParsedChallenge):
		return "All interleavings were checked. " + c.Hints[len(c.Hints)-1]
	case c.isBugTask() && c.Used == c.Best:
		return "No run is shorter." + extra
	case c.Solution == "":
		return noSolutionMessage
	case c.Mends() && c.Used == c.Best:
		return "Fewer are not enough. Every version was tried on every component." + extra
	case c.Mends():
		return fmt.Sprintf("%s enough.", sentences.Count(c.Best, "component is", "components are")) + extra
	case c.Used == c.Best:
		return "No run is shorter. All were checked." + extra
	}
	return fmt.Sprintf("The shortest has %s.", sentences.Count(c.Best, "event", "events")) + extra
}

// textLengthClass returns the CSS class that fits a text into the box of a headline.
func textLengthClass(text string) string {
	var b commentary.Banner
	b.Text = text
	return b.LengthClass()
}
