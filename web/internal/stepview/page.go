package stepview

import (
	"encoding/base64"
	"fmt"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/export"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

// steppingSheets are the style sheets of all pages that a step leads to: of a step, of a
// chapter and of a challenge. Only their content is replaced when a reader goes on.
var steppingSheets = []string{"chapter.css", "diagram.css", "ask.css", "challenge.css", "step.css", "controls.css", "tabs.css", "timeline.css", "present.css", "room.css"}

// Page is the page of a state. It has what is needed more than once, or comes from elsewhere. Its
// templates get all else from the run.
type Page struct {
	page.Frame
	*Run
	Share      page.Share
	Notices    []page.Notice
	Verdict    Verdict
	MainLabel  string // of the button beside the headline; empty: there is none
	MainLink   page.Link
	Next       []Event // that can happen
	cannot     []engine.Choice
	Boards     []Board // those of several components first
	Versions   []Version
	Challenge  *Challenge     // what there is to find; nil: it is no challenge
	Query      *Query         // what a reader can ask of the state; nil: nothing
	Known      DistanceReport // what a search knows from here; completed by the page's module
	Unsearched bool           // nothing is known of it, and no script will ask
}

// Page decides what the page of the state shows. link is its whole address.
func (u *Run) Page(link string, short page.ShortForm) Page {
	can, cannot := u.choices()
	p := Page{Run: u, Frame: u.places.Frame(u.title(), u.sheets()...), Share: u.Share(link, short), Notices: u.notices(), Next: u.events(can), cannot: cannot, Query: u.query()}
	p.Boards = u.joined().boards()
	if c, ok := u.a.Plays(); ok {
		p.pose(c)
		return p
	}
	p.Versions, p.Verdict = u.versions(), u.Verdict()
	p.MainLabel, p.MainLink = u.mainButton(p.Versions)
	if i := slices.IndexFunc(p.Versions, func(v Version) bool { return !v.Current }); i >= 0 && u.a.Scenario.Origin == engine.OriginGraph && u.a.Step > 0 && p.Verdict.Step < 0 {
		p.Verdict.More = p.Versions[i].Says
	}
	return p
}

func (u *Run) title() string {
	if c, ok := u.a.Plays(); ok {
		return fmt.Sprintf("%s, challenge %d · Interleave", u.a.Scenario.Issue, c.Number)
	}
	if u.a.Step == 0 {
		return fmt.Sprintf("%s, start · Interleave", u.a.Scenario.Issue)
	}
	return fmt.Sprintf("%s, step %d of %d · Interleave", u.a.Scenario.Issue, u.a.Step, u.trace.Len())
}

// Heading is the name of the report, or of the file and its version.
func (u *Run) Heading() string {
	s := u.a.Scenario
	switch v, ok := u.version(); {
	case !s.FromFile():
		return s.Title
	case s.Origin == engine.OriginGraph && u.other == nil && ok && len(s.Switches[0].Choices) > 1:
		return s.Issue + ", " + v.Title
	}
	return s.Issue
}

// report is what the bar shows. Its links keep the step, and the chapter that the reader has left.
func (u *Run) report() page.Report {
	if u.a.Scenario.FromFile() {
		return page.Report{Title: u.Heading()}
	}
	here := map[page.Section]string{page.SectionStep: "#board"}
	if u.places.HasWalk(u.a.Scenario) {
		here[page.SectionWalk] = u.walkthrough()
	}
	return places.Report(u.places, u.setup, page.SectionStep, here)
}

// form is the address in its parts.
func (u *Run) form() page.AddressForm {
	return page.AddressForm{Action: u.places.Path(u.a.Page() + "/go"), Query: u.a.At(u.a.Step).Query()}
}

// Share is how to come back to the state. link is its whole address.
func (u *Run) Share(link string, short page.ShortForm) page.Share {
	s := page.Share{Link: link, Digest: u.after.Digest(), Short: short, OfFile: u.a.Scenario.FromFile(), Save: u.places.Path("/s/" + u.a.Scenario.ID + "/export")}
	if !s.OfFile {
		s.Command = u.command()
	}
	for _, e := range export.Formats() {
		if e.Name != "repro" || !s.OfFile { // a file names no code to test
			s.Formats = append(s.Formats, page.Option{Value: e.Name, Label: e.TitleFor(u.a.Scenario)})
		}
	}
	return s
}

// command prints the state in a terminal.
func (u *Run) command() string {
	words := []string{u.places.Executable, "step", u.a.Scenario.ID}
	events := u.a.Schedule[:u.a.Step]
	preset, _ := u.places.Preset(u.a.Scenario, u.a.Preset)
	switch {
	case u.a.Preset != "" && u.a.Step == u.trace.Len() && u.a.String() == preset.At(u.a.Step).String():
		words, events = append(words, "-p", u.a.Preset), nil
	case u.setup == u.a.Scenario.Default():
	case u.setup.Name() != "":
		words = append(words, "--setup", u.setup.Name())
	default:
		var set []string
		for _, c := range u.setup.Against(u.a.Scenario.Default()) {
			set = append(set, fmt.Sprintf("%s=%s", c.Key, c.Choice))
		}
		words = append(words, "--set", strings.Join(set, ","))
	}
	if len(events) > 0 {
		words = append(words, u.a.Scenario.Codes(events))
	}
	return strings.Join(words, " ")
}

// notices are what the reader must know about the address and its schedule.
func (u *Run) notices() []page.Notice {
	var all []page.Notice
	say := func(format string, args ...any) { all = append(all, page.Notice{Text: fmt.Sprintf(format, args...)}) }
	s := u.a.Scenario
	for _, n := range slices.Concat(s.Warnings, []string{u.a.Lost}, u.a.Notes) {
		if n != "" {
			say("%s", n)
		}
	}
	if len(s.Traces) > 0 {
		all = append(all, u.traceChoice())
	}
	revision, state := u.a.Stale(u.first())
	if revision {
		say("This link is from revision %d of the model. You see the same run in revision %d.", u.a.Revision, s.Revision)
	}
	if state {
		say("This link was made for another state (%s). The same run now leads to this one (%s).", u.a.Digest, u.Digest())
	}
	if u.a.Unknown != nil {
		const most = 20
		say("The run stops after step %d. %s does not know the next event. Left out:", u.trace.Len(), s.Issue)
		for _, name := range cut(u.a.Unknown, most) {
			all[len(all)-1].Items = append(all[len(all)-1].Items, engine.Quote(name))
		}
	}
	if s.Fleeting {
		say("%s", sentences.Fleeting)
	}
	return all
}

// missedSentences say which events of the runs did not happen.
func (u *Run) missedSentences() []string {
	const most = 10
	var all []string
	for _, r := range u.Runs() {
		where := "Here"
		if u.other != nil {
			where = sentences.Capitalize(r.versionWords())
		}
		if len(r.outline().missed) > 0 {
			steps := missed(r.trace)
			all = append(all, sentences.MissedSteps(where, len(steps), cut(steps, most)))
		}
	}
	return all
}

// missed are the steps of a run whose event did not happen.
func missed(t engine.Trace) []string {
	var steps []string
	for n := 1; n <= t.Len(); n++ {
		if !t.Steps[n].Happened() {
			steps = append(steps, fmt.Sprint(n))
		}
	}
	return steps
}

// cut keeps a list short and says how much is left out.
func cut(all []string, most int) []string {
	if len(all) <= most {
		return all
	}
	return append(all[:most:most], fmt.Sprintf("and %d more", len(all)-most))
}

// announcement is the step in words, for a screen reader: the event, what it changed, the verdict.
// If that is too long, the changes are left out.
func (p Page) announcement() string {
	v := p.Verdict
	at := fmt.Sprintf("Step %d of %d.", p.a.Step, p.trace.Len())
	switch {
	case p.Challenge != nil:
		return page.Announcement(v.Key, v.More)
	case p.a.Scenario.Origin == engine.OriginGraph && p.other == nil:
		return page.Announcement(p.stepWords(), p.changed(), v.Key)
	case p.a.Step == 0:
		return page.Announcement(at, v.Key, v.More)
	}
	all := []string{at, p.Sentence() + ".", p.changed(), v.Key, v.Hint, v.More}
	if said := page.Announcement(all...); v.More == "" || strings.HasSuffix(said, v.More) {
		return said
	}
	return page.Announcement(slices.Delete(all, 2, 3)...)
}

// changed says how many values the step changed, and names the first pinned one.
func (u *Run) changed() string {
	if !u.trace.Steps[u.a.Step].Happened() {
		return "It did not happen."
	}
	changes := u.trace.Changes(u.a.Step)
	if len(changes) == 0 {
		return "Nothing that is shown changes."
	}
	text := sentences.Count(len(changes), "value changes", "values change")
	for _, c := range changes {
		if cell, ok := u.cellAfter(c.Key); ok && cell.Pinned {
			text += fmt.Sprintf(", %s is %s", cell.Label, cell.Said())
			break
		}
	}
	return text + "."
}

// change is a changed cell in words.
type change struct {
	Mark          engine.Mark
	Where         string // "om1 · buffer, current"
	Before, After string // Before is empty when it was nothing
}

// changedCells are those that the step has changed. A player is not told what lies ahead.
func (u *Run) changedCells() []change {
	var all []change
	for _, c := range engine.Diff(u.before, u.after) {
		cell, is := u.cellAfter(c.Key)
		old, was := u.cellBefore(c.Key)
		if u.foretells(cell) {
			continue
		}
		if !is {
			cell = old
		}
		component, _, _ := strings.Cut(c.Key, "/")
		one := change{Mark: c.Mark(), Where: u.a.Scenario.TitleOf(component) + " · " + cell.Label, Before: c.Before, After: c.After}
		if is && was {
			one.Before, one.After = old.Said(), cell.Said()
		}
		switch one.Mark {
		case engine.Added:
			one.Before = ""
		case engine.Removed:
			one.Before, one.After = "", old.Said()
		}
		all = append(all, one)
	}
	return all
}

// stepWords are the step as a sentence; empty at the start. The step of a file has a number there.
func (u *Run) stepWords() string {
	s, n := u.a.Scenario, u.a.Step
	switch {
	case n == 0:
		return ""
	case s.Origin.CanBranch() || n >= len(s.Numbers):
		return sentences.Step(n, u.Sentence())
	case s.Origin == engine.OriginLog:
		return sentences.Logged(n, s.Numbers[n], u.Sentence())
	}
	return sentences.Recorded(n, s.Numbers[n], u.Sentence())
}

// askAttributes tell the script not to ask how soon a rule can break, or to ask again soon for the
// answer of a search.
func (p Page) askAttributes() templ.Attributes {
	switch {
	case p.Challenge != nil || p.other != nil:
		return templ.Attributes{"data-asks": true}
	case p.Query != nil && p.Query.Again != "":
		return templ.Attributes{"data-again": "300", "data-asks-at": p.Query.Again}
	}
	return nil
}

// step marks a control that leads to another step of the same run.
func step(n int) templ.Attributes { return templ.Attributes{"data-step": fmt.Sprint(n)} }

// attributes mark the way to the step that the headline names.
func (v Verdict) attributes() templ.Attributes {
	a := step(v.Step)
	if v.Shortcut != "" {
		a["aria-keyshortcuts"] = v.Shortcut
	}
	return a
}

// explains reports whether other pages explain the failure.
func (u *Run) explains() bool {
	return u.other == nil && !u.a.Scenario.FromFile() && u.a.Step > 0 && u.a.Step <= MaxShortenEvents && u.IsBroken()
}

// picture is the state as its specification draws it, as the address of an image: nothing in it can run.
func (u *Run) picture() string {
	return "data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString([]byte(u.after.Picture))
}
