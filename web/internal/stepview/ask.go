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

// QueryStatus holds the progress or the result of the search that answers a question.
type QueryStatus struct {
	Result explore.Result
	Known  bool // there is a result
	States int  // the number of states tested so far
	Full   bool // the search queue is full
}

// Query holds the form "Can this happen?", in which a reader asks whether a state is reachable, and
// the answer.
type Query struct {
	Action string       // the URL to which the form is submitted
	Fields []page.Field // the address without the question
	Long   bool         // the run is long, so the fields belong to the page's address form
	From   int          // the search may also start at this step; 0 if it can start only at step 0
	Sample string       // an example question, used as the placeholder
	Text   string       // the question as it was written; empty: nobody has asked
	Words  string       // the question with the labels that a reader sees; empty if it is invalid
	Answer string
	More   string       // a remark after the answer
	Link   page.NavLink // to the run that reaches the state; Href is empty if there is none
	Forget page.NavLink // to the page without the question
	Again  string       // the URL to poll while the search runs; empty otherwise
	Offers []Offer
}

// Offer holds the values of one component that a reader without JavaScript can pick for a question.
type Offer struct {
	Title  string
	Values []page.Option
}

// formAttributes returns the attribute that makes a field part of the page's shared form "run",
// which holds the address of a long run. It returns nil unless q.Long is set.
func (q *Query) formAttributes() templ.Attributes {
	if !q.Long {
		return nil
	}
	return templ.Attributes{"form": "run"}
}

// conditionAttributes returns the attribute data-ask, by which a click on a value adds condition,
// such as "om1/bucket/b=present", to the reader's question. It returns nil for an empty condition.
func conditionAttributes(condition string) templ.Attributes {
	if condition == "" {
		return nil
	}
	return templ.Attributes{"data-ask": condition}
}

// Question parses the "Can this happen?" question in r's address, and resolves the names in it
// against the values of the state shown.
func (r *Run) Question() (*ask.Bound, error) {
	q, err := ask.Parse(r.addr.Question)
	if err != nil {
		return nil, err
	}
	return ask.Bind(q, r.after)
}

// newQuery returns the form "Can this happen?", still without an answer. It returns nil unless
// the page offers questions.
func newQuery(r *Run) *Query {
	if !r.offers(withQuestions) {
		return nil
	}
	q := &Query{Action: r.addressForm().Action, Text: r.addr.Question, Long: r.hasLongAddress()}
	for c := range r.after.Cells() {
		q.Sample = r.equalsCondition(c.Full(), *c.Cell)
		if q.Sample != "" {
			break
		}
	}
	if q.Long {
		return q
	}
	q.Fields = slices.DeleteFunc(r.addressForm().Fields(), func(f page.Field) bool { return f.Name == "q" || f.Name == "f" })
	if r.addr.Step > 0 && r.addr.Scenario.Origin.CanBranch() {
		q.From = r.addr.Step
	}
	return q
}

// fillAnswer sets the answer to the question in q.Text. It does nothing if q is nil or has no
// question. status must return the status of the search for b, after starting it if start is set.
func (q *Query) fillAnswer(r *Run, status func(b *ask.Bound, start bool) QueryStatus) {
	if q == nil || q.Text == "" {
		return
	}
	q.Forget = page.NavLink{Label: "Close", Href: r.places.Href(r.addr.Asking("", 0))}
	b, err := r.Question()
	if err != nil {
		q.Answer = err.Error()
		return
	}
	q.Words = describeQuestion(r, b)
	n := b.Step(r.trace, r.addr.AskFrom)
	if n >= 0 && n != r.addr.Step {
		q.Link = page.NavLink{Label: fmt.Sprintf("Show step %d", n), Href: r.places.Href(r.addr.At(n))}
	}
	if !r.addr.Scenario.Origin.CanBranch() {
		q.Answer = b.AnswerRun(r.trace, n)
		return
	}
	shown := n >= 0 && b.ValuesSeen()
	switch search := status(b, !shown); {
	case search.Known:
		q.setResult(r, n, search.Result)
	case shown:
		q.Answer = "Yes: " + sentences.Uncapitalize(ask.Recorded(n))
	case search.Full:
		q.Answer = "Too many searches wait. Ask again in a moment."
	default:
		q.Answer = "Searching…"
		if search.States > 0 {
			q.Answer = fmt.Sprintf("Searching: %s so far.", explore.States(search.States))
		}
		q.Again = r.places.Asking(r.addr, r.addr.Question)
	}
}

// setResult sets q's answer from a finished search, with a link to the run that was found. n is the step of r that
// satisfies the question, or -1. If r needs no more steps than the run that was found, no link is added.
func (q *Query) setResult(r *Run, n int, result explore.Result) {
	result.Step = r.addr.AskFrom
	q.Answer = ask.SaysIn(r.setup, result)
	if result.Failure != nil {
		return
	}
	found := result.Answers[0]
	if !found.Found() {
		return
	}
	way := slices.Concat(r.addr.Schedule[:result.Step], found.Schedule)
	if n == len(way) {
		q.More = "No run is shorter."
		return
	}
	q.Link = page.NavLink{Label: "Show the run", Href: r.places.Href(r.addr.Onto(way, len(way)))}
}

// describeQuestion returns the question b in words, without a question mark. If the scenario
// declares the same question, it uses that wording.
func describeQuestion(r *Run, b *ask.Bound) string {
	for _, q := range r.addr.Scenario.Questions {
		if known, err := ask.Parse(q.Ask); err == nil && known.Sorted().String() == b.Question.Sorted().String() {
			return strings.TrimSuffix(q.Words, "?")
		}
	}
	return b.Words(r.after)
}

// addValueCheckboxes fills q.Offers with the values from which a reader without JavaScript can
// build a question.
func (q *Query) addValueCheckboxes(r *Run) {
	if q == nil {
		return
	}
	values := map[string][]page.Option{}
	seen := map[string]bool{}
	for _, v := range viewsOfferedAsCheckboxes(r) {
		for c := range v.Cells() {
			key := c.Full()
			if is := r.equalsCondition(key, *c.Cell); is != "" && !seen[is] {
				seen[is] = true
				values[key] = append(values[key], page.Option{Value: is, Label: c.Label + ": " + c.Said()})
			}
		}
	}
	for _, panel := range r.after.Panels {
		one := Offer{Title: panel.Title}
		for c := range (engine.View{Panels: []engine.Panel{panel}}).Cells() {
			one.Values = append(one.Values, values[c.Full()]...)
		}
		q.Offers = append(q.Offers, one)
	}
	differ := Offer{Title: "Differences"}
	for _, kind := range r.after.Kinds() {
		_, rows := r.after.Aligned(kind)
		for _, row := range rows {
			if is := differsCondition(r, row.Key, row.Cells); is != "" {
				differ.Values = append(differ.Values, page.Option{Value: is, Label: row.Label() + " differs"})
			}
		}
	}
	if len(differ.Values) > 0 {
		q.Offers = append(q.Offers, differ)
	}
}

// viewsOfferedAsCheckboxes returns the views whose values the question form offers as checkboxes. These are the
// steps near the step shown, and the steps of the report's run. For a long run it returns only the view shown.
func viewsOfferedAsCheckboxes(r *Run) []engine.View {
	const mostSteps, mostCells = 100, 25_000 // on either side of this step
	if r.hasLongAddress() {
		return []engine.View{r.after} // checkboxes for more views would make the page too large
	}
	most := min(mostSteps, mostCells/max(1, len(r.after.Values())))
	var all []engine.View
	first, last := max(0, r.addr.Step-most), min(r.trace.Len(), r.addr.Step+most)
	for n := first; n <= last; n++ {
		all = append(all, r.trace.View(n))
	}
	if report, ok := r.places.ReportRun(r.addr.Scenario); ok {
		t := r.replays.Replay(r.setup, report.Schedule)
		isShared := true
		for n, step := range t.Steps {
			// Skip the steps that the loop above has added already. Most runs begin like the report's run, and a view is
			// costly to build.
			isShared = isShared && n <= last && step.Event == r.trace.Steps[n].Event
			if !isShared || n < first {
				all = append(all, t.View(n))
			}
		}
	}
	return all
}

// equalsCondition returns the search condition that cell c, whose full key is key, has its current
// value: "om1/bucket/b=present". It returns "" if c is a tally or the page takes no questions.
func (r *Run) equalsCondition(key string, c engine.Cell) string {
	if !r.offers(withQuestions) || c.Tally {
		return ""
	}
	return ask.Condition{Key: key, Is: ask.Is, Value: c.Value}.String()
}

// differsCondition returns a search condition such as "bucket/b differs". row is the key of a row,
// and cells has its value on each replica. It returns "" for fewer than two cells, for a tally, and
// if the page takes no questions.
func differsCondition(r *Run, row string, cells []engine.Cell) string {
	if len(cells) < 2 || r.equalsCondition(row, cells[0]) == "" {
		return ""
	}
	return ask.Condition{Key: row, Is: ask.Differs}.String()
}
