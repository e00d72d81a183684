package commentary

import "interleave/engine/render/curve"

// Facts are the choices behind a story, without its markup.
type Facts struct {
	Scope, ScopeText, Limit, Why, Patch string
	IsExplained, HasDiff                bool
	Steps                               []int
	Looks, Texts                        []string
}

func (com Commentary) Facts() (f Facts) {
	if e := com.explain(); e != nil {
		f = Facts{
			Scope:       string(e.scope),
			ScopeText:   e.scopeText,
			Limit:       e.limit,
			Why:         e.why,
			Patch:       e.patch,
			IsExplained: true,
			HasDiff:     e.hasDiff,
		}
	}
	for _, r := range com.rows() {
		f.Steps = append(f.Steps, r.step)
		f.Looks = append(f.Looks, r.look)
		f.Texts = append(f.Texts, r.text)
	}
	return f
}

var Reproduction = Commentary.reproduction

// Curve returns the curve of the story at its step, and the steps whose rows always stay below it.
func (com Commentary) Curve() (drawn curve.Curve, kept []int, ok bool) {
	s := com.newStory(Controls{})
	if s.convergence == nil {
		return drawn, nil, false
	}
	for _, r := range s.told {
		if r.fold == neverFolded {
			kept = append(kept, r.step)
		}
	}
	return s.curve(), kept, true
}
