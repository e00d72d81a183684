package reportview

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/web/internal/setupwords"
)

// comparison is a table of versions that all have the same settings.
type comparison struct {
	caption string
	rows    []version
	note    string // why a further rule fails with the patch
}

// version is a row of a comparison.
type version struct {
	name  string
	setup engine.Setup
}

// comparedRuleTitles returns the titles of the columns: the rules by which the patch is judged, the
// rule of the second table, and the first rule that the page's version breaks.
func (v checkView) comparedRuleTitles() []string {
	if v.Judgement.Rule == "" {
		return nil
	}
	titles := []string{v.Judgement.Title}
	add := func(title string) {
		if !slices.Contains(titles, title) {
			titles = append(titles, title)
		}
	}
	for _, p := range v.Judgement.Proofs {
		if p.Settings == "" {
			add(p.Title)
		}
	}
	if _, title, ok := v.secondTableCase(); ok {
		add(title)
	}
	for _, a := range v.ownSearch().Result.Answers {
		if a.Failed() && !a.Unpromised {
			add(a.Title)
			break
		}
	}
	return titles
}

// secondTableCase returns the setup of the second table, and the title of the rule that breaks in
// it: one in which a version other than the patch fails.
func (v checkView) secondTableCase() (setup engine.Setup, title string, ok bool) {
	if failures := v.failuresElsewhere(); len(failures) > 0 && !v.isPatched() {
		return failures[0].Setup, failures[0].Answer.Title, true
	}
	return setup, "", false
}

// comparisons returns a table with the page's settings, and one with those of the second case.
func (v checkView) comparisons() []comparison {
	all := []comparison{v.compareVersions(v.Setup)}
	if setup, _, ok := v.secondTableCase(); ok && fix.Settings(setup, v.Setup) != "" {
		all = append(all, v.compareVersions(setup))
	}
	return all
}

// knownLimitNote names the known limit by which a further rule of a table fails in a patched setup,
// or returns "". The table alone would read as if the patch had missed the report's bug.
func (v checkView) knownLimitNote(patched engine.Setup) string {
	for _, o := range v.Judgement.Open {
		if o.Setup == patched && o.Preset != "" && o.Origin != fix.Cost && o.Rule != v.Judgement.Rule && slices.Contains(v.comparedRuleTitles(), o.Title) {
			cause := cmp.Or(map[fix.Kind]string{fix.Gap: "a gap in it", fix.OtherBug: "another bug"}[o.Kind], "a known limitation")
			return "With the patch, “" + o.Title + "” is violated because of " + cause + ". " + o.Says
		}
	}
	return ""
}

// compareVersions returns the shipped version, the patch, the patch on a part of the components,
// and base if it is none of these, each with the settings of base.
func (v checkView) compareVersions(base engine.Setup) comparison {
	sc := base.Scenario()
	c := comparison{caption: "With the default settings"}
	if settings := setupwords.Settings(base, sc.Default()); len(settings) > 0 {
		c.caption = sentences.Capitalize(setupwords.Line(settings))
	}
	if setup, ok := compare.WithRole(base, engine.SetupShipped); ok {
		c.rows = append(c.rows, version{setupwords.Unpatched, setup})
	}
	if setup, ok := compare.WithRole(base, engine.SetupPatched); ok {
		c.rows = append(c.rows, version{setupwords.Patched, setup})
		c.note = v.knownLimitNote(setup)
	}
	if part, names := v.partlyPatchedSetup(base); names != nil {
		c.rows = append(c.rows, version{"patched on " + strings.Join(names, " and ") + " only", part})
	}
	if !slices.ContainsFunc(c.rows, func(row version) bool { return row.setup == base }) {
		c.rows = append(c.rows, version{sentences.SetupVersions(base), base})
	}
	return c
}

// partlyPatchedSetup returns a setup with the settings of base in which only some components have
// the patch, and the names of those components. It prefers base itself, then a declared setup that
// breaks the report's rule, and then any declared one.
func (v checkView) partlyPatchedSetup(base engine.Setup) (found engine.Setup, names []string) {
	patched, hasPatch := base.Scenario().Patched()
	if !hasPatch {
		return found, nil
	}
	if with, ok := patchedComponents(base, patched); ok {
		return base, with
	}
	for _, u := range v.declaredSetups() {
		with, ok := patchedComponents(u, patched)
		if !ok || fix.Settings(u, base) != "" {
			continue
		}
		if a, _ := v.Search(u).Result.Answer(v.Judgement.Rule); a.Failed() {
			return u, with
		}
		if names == nil {
			found, names = u, with
		}
	}
	return found, names
}

// patchedComponents names the components that have the patch in a setup. ok is false unless others
// have the shipped version, and none has a third one.
func patchedComponents(u, patched engine.Setup) (with []string, ok bool) {
	without := 0
	for _, sw := range u.Scenario().Switches {
		own, shipped := u.Get(sw.Key), sw.Choices[0].Key
		switch {
		case !sw.Version || patched.Get(sw.Key) == shipped || sw.Absent != nil && sw.Absent(u) != "":
			continue
		case own == patched.Get(sw.Key):
			with = append(with, u.Scenario().TitleOf(sw.Component))
		case own == shipped:
			without++
		default:
			return nil, false
		}
	}
	return with, len(with) > 0 && without > 0
}
