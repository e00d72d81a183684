package commentary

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
