package aboutview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/ledger"
	"interleave/engine/sentences"
)

// labels are those of claims, in the order of the filter.
var labels = []engine.Label{engine.LabelRun, engine.LabelRead, engine.LabelArgued, engine.LabelModel, engine.LabelContext}

var labelWords = map[engine.Label]string{
	engine.LabelRun: "run", engine.LabelRead: "read from code", engine.LabelArgued: "argued", engine.LabelModel: "model alone", engine.LabelContext: "context",
}

func (v View) hasLabel(label engine.Label) bool {
	return slices.ContainsFunc(v.Scenario.Claims, func(c engine.Claim) bool { return c.Label == label })
}

// counted says how many claims there are, and how many are confirmed.
func (v View) counted() string {
	n := len(v.Scenario.Claims)
	if n == 0 {
		return "The claims of this report are not in the model yet"
	}
	says := sentences.Count(n, "claim of the report", "claims of the report")
	if !v.More {
		says += ": " + ledger.Count(v.Rows).String()
	}
	return says
}

// row returns the result of a claim, which is empty until the claim is tested.
func (v View) row(i int) ledger.Row {
	if i < len(v.Rows) {
		return v.Rows[i]
	}
	return ledger.Row{}
}

// result is what became of a claim in this model.
type result struct{ mark, tone, word string }

func resultOf(c engine.Claim, r ledger.Row) result {
	switch {
	case c.Context():
		return result{"–", "q", "not in the model"}
	case r.Shown == "":
		return result{"·", "q", "not checked yet"}
	case r.Err != nil:
		return result{"?", "q", "no answer"}
	case r.Met:
		return result{"✓", "o", "confirmed"}
	}
	return result{"✕", "x", "not confirmed"}
}

// how says how a claim is tested, or why it has no result.
func how(c engine.Claim, r ledger.Row) string {
	switch {
	case r.Err != nil && !c.Context():
		return r.Err.Error()
	case c.Why != "":
		return c.How + " Without a search: " + c.Why
	}
	return c.How
}

// action is what the link to a result does.
func action(r ledger.Row) string {
	switch {
	case r.Shown == ledger.BySearch && r.Seen.Every:
		return "search"
	case r.Shown == ledger.ByContext:
		return "see"
	}
	return "open"
}

// sight returns the address of what a result was seen at; empty: there is none.
func (v View) sight(seen ledger.Sight) string {
	switch {
	case !seen.Is():
		return ""
	case seen.Every:
		return v.Places.Path(seen.At.Check())
	}
	return v.Places.Href(seen.At)
}
