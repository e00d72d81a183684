package stepview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

// Version is what the schedule does when every component runs one version.
type Version struct {
	compare.Version
	Setup            engine.Setup
	Current          bool // the components run it already
	Tone, Mark, Says string
}

// versions says what the schedule does in this setup with each version on all
// components. It says nothing where nothing has happened
// yet, and of a run that is too long to be replayed at each step.
func (u *Run) versions() []Version {
	s := u.a.Scenario
	if !s.Origin.CanBranch() || u.other != nil || s.Origin != engine.OriginGraph && (u.trace.Len() == 0 || u.trace.Len() > maxVariantEvents) {
		return nil
	}
	var all []Version
	for _, o := range compare.Every(u.setup) {
		setup, err := u.setup.With(o.Set...)
		if err != nil {
			continue
		}
		v := Version{Version: o, Setup: setup, Current: setup == u.setup}
		if s.Origin == engine.OriginGraph {
			v.Says = u.graphDifference(v)
		} else if !u.try(func() { u.tryVersion(&v) }) {
			v.Tone, v.Mark, v.Says = "q", "?", sentences.Fails
		}
		all = append(all, v)
	}
	if s.Origin == engine.OriginGraph && len(all) < 2 {
		return nil
	}
	return all
}

func (u *Run) tryVersion(v *Version) {
	run := u.analysis
	if !v.Current {
		run = run.Variant(v.Setup, u.a.Schedule)
	}
	v.Tone, v.Says = describeStatus(run)
	v.Mark = map[string]string{"x": "✕", "o": "✓"}[v.Tone]
	if missed := len(missed(run.Trace)); missed > 0 {
		v.Says += " " + sentences.Missed(missed)
	}
}

// graphDifference says where the run differs in another state graph.
func (u *Run) graphDifference(v Version) string {
	if v.Current {
		return ""
	}
	d, differs := u.replays.Pair(u.setup, v.Setup, u.a.Schedule[:u.a.Step]).First()
	switch {
	case d.Missed == "b":
		return sentences.InVersion(v.Title, sentences.NotThere(d.Step))
	case differs:
		return d.Says(u.a.Scenario, "In "+v.Title)
	}
	return sentences.InVersion(v.Title, sentences.SameRun)
}

// describeStatus returns the status of a run as a CSS class and a sentence.
func describeStatus(run *analysis.Run) (tone, says string) {
	if v, ok := run.FirstViolation(); ok {
		return "x", sentences.Breaking(v.Step, v.Title)
	}
	if run.Status() == analysis.Clean {
		return "o", sentences.NoRule
	}
	return "q", uncheckedRun
}

// version is the one that all components run. ok is false where they run several.
func (u *Run) version() (v compare.Version, ok bool) {
	all := compare.Every(u.setup)
	i := slices.IndexFunc(all, func(v compare.Version) bool {
		same, err := u.setup.With(v.Set...)
		return err == nil && same == u.setup
	})
	if i < 0 {
		return v, false
	}
	return all[i], true
}

// versionWords names what a run has, as in "The same run with the patch".
func (u *Run) versionWords() string {
	v, ok := u.version()
	switch name := u.setup.Name(); {
	case name == "shipped" || name == "" && v.Title == "as shipped":
		return "as shipped"
	case name == "patched" || name == "" && u.isPatched():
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
// that has stopped halfway, or to the first difference of two runs.
func (u *Run) mainButton(versions []Version) (label string, link page.Link) {
	switch first := u.firstViolationStep(); {
	case u.other == nil && !u.a.Scenario.Origin.HasRules():
		for _, v := range versions {
			if !v.Current {
				return "Compare with " + v.Title, u.beside(v)
			}
		}
	case u.a.Compares():
		return u.comparison()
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
