package stepview

import (
	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/engine/whatif"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

// Version is what the schedule does when every component runs one version.
type Version struct {
	whatif.Version
	Tone       fix.Tone
	Mark, Says string
}

// versions says what the schedule does in this setup with each version on all
// components. It says nothing where nothing has happened
// yet, and of a run that is too long to be replayed at each step.
func (u *Run) versions() []Version {
	if u.trace.Len() == 0 || u.trace.Len() > maxVariantEvents {
		return nil
	}
	var all []Version
	for _, version := range whatif.Versions(u.setup) {
		v := Version{Version: version}
		if !u.try(func() { u.tryVersion(&v) }) {
			v.Tone, v.Mark, v.Says = fix.Neutral, "?", sentences.Fails
		}
		all = append(all, v)
	}
	return all
}

func (u *Run) tryVersion(v *Version) {
	run := u.analysis
	if !v.Current {
		run = run.Variant(v.Setup, u.a.Schedule)
	}
	v.Tone, v.Says = describeStatus(run)
	v.Mark = v.Tone.Mark()
	if missed := len(missed(run.Trace)); missed > 0 {
		v.Says += " " + sentences.Missed(missed)
	}
}

// describeStatus returns the status of a run as a tone and a sentence.
func describeStatus(run *analysis.Run) (tone fix.Tone, says string) {
	if v, ok := run.FirstViolation(); ok {
		return fix.Bad, sentences.Breaking(v.Step, v.Title)
	}
	if run.Status() == analysis.Clean {
		return fix.Good, sentences.NoRule
	}
	return fix.Neutral, uncheckedRun
}

// versionWords names what a setup has, as in "The same run with the patch".
func versionWords(setup engine.Setup) string {
	v, ok := whatif.CommonVersion(setup)
	switch name := setup.Name(); {
	case setup.HasRole(engine.SetupShipped) || name == "" && whatif.RunsAs(setup, engine.SetupShipped):
		return "as shipped"
	case setup.HasRole(engine.SetupPatched) || name == "" && whatif.RunsAs(setup, engine.SetupPatched):
		return "with the patch"
	case name != "":
		return "with “" + name + "”"
	case ok:
		return "with “" + v.Title + "”"
	}
	return "with mixed versions"
}

// baselineSentence says that the run breaks a rule in the base. It is empty where it does not, in the
// base itself, and where the model fails there.
func (u *Run) baselineSentence() (says string) {
	base := compare.Baseline(u.setup)
	if !base.Exists() || u.trace.Len() == 0 || u.trace.Len() > MaxShortenEvents || u.a.Scenario.Origin == engine.OriginGraph {
		return ""
	}
	u.try(func() {
		if v, ok := u.analysis.Variant(base.Setup, u.a.Schedule).FirstViolation(); ok {
			says = sentences.Elsewhere(base.Label, v.Step)
		}
	})
	return says
}

// mainButton returns the button beside the headline. It leads to the failure, to the end of a run
// that has stopped halfway, or back to both runs of a comparison.
func (u *Run) mainButton() (label string, link page.Link) {
	switch first := u.firstViolationStep(); {
	case u.a.Compares():
		return "Compare both versions", u.look("")
	case first > u.a.Step:
		return "Watch it fail", page.Link{Href: u.places.Href(u.a.At(first)) + places.WatchFragment}
	case u.trace.Len() == 0:
		if href := u.places.Watch(u.a.Scenario); href != "" {
			return "Watch it fail", page.Link{Href: href}
		}
	case first < 0 && u.canContinue():
		return "Run to the end", page.Link{Go: "finish"}
	case first < 0 && u.a.Step < u.trace.Len():
		return "Run to the end", u.to(u.trace.Len())
	}
	return "", page.Link{}
}

// beside leads to this run beside the same one in another version.
func (u *Run) beside(v Version) page.Link {
	return u.link(u.a.Alone(u.second).Beside(v.Setup), "pair."+v.Key)
}
