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
	list    []ending // one or two
	buttons []button // "side by side" or "one at a time", and "as shipped" if no ending is that
}

// ending is a box that says how the run ends with one choice of versions.
type ending struct {
	analysis.Ending
	id, title string
	isShown   bool
	link      page.Link
	more      button // a link to the known limit, to a run that fits the settings, or to the harm
}

// versionTitle returns a title for the versions in setup, such as "As shipped" or "With the patch".
// If that would exceed 60 bytes, it returns "With mixed versions".
func versionTitle(setup engine.Setup) string {
	const longest = 60
	if words := setupwords.Versions(setup); len(words) <= longest {
		return sentences.Capitalize(words)
	}
	return "With mixed versions"
}

// newEnding returns the box that says how account's run ends, with the element ID id. Where one
// applies, it has a link to the known limit, to a run that fits the settings, or to the harm.
func (nr *narrator) newEnding(id, title string, account *analysis.Account) ending {
	e := ending{Ending: account.Ending(), id: id, title: title}
	switch {
	case e.Limit != "":
		e.more = button{label: "known limit", link: page.Link{Href: nr.run.places.About(nr.run.addr.Scenario) + "#limits"}}
	case e.Fitting != "":
		e.more = nr.run.presetButton("a run that fits", e.Fitting)
	case e.Outlook != nil:
		e.more = showHarmButton(nr.run, account, id+"-show")
	}
	return e
}

// singleRunEndings returns the boxes that say how a run shown alone ends: with its own versions,
// and with the patch. For a run that is patched already, they are as shipped and with the patch. If
// the report has no patch, there is only the run's own box.
func (nr *narrator) singleRunEndings() *Endings {
	base, e := nr.run.account.WithoutTail(), &Endings{}
	shipped, _ := compare.WithRole(nr.run.setup, engine.SetupShipped)
	patched, hasPatch := compare.WithRole(nr.run.setup, engine.SetupPatched)
	own := nr.newEnding("ending-first", versionTitle(nr.run.setup), nr.run.account)
	own.isShown, own.link = true, nr.position.link(nr.position.step)
	first := nr.run.setup
	switch {
	case !hasPatch || patched == shipped:
		e.list = []ending{own}
	case nr.run.setup == patched:
		own.id, first = "ending-second", shipped
		e.list = []ending{nr.endingForRole("ending-first", base, engine.SetupShipped), own}
	default:
		e.list = []ending{own, nr.endingForRole("ending-second", base, engine.SetupPatched)}
	}
	if len(e.list) == 2 {
		e.buttons = []button{{id: "side-by-side", label: "side by side", link: nr.sideBySideLink(base, first, patched)}}
	}
	if first != shipped {
		e.buttons = append(e.buttons, button{id: "as-shipped", label: "as shipped", link: nr.endingForRole("", base, engine.SetupShipped).link})
	}
	return e
}

// endingForRole returns the box, with the element ID id, that says how the run at base ends with
// the versions of role: shipped or patched. It links to the step shown in that run, or to the end
// of its tail if that comes earlier.
func (nr *narrator) endingForRole(id string, base address.Address, role engine.SetupRole) (e ending) {
	setup, _ := compare.WithRole(nr.run.setup, role)
	to := base.Under(setup)
	e = ending{id: id, title: versionTitle(setup), Ending: analysis.Ending{Text: strings.TrimSuffix(sentences.Fails, ".")}}
	nr.run.tryModelCall(func() {
		other := nr.run.account.Under(setup)
		e, to = nr.newEnding(id, e.title, other), other.Forecast.StepInto(to, nr.run.addr.Step)
	})
	e.link = nr.run.link(to, fmt.Sprintf("as.%s.%d", role, nr.run.addr.Step))
	return e
}

// sideBySideLink returns the link that shows the run at base in the setups first and second, side
// by side, at the step shown. If the address compares two setups already, it keeps those.
func (nr *narrator) sideBySideLink(base address.Address, first, second engine.Setup) page.Link {
	if nr.run.addr.Compares() {
		return nr.run.otherPairViewLink("")
	}
	both := base.Under(first).Beside(second)
	if entered := nr.run.addr.Step - len(base.Schedule); entered > 0 {
		both = both.InTail(entered)
	}
	return nr.run.link(both, "pair")
}

// pairEndings returns a box for each of two compared runs that says how it ends, and links to that
// run alone.
func (nr *narrator) pairEndings() *Endings {
	e := &Endings{}
	for i, r := range nr.runs {
		side := nr.newEnding([]string{"ending-first", "ending-second"}[i], sentences.Capitalize(r.caption), r.account)
		side.isShown, side.link = true, r.link(r.addr.Alone(r.isSecond), "alone."+[]string{"a", "b"}[i])
		e.list = append(e.list, side)
	}
	e.buttons = []button{{id: "side-by-side", label: "one at a time", link: e.list[0].link}}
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

// textLengthClass returns the CSS class, such as "long", that makes e's text fit its box, or "". A
// long title or the note "(rejected)" counts as one more line of text.
func (e ending) textLengthClass() string {
	const line = 30 // characters
	characters := len(e.Text) + len(e.more.label)
	if e.Rejected != "" || len(e.title) > line {
		characters += line
	}
	return textLengthClass(characters)
}

// pendingClass returns the CSS class "pending" while e waits for a search, and otherwise "".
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
