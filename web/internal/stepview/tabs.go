package stepview

import (
	"cmp"

	"github.com/a-h/templ"
)

// queryDetailsID is the ID of "Can this happen?" in the tab "Values".
const queryDetailsID = "asks"

// Tabs holds the tabs of the panel beside the stage.
type Tabs struct {
	all  []tab
	open string // the ID of the open tab, or queryDetailsID
}

// tab is one of them. Its content is built only when it is sent.
type tab struct {
	id, label string
	content   func() templ.Component
}

func (t *Tabs) add(tabs ...tab) { t.all = append(t.all, tabs...) }

// isOpen reports whether a tab is open when the page loads.
func (t *Tabs) isOpen(id string) bool {
	return id == t.open || id == "still" && t.open == queryDetailsID
}

func (p *Page) whyTab() tab {
	return tab{"why", "Why?", func() templ.Component { return whyTab(p.Why, newRuleLists(p.Runs)) }}
}

func (p *Page) logTab() tab {
	return tab{"log", "Log", func() templ.Component { return logTab(newServerLogs(p.Runs)) }}
}

func (p *Page) valuesTab() tab {
	return tab{"still", "Values", func() templ.Component { return valuesTab(NewValues(p.Runs...), p.Query) }}
}

// rulesTab returns the tab "Properties". It is for pages without the tab "Why?", which lists them too.
func (p *Page) rulesTab() tab {
	return tab{"rules", "Properties", func() templ.Component { return rulesTab(newRuleLists(p.Runs)) }}
}

// stepsTab returns the tab "Steps", which shows the whole run. When the tab is rendered, it calls
// the given function to add the parts that depend on the kind of page.
func (p *Page) stepsTab(complete func(*Steps)) tab {
	return tab{"steps", "Steps", func() templ.Component {
		s := newSteps(p.Runs, p.position)
		complete(&s)
		return stepsTab(s)
	}}
}

// initialTab returns the ID of the tab, or of the question form, that is open when the page loads.
// A diagram, a question or a filter in the address decides, in this order. Otherwise it is
// p.Tabs.open, or else the first tab.
func (p *Page) initialTab() string {
	switch look := p.Run.addr.Look; {
	case look.Diagram:
		return "steps"
	case p.Query != nil && p.Query.Text != "":
		return queryDetailsID
	case look.Key != "" || look.Run == "diff":
		return "still"
	}
	return cmp.Or(p.Tabs.open, p.Tabs.all[0].id)
}
