package stepview

import (
	"fmt"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
	"interleave/web/internal/setupwords"
)

// Endings are the two ways in which a run ends. They are also the switch for all components.
type Endings struct {
	both   []ending
	beside []button // to both runs side by side or back, and to the shipped code if that has no ending
}

// ending is how the run ends with some versions.
type ending struct {
	analysis.Ending
	id, title string
	isShown   bool
	link      page.Link
	more      button // the known limit, a run that fits, or the way to the harm
}

// versionTitle names the versions of a setup in the room that an ending has.
func versionTitle(setup engine.Setup) string {
	const longest = 60
	if words := setupwords.Versions(setup); len(words) <= longest {
		return sentences.Capitalize(words)
	}
	return "With mixed versions"
}

// newEnding returns the ending of an account, with the link that goes with its words.
func (p *narrator) newEnding(id, title string, of *analysis.Account) ending {
	e := ending{Ending: of.Ending(), id: id, title: title}
	switch {
	case e.Limit != "":
		e.more = button{label: "known limit", link: page.Link{Href: p.run.places.About(p.run.a.Scenario) + "#limits"}}
	case e.Fitting != "":
		e.more = p.run.presetButton("a run that fits", e.Fitting)
	case e.Outlook != nil:
		e.more = showButton(p.run, of, id+"-show")
	}
	return e
}

// modelEndings returns the endings of a run that is shown alone. Other versions than the shipped
// and the patched ones take the first place, so that the patch is always beside them.
func (p *narrator) modelEndings() *Endings {
	base, e := p.run.account.WithoutTail(), &Endings{}
	shipped, _ := compare.WithRole(p.run.setup, engine.SetupShipped)
	patched, hasPatch := compare.WithRole(p.run.setup, engine.SetupPatched)
	own := p.newEnding("ending-first", versionTitle(p.run.setup), p.run.account)
	own.isShown, own.link = true, p.position.link(p.position.step)
	first := p.run.setup
	switch {
	case !hasPatch || patched == shipped:
		e.both = []ending{own}
	case p.run.setup == patched:
		own.id, first = "ending-second", shipped
		e.both = []ending{p.otherEnding("ending-first", base, engine.SetupShipped), own}
	default:
		e.both = []ending{own, p.otherEnding("ending-second", base, engine.SetupPatched)}
	}
	if len(e.both) == 2 {
		e.beside = []button{{id: "side-by-side", label: "side by side", link: p.sideBySide(base, first, patched)}}
	}
	if first != shipped {
		e.beside = append(e.beside, button{id: "as-shipped", label: "as shipped", link: p.otherEnding("", base, engine.SetupShipped).link})
	}
	return e
}

// otherEnding returns the ending with the versions of a role. Its link keeps the step, as far
// as the tail with those versions reaches.
func (p *narrator) otherEnding(id string, base address.Address, role engine.SetupRole) (e ending) {
	setup, _ := compare.WithRole(p.run.setup, role)
	to := base.Under(setup)
	e = ending{id: id, title: versionTitle(setup), Ending: analysis.Ending{Text: strings.TrimSuffix(sentences.Fails, ".")}}
	p.run.try(func() {
		other := p.run.account.Under(setup)
		e, to = p.newEnding(id, e.title, other), other.Forecast.StepInto(to, p.run.a.Step)
	})
	e.link = p.run.link(to, fmt.Sprintf("as.%s.%d", role, p.run.a.Step))
	return e
}

// sideBySide leads to the step shown in two setups.
func (p *narrator) sideBySide(base address.Address, first, second engine.Setup) page.Link {
	if p.run.a.Compares() {
		return p.run.look("")
	}
	both := base.Under(first).Beside(second)
	if entered := p.run.a.Step - len(base.Schedule); entered > 0 {
		both = both.InTail(entered)
	}
	return p.run.link(both, "pair")
}

// pairEndings returns the ending of each of two runs. Pressing one shows that run alone.
func (p *narrator) pairEndings() *Endings {
	e := &Endings{}
	for i, r := range p.runs {
		side := p.newEnding([]string{"ending-first", "ending-second"}[i], sentences.Capitalize(r.caption), r.account)
		side.isShown, side.link = true, r.link(r.a.Alone(r.second), "alone."+[]string{"a", "b"}[i])
		e.both = append(e.both, side)
	}
	e.beside = []button{{id: "side-by-side", label: "one at a time", link: e.both[0].link}}
	return e
}

func (e ending) attributes() templ.Attributes {
	a := templ.Attributes{"id": e.id, "data-outcome": string(e.Outcome)}
	if e.Outlook != nil {
		a["data-outlook"] = string(e.Outlook.Harm)
	}
	if e.isShown {
		a["aria-current"] = "true"
	}
	return a
}

// lengthClass returns the class that fits the ending into its box. A long title takes a second line.
func (e ending) lengthClass() string {
	const line = 30 // characters
	characters := len(e.Text) + len(e.more.label)
	if e.Rejected != "" || len(e.title) > line {
		characters += line
	}
	return lengthClass(characters)
}

// waitClass returns the class of words that only stand in for the answer of a search.
func (e ending) waitClass() string {
	if e.IsPending {
		return "pending"
	}
	return ""
}
