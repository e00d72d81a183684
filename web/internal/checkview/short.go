package checkview

import (
	"strings"

	"interleave/engine"
)

// rules returns the titles of the report's rule and of one that the patch leaves open.
func (v View) rules() []string {
	if v.Judgement.Rule == "" {
		return nil
	}
	for _, o := range v.Judgement.Open {
		if o.Rule != v.Judgement.Rule {
			return []string{v.Judgement.Title, o.Title}
		}
	}
	return []string{v.Judgement.Title}
}

// version is a row of the short table.
type version struct {
	name  string
	setup engine.Setup
}

// versions returns those that matter most: the shipped one, the patch, the patch on a part of
// the components, and a case that it leaves open.
func (v View) versions() []version {
	var all []version
	sc := v.Setup.Scenario()
	if shipped, ok := sc.Named("shipped"); ok {
		all = append(all, version{"as shipped", shipped})
	}
	patched, ok := sc.Named("patched")
	if !ok {
		return all
	}
	all = append(all, version{"with the patch", patched})
	part, names := v.partialPatch(patched)
	if names != nil {
		all = append(all, version{"patch on " + strings.Join(names, " and ") + " only", part})
	}
	for _, o := range v.Judgement.Open {
		if o.Setup != patched && o.Setup != part && v.Searches[o.Setup].Stage.HasResult() {
			return append(all, version{"patch, where it stays open", o.Setup})
		}
	}
	return all
}

// partialPatch returns a declared setup in which only some components have the patch, and their names.
// It prefers one that breaks the report's rule.
func (v View) partialPatch(patched engine.Setup) (found engine.Setup, names []string) {
	for _, u := range v.declaredSetups() {
		with, ok := patchedOn(u, patched)
		if !ok {
			continue
		}
		if a, _ := v.Searches[u].Result.Answer(v.Judgement.Rule); a.Failed() {
			return u, with
		}
		if names == nil {
			found, names = u, with
		}
	}
	return found, names
}

// patchedOn names the components that have the patch in a setup. ok is false unless others have
// the shipped version, and none has a third one.
func patchedOn(u, patched engine.Setup) (with []string, ok bool) {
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
