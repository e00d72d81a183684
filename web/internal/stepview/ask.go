package stepview

import (
	"fmt"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/ask"
	"interleave/engine/explore"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
)

// QueryStatus is what a search knows of a question.
type QueryStatus struct {
	Result explore.Result
	Known  bool // there is a result
	States int  // the number of states tested so far
	Full   bool // too many searches wait
}

// Query is a question about the states of a setup: can this happen?
type Query struct {
	Action string       // where the form goes
	Fields []page.Field // the address without the question
	Long   bool         // the address stands in the form of the page alone
	From   int          // step from which on it can be asked too; 0: it cannot
	Sample string       // a question that can be asked here
	Text   string       // the question as it was written; empty: nobody has asked
	Words  string       // the same with the labels that a reader sees; empty: it cannot be read
	Answer string
	More   string       // what helps to ask again
	Link   page.NavLink // to the run that shows it; without an address there is none
	Forget page.NavLink // to the page without the question
	Again  string       // address that asks again, while a search runs; empty: none does
	Offers []Offer
}

// Offer holds the values of one component that a reader without JavaScript can pick for a question.
type Offer struct {
	Title  string
	Values []page.Option
}

// formAttributes returns the attributes that attach a field to the page's address form, which only
// a long run needs.
func (a *Query) formAttributes() templ.Attributes {
	if !a.Long {
		return nil
	}
	return templ.Attributes{"form": "run"}
}

// conditionAttributes returns the attributes of a value that a reader can add to a question.
func conditionAttributes(condition string) templ.Attributes {
	if condition == "" {
		return nil
	}
	return templ.Attributes{"data-ask": condition}
}

// Question parses the question of the address, and binds it to the state shown.
func (u *Run) Question() (*ask.Bound, error) {
	q, err := ask.Parse(u.addr.Question)
	if err != nil {
		return nil, err
	}
	return ask.Bind(q, u.after)
}

// newQuery returns the form for a question, or nil if no question can be asked.
func newQuery(u *Run) *Query {
	if !u.isAskable {
		return nil
	}
	a := &Query{Action: u.addressForm().Action, Text: u.addr.Question, Long: u.hasLongAddress()}
	for c := range u.after.Cells() {
		if a.Sample = u.equalsCondition(c.Full(), *c.Cell); a.Sample != "" {
			break
		}
	}
	if a.Long {
		return a
	}
	a.Fields = slices.DeleteFunc(u.addressForm().Fields(), func(f page.Field) bool { return f.Name == "q" || f.Name == "f" })
	if u.addr.Step > 0 && u.addr.Scenario.Origin.CanBranch() {
		a.From = u.addr.Step
	}
	return a
}

// fillAnswer adds the question of the address and its answer. look returns the status of the
// search, and starts one if start is set.
func (a *Query) fillAnswer(u *Run, look func(b *ask.Bound, start bool) QueryStatus) {
	if a == nil || a.Text == "" {
		return
	}
	a.Forget = page.NavLink{Label: "Close", Href: u.places.Href(u.addr.Asking("", 0))}
	b, err := u.Question()
	if err != nil {
		a.Answer = err.Error()
		return
	}
	a.Words = describeQuestion(u, b)
	n := b.Step(u.trace, u.addr.AskFrom)
	if n >= 0 && n != u.addr.Step {
		a.Link = page.NavLink{Label: fmt.Sprintf("Show step %d", n), Href: u.places.Href(u.addr.At(n))}
	}
	if !u.addr.Scenario.Origin.CanBranch() {
		a.Answer = b.AnswerRun(u.trace, n)
		return
	}
	shown := n >= 0 && b.ValuesSeen()
	switch known := look(b, !shown); {
	case known.Known:
		a.setResult(u, n, known.Result)
	case shown:
		a.Answer = "Yes: " + sentences.Uncapitalize(ask.Recorded(n))
	case known.Full:
		a.Answer = "Too many searches wait. Ask again in a moment."
	default:
		a.Answer = "Searching…"
		if known.States > 0 {
			a.Answer = fmt.Sprintf("Searching: %s so far.", explore.States(known.States))
		}
		a.Again = u.places.Asking(u.addr, u.addr.Question)
	}
}

// setResult adds what a search has found. n is the step of this run that shows it, or -1.
func (a *Query) setResult(u *Run, n int, r explore.Result) {
	r.Step = u.addr.AskFrom
	a.Answer = ask.SaysIn(u.setup, r)
	if r.Failure != nil {
		return
	}
	found := r.Answers[0]
	if !found.Found() {
		return
	}
	way := slices.Concat(u.addr.Schedule[:r.Step], found.Schedule)
	if n == len(way) {
		a.More = "No run is shorter."
		return
	}
	a.Link = page.NavLink{Label: "Show the run", Href: u.places.Href(u.addr.Onto(way, len(way)))}
}

// describeQuestion returns a question in words. It prefers the wording of the report's page.
func describeQuestion(u *Run, b *ask.Bound) string {
	for _, q := range u.addr.Scenario.Questions {
		if known, err := ask.Parse(q.Ask); err == nil && known.Sorted().String() == b.Question.Sorted().String() {
			return strings.TrimSuffix(q.Words, "?")
		}
	}
	return b.Words(u.after)
}

// addValueCheckboxes lists the values of this run and of the report's, for readers without JavaScript.
func (a *Query) addValueCheckboxes(u *Run) {
	if a == nil {
		return
	}
	values, seen := map[string][]page.Option{}, map[string]bool{}
	for _, v := range viewsForCheckboxes(u) {
		for c := range v.Cells() {
			key := c.Full()
			if is := u.equalsCondition(key, *c.Cell); is != "" && !seen[is] {
				seen[is] = true
				values[key] = append(values[key], page.Option{Value: is, Label: c.Label + ": " + c.Said()})
			}
		}
	}
	for _, panel := range u.after.Panels {
		one := Offer{Title: panel.Title}
		for c := range (engine.View{Panels: []engine.Panel{panel}}).Cells() {
			one.Values = append(one.Values, values[c.Full()]...)
		}
		a.Offers = append(a.Offers, one)
	}
	differ := Offer{Title: "Differences"}
	for _, kind := range u.after.Kinds() {
		_, rows := u.after.Aligned(kind)
		for _, r := range rows {
			if is := differsCondition(u, r.Key, r.Cells); is != "" {
				differ.Values = append(differ.Values, page.Option{Value: is, Label: r.Label() + " differs"})
			}
		}
	}
	if len(differ.Values) > 0 {
		a.Offers = append(a.Offers, differ)
	}
}

// viewsForCheckboxes returns the views whose values are listed.
func viewsForCheckboxes(u *Run) []engine.View {
	const mostSteps, mostCells = 100, 25_000 // on either side of this step
	if u.hasLongAddress() {
		return []engine.View{u.after} // the page is long enough
	}
	most := min(mostSteps, mostCells/max(1, len(u.after.Values())))
	var all []engine.View
	for n := max(0, u.addr.Step-most); n <= min(u.trace.Len(), u.addr.Step+most); n++ {
		all = append(all, u.trace.View(n))
	}
	if report, ok := u.places.ReportRun(u.addr.Scenario); ok {
		t := u.replays.Replay(u.setup, report.Schedule)
		for n := range t.Steps {
			all = append(all, t.View(n))
		}
	}
	return all
}

// equalsCondition returns the condition that a cell has its current value, or "" if no search can
// ask for that.
func (u *Run) equalsCondition(key string, c engine.Cell) string {
	if !u.isAskable || c.Tally {
		return ""
	}
	return ask.Condition{Key: key, Is: ask.Is, Value: c.Value}.String()
}

// differsCondition returns the condition that a row differs between replicas; empty where there is one.
func differsCondition(u *Run, row string, cells []engine.Cell) string {
	if len(cells) < 2 || u.equalsCondition(row, cells[0]) == "" {
		return ""
	}
	return ask.Condition{Key: row, Is: ask.Differs}.String()
}
