package stepview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
)

// steppingSheets are the style sheets of all pages that a step leads to: of a step, of a
// chapter and of a challenge. Only their content is replaced when a reader goes on.
var steppingSheets = []string{"chapter.css", "diagram.css", "ask.css", "challenge.css", "step.css", "controls.css", "menus.css", "tabs.css", "timeline.css", "present.css", "room.css"}

// Page is the page of a state. The builder of its kind fills it, and the templates only show it.
type Page struct {
	page.Frame
	*Run           // the first of Runs; links and forms lead on from its address
	Runs    []*Run // one, or two side by side
	Heading string // the name of the report or the file
	Report  page.Report
	Share   page.Share
	Notices []page.Notice

	Header       templ.Component // the bar, its menus, and the headline
	Headline     string          // what has just happened
	SkipReason   string          // why that could not happen; empty: it did
	Verdict      Verdict
	Tone         fix.Tone // of the whole page
	Buttons      []button // beside the headline
	Announcement string   // the step, for a screen reader

	Body     templ.Component // the stage, its legend and the tabs
	Tabs     []tab
	OpenTab  string
	Settings []engine.Switch // that the menu offers
	Presets  bool            // the bar names the run, and offers the others of the report
	Presents bool            // the menu offers to present it
	CanPlay  bool
	Menus    templ.Component // those that are the same at every step

	Next     []Event // that can happen
	cannot   []engine.Choice
	Boards   []Board // those of several components first
	Versions []Version
	Query    *Query // what a reader can ask of the state; nil: nothing

	Searches   bool           // a script asks how soon a rule can break
	Known      DistanceReport // what a search knows from here; completed by that script
	Unsearched bool           // nothing is known of it, and no script will ask
}

// button is a control beside the headline.
type button struct {
	id, label string
	link      page.Link
}

// addButton adds a control beside the headline, unless its label is empty.
func (p *Page) addButton(id, label string, link page.Link) {
	if label != "" {
		p.Buttons = append(p.Buttons, button{id, label, link})
	}
}

// Page builds the page of the run's address. This is the one place that asks which kind it is.
func (u *Run) Page(link string, short page.ShortForm) *Page {
	p := &Page{Run: u, Runs: []*Run{u}, Frame: u.places.Frame(u.title(), u.sheets()...), Share: u.Share(link, short), Notices: u.notices()}
	switch posed, plays := u.a.Plays(); {
	case plays:
		p.buildChallenge(posed)
	case u.a.Compares() && u.a.Look.Run != "a" && u.a.Look.Run != "b":
		p.buildPair()
	case u.a.Scenario.FromFile():
		p.buildFile()
	default:
		p.buildModel()
	}
	p.OpenTab = p.addressedTab()
	return p
}

func (u *Run) title() string {
	if u.a.Step == 0 {
		return fmt.Sprintf("%s, start · Interleave", u.a.Scenario.Issue)
	}
	return fmt.Sprintf("%s, step %d of %d · Interleave", u.a.Scenario.Issue, u.a.Step, u.trace.Len())
}

// form is the address in its parts.
func (u *Run) form() page.AddressForm {
	return page.AddressForm{Action: u.places.Path(u.a.Page() + "/go"), Query: u.a.At(u.a.Step).Query()}
}

// missedSentence says which events of the run did not happen, or is empty.
func (u *Run) missedSentence() string {
	const most = 10
	if len(u.outline().missed) == 0 {
		return ""
	}
	steps := missed(u.trace)
	return sentences.MissedSteps(sentences.Capitalize(cmp.Or(u.caption, "here")), len(steps), cut(steps, most))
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

// announceStep returns the step in words, for a screen reader: the event, what it changed, the
// verdict. If that is too long, the changes are left out.
func (u *Run) announceStep(v Verdict) string {
	at := fmt.Sprintf("Step %d of %d.", u.a.Step, u.trace.Len())
	if u.a.Step == 0 {
		return page.Announcement(at, v.Key, v.More)
	}
	all := []string{at, u.Sentence() + ".", u.changed(), v.Key, v.Hint, v.More}
	if said := page.Announcement(all...); v.More == "" || strings.HasSuffix(said, v.More) {
		return said
	}
	return page.Announcement(slices.Delete(all, 2, 3)...)
}

// askAttributes tell the script not to ask how soon a rule can break, or to ask again soon for the
// answer of a search.
func (p *Page) askAttributes() templ.Attributes {
	switch {
	case !p.Searches:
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
