package stepview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/engine/whatif"
	"interleave/web/internal/page"
	"interleave/web/internal/setupwords"
)

var signTones = map[analysis.Sign]fix.Tone{analysis.Good: fix.Good, analysis.Warning: fix.Warning, analysis.Bad: fix.Bad}

// Version describes the result of the schedule when every component runs the same version.
type Version struct {
	whatif.Version
	Tone     fix.Tone
	Says     string
	Rejected string // why the report rejects it; empty: it does not

	alone, beside page.Link // to the run with this version, and to both runs side by side
	check         string    // the URL of Check, if the run passes although Check has a failure for this version
	onNodes       []button  // each switches one component to this version
}

func newVersion(r *Run, version whatif.Version, says string) Version {
	version.Title = setupwords.ChoiceTitle(r.addr.Scenario, version.Title)
	return Version{Version: version, Says: says,
		alone:  r.switchLink(r.addr.With(r.isSecond, version.Setup), r.formCommandPrefix()+"all."+version.Key),
		beside: r.switchLink(r.addr.Alone(r.isSecond).Beside(version.Setup), "pair."+version.Key)}
}

// nodeButtons returns buttons that each switch one component to the given version, for the components that do not
// run it yet. It returns nil for the patched and the unpatched version, which the patch switches on the nodes cover.
func nodeButtons(r *Run, version whatif.Version) (all []button) {
	s := r.addr.Scenario
	patched, hasPatch := compare.WithRole(r.setup, engine.SetupPatched)
	unpatched, _ := compare.WithRole(r.setup, engine.SetupShipped)
	hasPatchSwitch := hasPatch && (version.Setup == patched || version.Setup == unpatched)
	if len(version.Set) < 2 || hasPatchSwitch {
		return nil
	}
	for _, a := range version.Set {
		sw := s.Switches[slices.IndexFunc(s.Switches, func(sw engine.Switch) bool { return sw.Key == a.Key })]
		if _, err := r.setup.With(a); err == nil && !r.setup.Is(a.Key, a.Choice) {
			all = append(all, button{label: s.TitleOf(sw.Component), link: page.Link{Go: r.switchCommand(a.Key, a.Choice)}})
		}
	}
	return all
}

// versionEndings returns how the run ends with each version on all components. For an empty run, and for one that
// is too long to replay so often, it says what each version does instead.
func versionEndings(r *Run) []Version {
	var all []Version
	for _, version := range whatif.Versions(r.setup) {
		v := newVersion(r, version, sentences.Fails)
		v.Title = v.listedTitle()
		v.Rejected = setupwords.Ticket(version.Setup.Rejected())
		v.onNodes = nodeButtons(r, version)
		if !hasVersionEndings(r) {
			v.Says = describeVersion(version)
			all = append(all, v)
			continue
		}
		r.tryModelCall(func() {
			e := r.account.Under(v.Setup).RunEnding()
			e.Conclusion.IsRegression = false // the list of versions makes that evident
			v.Tone = signTones[e.Sign]
			v.Says = e.Conclusion.String() + "."
			// A ✓ for this one run would suggest that the fix is as good as the patch.
			if v.Tone == fix.Good && v.isAlternative() && r.searches.failsOnCheck(v.Setup) {
				v.Tone = ""
				v.check = r.places.Check(r.addr.Scenario.Default()) + "#other-versions"
			}
		})
		all = append(all, v)
	}
	slices.SortStableFunc(all, func(a, b Version) int { return a.rank() - b.rank() })
	return all
}

func (v Version) hasRole(role engine.SetupRole) bool {
	setup, ok := compare.WithRole(v.Setup, role)
	return ok && setup == v.Setup
}

// isAlternative reports whether v is neither the unpatched code nor the patch.
func (v Version) isAlternative() bool {
	return !v.hasRole(engine.SetupShipped) && !v.hasRole(engine.SetupPatched)
}

// rank orders the list of versions. Rejected fixes lead the alternatives, because readers first ask why the obvious
// fix is not used.
func (v Version) rank() int {
	switch {
	case v.hasRole(engine.SetupShipped):
		return 0
	case v.hasRole(engine.SetupPatched):
		return 1
	case v.Rejected != "":
		return 2
	}
	return 3
}

// listedTitle returns v's title in the tab "Code". The unpatched code and the patch have those names, followed by
// the model's title if that says more: "Unpatched: 3.5.2".
func (v Version) listedTitle() string {
	if v.isAlternative() {
		return sentences.Capitalize(v.Title)
	}
	name := "The patch"
	if v.hasRole(engine.SetupShipped) {
		name = "Unpatched"
	}
	if v.Title == setupwords.Unpatched || v.Title == setupwords.Patched {
		return name
	}
	return name + ": " + v.Title
}

func hasVersionEndings(r *Run) bool { return 0 < r.trace.Len() && r.trace.Len() <= maxVariantEvents }

func describeVersion(version whatif.Version) string {
	for _, sw := range version.Setup.Scenario().Switches {
		if o := setupwords.Chosen(version.Setup, sw); sw.Version && o.Key == version.Key && o.Note != "" {
			return sentences.Sentence(setupwords.Ticket(o.Note))
		}
	}
	return ""
}

func versionListHeading(r *Run) string {
	if hasVersionEndings(r) {
		return "Versions, and how this run ends with each"
	}
	return "Versions"
}

// describeRunStatus returns a sentence on whether run breaks a rule, with the tone [fix.Bad] if it
// does. Otherwise the tone is neutral, not good, since harm may still be unavoidable.
func describeRunStatus(run *analysis.Run) (tone fix.Tone, says string) {
	if v, ok := run.FirstViolation(); ok {
		return fix.Bad, sentences.Breaking(v.Step, v.Title)
	}
	if run.Status() == analysis.Clean {
		return fix.Neutral, "No property is violated."
	}
	return fix.Neutral, "There are no properties to check."
}
