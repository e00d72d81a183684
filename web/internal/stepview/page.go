package stepview

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
)

// steppingSheets are the style sheets of all pages that a step leads to: of a step, of a
// chapter and of a challenge. Only their content is replaced when a reader goes on.
var steppingSheets = []string{"chapter.css", "diagram.css", "ask.css", "challenge.css", "step.css", "ending.css", "controls.css", "menus.css", "tabs.css", "timeline.css", "present.css", "room.css", "draft.css"}

// Page is the page of a state. The builder of its kind fills it, and the templates only show it.
type Page struct {
	page.Frame
	*Run           // the first of Runs; links and forms lead on from its address
	Runs    []*Run // one, or two side by side
	Heading string // the name of the report or the file
	Report  page.Report
	Share   page.Share
	Form    page.AddressForm
	Notices []page.Notice
	// passing are about this request only. They stand below the stage, which stays where it is when they go.
	passing []page.Notice

	Header       templ.Component // the bar, its menus, and the headline
	Headline     string          // what has just happened
	SkipReason   string          // why that could not happen; empty: it did
	Verdict      Verdict
	Tone         fix.Tone // of the whole page
	Buttons      []button // beside the headline
	Endings      *Endings // beside the headline; nil: it has buttons there
	Timeline     Timeline
	Announcement string // the step, for a screen reader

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
	Why      *Answer // nil: it is no model
	Query    *Query  // what a reader can ask of the state; nil: nothing

	Searches   bool                 // a script asks how soon a rule can break
	Known      DistanceReport       // what a search knows from here; completed by that script
	owed       []*analysis.Forecast // whose searches would add to the page
	StepURL    string               // of the step, if the page has another URL
	Unsearched bool                 // nothing is known of it, and no script will ask
}

// button is a control that leads to another address. The zero value leads nowhere.
type button struct {
	id, label  string
	link       page.Link
	attributes templ.Attributes
}

func (b button) allAttributes() templ.Attributes {
	all := templ.Attributes{}
	if maps.Copy(all, b.attributes); b.id != "" {
		all["id"] = b.id
	}
	return all
}

// addButton adds a control beside the headline, unless its label is empty.
func (p *Page) addButton(id, label string, link page.Link) {
	if label != "" {
		p.Buttons = append(p.Buttons, button{id: id, label: label, link: link})
	}
}

// Page builds the page of the run's address. This is the one place that asks which kind it is.
func (u *Run) Page(link string, short page.ShortForm) *Page {
	p := &Page{Run: u, Runs: []*Run{u}, Frame: u.places.Frame(u.title(), u.sheets()...), Share: u.Share(link, short), Notices: u.notices(), Form: u.form()}
	switch posed, plays := u.a.Plays(); {
	case plays:
		p.buildChallenge(posed)
	case showsPair(u.a):
		p.buildPair()
	case u.a.Scenario.FromFile():
		p.buildFile()
		p.addNotesTab()
	default:
		p.buildModel()
		p.addNotesTab()
	}
	p.OpenTab = p.addressedTab()
	return p
}

func showsPair(a address.Address) bool { return a.Compares() && a.Look.Run != "a" && a.Look.Run != "b" }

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
func (p *Page) announceStep(v Verdict) string {
	at := fmt.Sprintf("Step %d of %d.", p.Timeline.step, max(p.Timeline.step, p.Timeline.own))
	if p.a.Step == 0 {
		return page.Announcement(at, v.Key, v.More)
	}
	all := []string{at, p.Headline + ".", p.changed(), v.Key, v.Hint, v.More}
	if said := page.Announcement(all...); v.More == "" || strings.HasSuffix(said, v.More) {
		return said
	}
	return page.Announcement(slices.Delete(all, 2, 3)...)
}

// scriptAttributes tell the script what to ask the server, and where the run has its address.
func (p *Page) scriptAttributes() templ.Attributes {
	a := templ.Attributes{}
	switch {
	case !p.Searches:
		a["data-asks"] = true // not how soon a rule can break
	case p.Query != nil && p.Query.Again != "":
		a["data-again"], a["data-asks-at"] = "300", p.Query.Again
	}
	if len(p.owed) > 0 {
		a["data-pending"] = true
	}
	if tail := p.Timeline.last - p.Timeline.own; tail > 0 {
		a["data-tail"] = fmt.Sprint(tail)
	}
	if p.StepURL != "" {
		a["data-run"] = p.StepURL
	}
	return a
}

// lengthClass returns the class that fits so many characters into a box of a fixed height.
func lengthClass(characters int) string {
	return []string{"", "long", "longer", "longest"}[min(3, max(0, characters-31)/30)]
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
