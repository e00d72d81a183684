package fix

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/explore"
)

// Proof holds the result of a search for one of the properties that the patch must keep.
type Proof struct {
	Property, Title string
	Setup           engine.Setup // that has the patch
	Settings        string       // in which it differs from the setup "patched": "threads=2"
	Kept            Answer
	States          int // that the search has found
}

// newProofs returns the property by which the patch is judged and the safeguards, without results.
func (c *Case) newProofs(s *engine.Scenario) []Proof {
	all := []Proof{{Property: c.property, Title: c.title, Setup: c.patched}}
	for _, g := range s.Safeguards {
		setup, declared := s.Named(cmp.Or(g.Setup, string(engine.SetupPatched)))
		if !declared {
			panic(fmt.Sprintf("the safeguard %s names the setup %s, which is not declared", g.Rule, g.Setup))
		}
		title := propertyTitle(setup, g.Rule)
		if title == "" {
			panic(fmt.Sprintf("the safeguard %s is no property of the setup %s", g.Rule, setup.Name()))
		}
		all = append(all, Proof{Property: g.Rule, Title: title, Setup: setup, Settings: Settings(setup, c.patched)})
	}
	return all
}

// evaluateProofs returns the proofs with their results, and whether the patch keeps all their
// properties.
func (c *Case) evaluateProofs(found Found) (proofs []Proof, fixed Answer) {
	proofs = slices.Clone(c.proofs)
	fixed = Yes
	for i := range proofs {
		p := &proofs[i]
		r, searched := found(p.Setup)
		if a, ok := r.Answer(p.Property); searched && ok {
			p.Kept = negateAnswer(isViolated(a))
			p.States = r.States
		}
		if p.Kept != Yes && fixed != No {
			fixed = p.Kept
		}
	}
	return proofs, fixed
}

// describeProofs says which properties hold in how many states, with one sentence for each setup.
func describeProofs(proofs []Proof) string {
	var all []string
	for i, p := range proofs {
		if slices.ContainsFunc(proofs[:i], func(earlier Proof) bool { return earlier.Setup == p.Setup }) {
			continue
		}
		var titles []string
		for _, same := range proofs[i:] {
			if same.Setup == p.Setup {
				titles = append(titles, same.Title)
			}
		}
		verb := "hold"
		if len(titles) == 1 {
			verb = "holds"
		}
		all = append(all, fmt.Sprintf("%s%s %s in all %s.", p.settingsPrefix(), QuoteProperties(titles), verb, explore.States(p.States)))
	}
	return strings.Join(all, " ")
}

// settingsPrefix begins a sentence about a proof that needs other settings.
func (p Proof) settingsPrefix() string {
	if p.Settings == "" {
		return ""
	}
	return "With " + p.Settings + ", "
}

// QuoteProperties lists the titles of properties in a sentence: “A”, “B” and “C”.
func QuoteProperties(titles []string) string {
	if last := len(titles) - 1; last > 0 {
		return "“" + strings.Join(titles[:last], "”, “") + "” and “" + titles[last] + "”"
	}
	return "“" + strings.Join(titles, "") + "”"
}
