package stepview

import (
	"fmt"

	"interleave/engine/analysis"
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
}

func newVersion(r *Run, version whatif.Version, says string) Version {
	version.Title = setupwords.ChoiceTitle(r.addr.Scenario, version.Title)
	return Version{Version: version, Says: says,
		alone:  r.link(r.addr.With(r.isSecond, version.Setup), r.formCommandPrefix()+"all."+version.Key),
		beside: r.link(r.addr.Alone(r.isSecond).Beside(version.Setup), "pair."+version.Key)}
}

// versionEndings returns how the run ends with each version on all components. It returns nil for
// an empty run, and for one that is too long to replay so often.
func versionEndings(r *Run) []Version {
	if r.trace.Len() == 0 || r.trace.Len() > maxVariantEvents {
		return nil
	}
	var all []Version
	for _, version := range whatif.Versions(r.setup) {
		v := newVersion(r, version, sentences.Fails)
		v.Rejected = version.Setup.Rejected()
		r.tryModelCall(func() {
			e := r.account.Under(v.Setup).RunEnding()
			e.Conclusion.IsRegression = false // the list shows that
			v.Tone, v.Says = signTones[e.Sign], e.Conclusion.String()+"."
		})
		all = append(all, v)
	}
	return moveToEnd(all, func(v Version) bool { return v.Rejected == "" }) // readers first ask why the obvious fix is not used
}

// versionListHeading returns the heading of a list of versions, with the number of rejected ones.
func versionListHeading(all []Version) string {
	rejected := 0
	for _, v := range all {
		if v.Rejected != "" {
			rejected++
		}
	}
	if rejected == 0 {
		return "How it ends with each version"
	}
	return fmt.Sprintf("How it ends with each version, %d of them rejected", rejected)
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
