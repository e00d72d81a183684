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

// Endings holds the two endings of a run that the page shows. Their buttons also switch the version
// of all components.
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

// versionTitle returns the versions of a setup as a title that is short enough for an ending.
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
		e.more = button{label: "known limit", link: page.Link{Href: p.run.places.About(p.run.addr.Scenario) + "#limits"}}
	case e.Fitting != "":
		e.more = p.run.presetButton("a run that fits", e.Fitting)
	case e.Outlook != nil:
		e.more = showHarmButton(p.run, of, id+"-show")
	}
	return e
}

// singleRunEndings returns the endings of a run that is shown alone. Other versions than the shipped
// and the patched ones take the first place, so that the patch is always beside them.
func (p *narrator) singleRunEndings() *Endings {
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
		e.both = []ending{p.endingForRole("ending-first", base, engine.SetupShipped), own}
	default:
		e.both = []ending{own, p.endingForRole("ending-second", base, engine.SetupPatched)}
	}
	if len(e.both) == 2 {
		e.beside = []button{{id: "side-by-side", label: "side by side", link: p.sideBySideLink(base, first, patched)}}
	}
	if first != shipped {
		e.beside = append(e.beside, button{id: "as-shipped", label: "as shipped", link: p.endingForRole("", base, engine.SetupShipped).link})
	}
	return e
}

// endingForRole returns the ending with the versions of a role. Its link keeps the step, as far
// as the tail with those versions reaches.
func (p *narrator) endingForRole(id string, base address.Address, role engine.SetupRole) (e ending) {
	setup, _ := compare.WithRole(p.run.setup, role)
	to := base.Under(setup)
	e = ending{id: id, title: versionTitle(setup), Ending: analysis.Ending{Text: strings.TrimSuffix(sentences.Fails, ".")}}
	p.run.tryModelCall(func() {
		other := p.run.account.Under(setup)
		e, to = p.newEnding(id, e.title, other), other.Forecast.StepInto(to, p.run.addr.Step)
	})
	e.link = p.run.link(to, fmt.Sprintf("as.%s.%d", role, p.run.addr.Step))
	return e
}

// sideBySideLink returns the link to the step shown in two setups.
func (p *narrator) sideBySideLink(base address.Address, first, second engine.Setup) page.Link {
	if p.run.addr.Compares() {
		return p.run.pairViewLink("")
	}
	both := base.Under(first).Beside(second)
	if entered := p.run.addr.Step - len(base.Schedule); entered > 0 {
		both = both.InTail(entered)
	}
	return p.run.link(both, "pair")
}

// pairEndings returns the ending of each of two runs. Pressing one shows that run alone.
func (p *narrator) pairEndings() *Endings {
	e := &Endings{}
	for i, r := range p.runs {
		side := p.newEnding([]string{"ending-first", "ending-second"}[i], sentences.Capitalize(r.caption), r.account)
		side.isShown, side.link = true, r.link(r.addr.Alone(r.second), "alone."+[]string{"a", "b"}[i])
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

// textLengthClass returns the class that fits the ending into its box. A long title takes a second line.
func (e ending) textLengthClass() string {
	const line = 30 // characters
	characters := len(e.Text) + len(e.more.label)
	if e.Rejected != "" || len(e.title) > line {
		characters += line
	}
	return textLengthClass(characters)
}

// pendingClass returns the CSS class of a placeholder for the result of a search, or "".
func (e ending) pendingClass() string {
	if e.IsPending {
		return "pending"
	}
	return ""
}

// narrator turns the accounts of a model's runs into the verdict, the endings and "Why?".
type narrator struct {
	run      *Run   // the first of runs
	runs     []*Run // one, or two side by side
	position position
}

func newNarrator(at position, runs ...*Run) *narrator {
	return &narrator{run: runs[0], runs: runs, position: at}
}
