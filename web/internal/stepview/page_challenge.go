package stepview

import (
	"fmt"
	"slices"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/challenge"
	"interleave/engine/fix"
	"interleave/engine/scene"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

// Challenge holds the task of a challenge page and the player's progress.
type Challenge struct {
	engine.Posed
	challenge.Score
	taken  address.Play // the hints and wrong answers
	events int          // the length of the player's run, without the start of a task

	happened  string // the step shown, in words
	patchActs string // in the task with the patch: what it has done so far

	issue, resultKey string // the browser stores the result under resultKey
	title            string // "Challenge 1 of 4"
	urls             challengeURLs
}

// challengeURLs holds the links of a challenge page. Empty ones are not shown.
type challengeURLs struct {
	all, next, again string
	stepPage         string
	solution         string // a state to which a best answer leads
	wayBack          string // the last step before a dead end
	start            string // of a task, if the step shown lies before it
	hint, nobody     string
	outlook          string // the step page with its outlook, offered after the last hint

	// A lesson ends with two challenges: to cause the bug, and to try that with the patch.
	patchedRun, patchChallenge, nextLesson string
}

func newChallenge(r *Run, posed engine.Posed) *Challenge {
	s, taken, href := r.addr.Scenario, r.addr.Play, r.places.Href
	c := &Challenge{Posed: posed, Score: challenge.Judge(posed, r.setup, r.trace, challenge.Taken{Hints: taken.Hints, None: taken.None}),
		taken: taken, events: r.trace.Len() - len(posed.Events), issue: s.Issue, resultKey: s.ID + "/" + posed.Name}
	c.urls = challengeURLs{all: r.places.Challenges(s), again: challengeStartURL(r.places, s, posed.Challenge), stepPage: href(r.addr.State())}
	listed := listedChallenges(s)
	number := slices.Index(listed, posed.Challenge) + 1 // 0 for a task, which the first one follows
	if number < len(listed) && !(c.IsTask() && c.Solution != "") {
		c.urls.next = challengeStartURL(r.places, s, listed[number])
	}
	if c.title = fmt.Sprintf("Challenge %d of %d", number, len(listed)); c.IsTask() {
		c.fillTaskTexts(r)
	}
	if c.Solved {
		c.urls.solution = c.solutionURL(r)
		c.addFollowUpLinks(r)
		return c
	}
	if since, ok := challenge.DeadEnd(posed, r.trace, r.addr.Step); ok {
		c.urls.wayBack = href(r.addr.At(max(0, since-1)))
	}
	if taken.Hints < challenge.Hints {
		c.urls.hint = href(r.addr.Having(taken.Hints+1, taken.None))
	} else if !c.Mends() {
		c.urls.outlook = c.urls.stepPage
	}
	if c.offersNobody() {
		c.urls.nobody = href(r.addr.Having(taken.Hints, true))
	}
	return c
}

// offersNobody reports whether the player may answer "Nobody can". The task with the patch first
// wants a run in which the patch acts, or all hints taken.
func (c *Challenge) offersNobody() bool {
	switch {
	case c.Mends(), c.taken.None:
		return false
	case !c.IsTask():
		return true
	case c.Solution != "":
		return false
	}
	return c.patchActs != "" || c.taken.Hints == challenge.Hints
}

// listedChallenges returns the challenges of a scenario without the tasks of its lesson.
func listedChallenges(s *engine.Scenario) []engine.Challenge {
	return slices.DeleteFunc(slices.Clone(s.Challenges), engine.Challenge.IsTask)
}

// addFollowUpLinks sets in c.urls where a player goes after solving c. After the challenge to cause
// the bug, that is the one with the patch, if there is one. After the last of these it is the next
// lesson. Other challenges get no links.
func (c *Challenge) addFollowUpLinks(r *Run) {
	s := r.addr.Scenario
	bug, _ := places.BugChallenge(s)
	patch, hasPatch := places.PatchChallenge(s)
	switch {
	case c.Name == bug.Name && hasPatch:
		c.urls.patchChallenge = challengeStartURL(r.places, s, patch.Challenge)
		c.urls.patchedRun = r.places.Href(address.Of(s, patch.Setup, r.addr.Schedule))
	case c.Name == bug.Name, c.Name == patch.Name:
		c.urls.nextLesson = places.NextLesson(r.places, s)
	}
}

// buildChallenge fills the page of a challenge, without anything that reveals the answer. The
// player chooses either events or versions.
func (p *Page) buildChallenge() {
	r, posed := p.Run, p.Run.challenge
	c := newChallenge(r, posed)
	p.Challenge, p.position = c, newPosition(r)
	p.Title, p.Heading = fmt.Sprintf("%s, %s · Interleave", r.addr.Scenario.Issue, sentences.Uncapitalize(c.title)), r.addr.Scenario.Title
	v := newVerdict(fix.Question, c.Goal)
	if v.More = c.progressMessage(); c.Solved {
		v = newVerdict(fix.Good, c.solvedMessage())
		v.More = c.bestScoreMessage()
	}
	p.Headline.Verdict, p.Announcement = v, page.Announcement(v.Key, joinNonEmpty(" ", c.happened, c.patchActs, v.More))

	drawn, o := stageCopyAndOptions(r)
	if !c.Mends() {
		o.Head, p.Next = nil, newEvents(r, offeredChoices(r, posed), fillUndoWarning)
		addEventButtons(r, p.Next, &drawn, &o)
	}
	p.Tabs.add(p.rulesTab(), p.valuesTab(), p.stepsTab("Steps"), p.logTab())
	if c.IsTask() {
		menu := o.Head
		o.Head = func(n scene.Node) templ.Component { return templ.Join(patchedTag(isPatched(r, n.Key)), menu(n)) }
	} else {
		p.Tabs.open = "log"
	}
	p.Stage = singleStage(drawn.Render(o), p.legend(drawn.UsedSigns(o)))
}

// fillUndoWarning sets e.Leaves to how many steps choosing e would undo, such as "takes 2
// steps back". It keeps e's effects secret, but tries e, so that a failure of the model shows.
func fillUndoWarning(r *Run, e *Event, _ address.Address) {
	if ahead := r.trace.Len() - r.addr.Step; ahead > 0 && !e.Ahead {
		e.Leaves = "takes " + sentences.Count(ahead, "step", "steps") + " back"
	}
	r.machine.View(r.analysis.Peek(r.addr.Step, e.Event.Event).State, nil) // only to reveal a failure of the model
}

// isSpoiler reports whether a cell would give away the result of an event in a challenge.
func (r *Run) isSpoiler(c engine.Cell) bool { return !r.offers(withFuture) && c.Ahead }

// progressMessage returns the status line of an unsolved challenge, such as "3 events so far, 1 hint."
func (c *Challenge) progressMessage() string {
	hints := ""
	if n := c.taken.Hints; n > 0 {
		hints = ", " + sentences.Count(n, "hint", "hints")
	}
	events := sentences.Count(c.events, "event", "events")
	switch {
	case c.Mends() && c.Used == 0:
		return fmt.Sprintf("At the start%s: %s.", hints, c.Why)
	case c.Mends():
		return fmt.Sprintf("%s changed%s: %s.", sentences.Count(c.Used, "component is", "components are"), hints, c.Why)
	case c.urls.start != "":
		return "This step comes before the task."
	case c.IsTask() && c.events == 0:
		return "Click the events on the nodes. Back undoes a step."
	case c.urls.wayBack != "":
		return "The goal is out of reach: no interleaving leads to it from here."
	case c.taken.None && !c.Solved:
		return fmt.Sprintf("A counterexample exists. %s so far%s.", events, hints)
	}
	return fmt.Sprintf("%s so far%s.", events, hints)
}

// solutionURL returns the URL of the final state of a best solution, or "" if there is none.
func (c *Challenge) solutionURL(r *Run) string {
	s := r.addr.Scenario
	if c.Mends() {
		setup, err := s.Setup(c.Posed.Challenge.Setup + " " + c.Solution)
		if err != nil {
			return ""
		}
		return r.places.Href(address.Of(s, setup, c.Events))
	}
	events, unknown := s.Schedule(c.Solution)
	if c.Solution == "" || unknown != nil {
		return ""
	}
	return r.places.Href(address.Of(s, c.Setup, slices.Concat(c.Events, events)))
}

// solvedMessage returns the message for a solved challenge, such as "Solved in 7 events and 1 hint."
func (c *Challenge) solvedMessage() string {
	text := "Right: nobody can"
	switch {
	case c.Mends():
		text = fmt.Sprintf("Solved with %s changed", sentences.Count(c.Used, "component", "components"))
	case c.Solution != "":
		text = fmt.Sprintf("Solved in %s", sentences.Count(c.Used, "event", "events"))
	}
	if hints := c.taken.Hints; hints > 0 {
		text += fmt.Sprintf(" and %s", sentences.Count(hints, "hint", "hints"))
	}
	return text + "."
}

// bestScoreMessage returns a message that compares the player's result with the best possible one.
func (c *Challenge) bestScoreMessage() string {
	extra := ""
	if c.Cost > 0 {
		extra = fmt.Sprintf(" With %d for hints and wrong answers this counts as %d.", c.Cost, c.Total())
	}
	switch {
	case c.IsTask() && c.Solution == "":
		return "All interleavings were checked. " + c.Hints[len(c.Hints)-1]
	case c.IsTask() && c.Used == c.Best:
		return "No counterexample is shorter." + extra
	case c.Solution == "":
		return "All interleavings were checked, and none reaches the goal."
	case c.Mends() && c.Used == c.Best:
		return "Fewer are not enough. Every version was tried on every component." + extra
	case c.Mends():
		return fmt.Sprintf("%s enough.", sentences.Count(c.Best, "component is", "components are")) + extra
	case c.Used == c.Best:
		return "No run is shorter. All were checked." + extra
	}
	return fmt.Sprintf("The shortest has %s.", sentences.Count(c.Best, "event", "events")) + extra
}
