package stepview

import (
	"cmp"

	"github.com/a-h/templ"

	"interleave/engine/sentences"
)

// tab is a panel under the stage.
type tab struct {
	id, label string
	body      templ.Component
}

func (p *Page) logTab() tab    { return tab{"log", "Server log", serverLog(p)} }
func (p *Page) valuesTab() tab { return tab{"still", "All values", allValues(p)} }
func (p *Page) rulesTab() tab  { return tab{"rules", "Rules", allRules(p)} }
func (p *Page) eventsTab() tab { return tab{"effects", "Next events", possible(p)} }

func stepsTab(parts ...templ.Component) tab { return tab{"steps", "Steps", templ.Join(parts...)} }

func (p *Page) addQueryTab() {
	if p.Query != nil {
		p.Tabs = append(p.Tabs, tab{"asks", "Can this happen?", query(p.Query)})
	}
}

// addressedTab returns the ID of the tab that the address is about, or else the page's default.
func (p *Page) addressedTab() string {
	switch {
	case p.a.Look.Diagram:
		return "steps"
	case p.Query != nil && p.Query.Text != "":
		return "asks"
	case p.a.Look.Key != "" || p.a.Look.Run == "diff":
		return "still"
	}
	return cmp.Or(p.OpenTab, p.Tabs[0].id)
}

// rulesHeading says how many rules are broken.
func (u *Run) rulesHeading() string {
	count := sentences.Rules(len(u.analysis.Violations(u.a.Step)), len(u.trace.Steps[u.a.Step].Verdicts))
	if u.caption == "" {
		return count
	}
	return sentences.Capitalize(u.caption) + ": " + sentences.Uncapitalize(count)
}
