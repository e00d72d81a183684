package stepview

import (
	"cmp"

	"github.com/a-h/templ"

	"interleave/web/internal/notesview"
)

// Tabs are the panels under the stage.
type Tabs struct {
	all  []tab
	open string // the ID of one
}

// tab is one of them. Its content is built only when it is sent.
type tab struct {
	id, label string
	content   func() templ.Component
}

func (t *Tabs) add(tabs ...tab) { t.all = append(t.all, tabs...) }

func (p *Page) whyTab() tab {
	return tab{"why", "Why?", func() templ.Component { return whyTab(p.Why) }}
}

func (p *Page) logTab() tab {
	return tab{"log", "Server log", func() templ.Component { return logTab(newServerLogs(p.Runs)) }}
}

func (p *Page) valuesTab() tab {
	return tab{"still", "All values", func() templ.Component { return valuesTab(NewValues(p.Runs...)) }}
}

func (p *Page) rulesTab() tab {
	return tab{"rules", "Rules", func() templ.Component { return rulesTab(newRuleLists(p.Runs)) }}
}

func (p *Page) eventsTab() tab {
	return tab{"effects", "Next events", func() templ.Component { return possible(newEventList(p.Next, p.Runs)) }}
}

// stepsTab returns the tab with the whole run. complete adds what the kind of page has there.
func (p *Page) stepsTab(complete func(*Steps)) tab {
	return tab{"steps", "Steps", func() templ.Component {
		s := newSteps(p.Runs, p.position)
		complete(&s)
		return stepsTab(s)
	}}
}

func (p *Page) addQueryTab() {
	if p.Query != nil {
		p.Tabs.add(tab{"asks", "Can this happen?", func() templ.Component { return query(p.Query) }})
	}
}

// addNotesTab lets a reader write a note on the step.
func (p *Page) addNotesTab() {
	p.Tabs.add(tab{"my-notes", "Notes", func() templ.Component { return notesview.Panel(notedAddress(p.Run)) }})
}

// addressedTab returns the ID of the tab that the address is about, or else the page's default.
func (p *Page) addressedTab() string {
	switch look := p.Run.a.Look; {
	case look.Diagram:
		return "steps"
	case p.Query != nil && p.Query.Text != "":
		return "asks"
	case look.Key != "" || look.Run == "diff":
		return "still"
	}
	return cmp.Or(p.Tabs.open, p.Tabs.all[0].id)
}
