package sidepanel

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/report/assess"
	"interleave/engine/sentences"
	"interleave/engine/traceinfo"
	"interleave/web/internal/page"
	"interleave/web/internal/searches"
	"interleave/web/internal/steprun"
)

// propertyList holds the status of each property in one run.
type propertyList struct {
	heading    string // how many are violated
	properties []property
}

func newPropertyLists(runs []*steprun.Run) []propertyList {
	var all []propertyList
	for _, run := range runs {
		list := propertyList{heading: propertiesHeading(run)}
		task := run.Challenge()
		if task.IsTask() {
			list.heading = "The property to violate"
		}
		for i, v := range run.Trace().Steps[run.Addr().Step].Properties {
			if task.IsTask() && v.Property != task.Property {
				continue
			}
			r := newProperty(run, i)
			r.Title = v.Title
			if r.Step >= 0 {
				r.link = run.StepLink(r.Step)
			}
			list.properties = append(list.properties, r)
		}
		all = append(all, list)
	}
	return all
}

// propertiesHeading returns a heading such as "1 of 3 properties violated", for the step shown. In a comparison
// it begins with the run's caption.
func propertiesHeading(r *steprun.Run) string {
	now := len(r.Analysis().Violations(r.Addr().Step))
	count := sentences.Properties(now, len(r.Trace().Steps[r.Addr().Step].Properties))
	if earlier := countEarlierViolations(r); now == 0 && earlier > 0 {
		count = fmt.Sprintf("No property violated now; %d earlier", earlier)
	}
	if r.Caption() == "" {
		return count
	}
	return sentences.Capitalize(r.Caption()) + ": " + sentences.Uncapitalize(count)
}

// countEarlierViolations returns how many required properties a step before the one shown violates.
func countEarlierViolations(r *steprun.Run) (count int) {
	if first := r.FirstViolationStep(); first < 0 || first >= r.Addr().Step {
		return 0
	}
	for i := range r.Trace().Steps[0].Properties {
		if slices.ContainsFunc(r.Trace().Steps[:r.Addr().Step], func(s engine.Step) bool { return s.Properties[i].IsRequiredViolation() }) {
			count++
		}
	}
	return count
}

// property is an entry of a propertyList: the status of one property at the step shown.
type property struct {
	Title      string
	Tone       assess.Tone
	Mark, Word string
	Reason     string
	When       string // "first violated at step 15"
	Step       int    // the step that When leads to, or -1
	link       page.Link
	Never      string // the URL of a run that violates this liveness property; empty if none is known
}

var propertiesByOutcome = map[engine.Outcome]property{
	engine.Holds:      {Mark: "✓", Tone: assess.Good, Word: "holds"},
	engine.Violated:   {Mark: "✕", Tone: assess.Bad, Word: "violated"},
	engine.Reached:    {Mark: "✓", Tone: assess.Good, Word: "reached", When: "it has happened"},
	engine.NotReached: {Mark: "·", Tone: assess.Neutral, Word: "not reached yet", When: "it has not happened yet"},
	engine.Unknown:    {Mark: "?", Tone: assess.Neutral, Word: "unknown while stepping"},
}

// newProperty returns the status of the setup's i-th property at the step shown.
func newProperty(run *steprun.Run, i int) property {
	v := run.Trace().Steps[run.Addr().Step].Properties[i]
	if traceinfo.Of(run.Addr().Scenario).ViolatesAction && v.Result != engine.Violated {
		// JSON has an action property as a liveness property, but the checker has passed each step before the last.
		v.Kind = engine.KindAlways
		v.Result = engine.Holds
		v.Reason = ""
	}
	r := propertiesByOutcome[v.Result]
	r.Step = -1
	if v.Inapplicable != "" { // its title says why
		return property{Mark: "–", Tone: assess.Neutral, Word: "does not apply", Step: -1}
	}
	if v.Kind == engine.KindReachable {
		return r
	}
	r.Reason = v.Reason
	if v.Optional && v.Result == engine.Violated {
		r.Mark = "○"
		r.Tone = assess.Neutral
		r.Word = "false, but not required"
		r.When = "False here, but this version is not required to satisfy it."
		return r
	}
	if v.Result == engine.Violated && run.Offers(steprun.FeatureResult) && run.OwnExtendedRun().IsCause(v.Property) {
		r.Mark = assess.Warning.Mark()
		r.Tone = assess.Warning
		r.Word = "violated, which is a latent defect"
	}
	if v.Kind == engine.KindEventually && v.Result != engine.Violated {
		addLivenessResult(run, v.Property, &r)
	}
	n := firstViolationStep(run, i)
	if n < 0 {
		return r
	}
	if first, _ := run.Timeline().Loop(); first > 0 || traceinfo.Of(run.Addr().Scenario).MayLackViolation() {
		return r // no single step of the file is to blame
	}
	switch {
	case n == run.Addr().Step:
		r.When = "violated by this step"
	case n < run.Addr().Step:
		r.When = fmt.Sprintf("◂ first violated at step %d", n)
		r.Step = n
	default:
		r.When = fmt.Sprintf("first violated at step %d ▸", n)
		r.Step = n
	}
	return r
}

// firstViolationStep returns the first step at which property i is violated, or -1.
func firstViolationStep(r *steprun.Run, i int) int {
	if !traceinfo.Of(r.Addr().Scenario).Origin.CanBranch() { // a trace has one property, and may be very long
		return r.FirstViolationStep()
	}
	return slices.IndexFunc(r.Trace().Steps, func(s engine.Step) bool { return s.Properties[i].Result == engine.Violated })
}

// addLivenessResult records in r what the newest search of run's setup has found about a liveness property.
// Without a result, r says that only a search can tell.
func addLivenessResult(run *steprun.Run, property string, r *property) {
	r.Reason = "This is a liveness property, so only a search of every interleaving can confirm it."
	found := run.Searches().Latest(run.Setup())
	switch a, _ := found.Result.Answer(property); a.Verdict {
	case engine.Holds:
		*r = propertiesByOutcome[engine.Holds]
		r.Step = -1
		r.When = withEarlierSearchNote(found, found.Result.Sentence(a))
	case engine.Violated:
		r.Reason = withEarlierSearchNote(found, "This liveness property is violated in some interleavings")
		r.Never = run.URLs().Href(address.Of(run.Addr().Scenario, run.Setup(), a.Schedule).AtStep(0))
	}
}

// withEarlierSearchNote returns sentence, followed by "(from an earlier search)" if f was stored
// with the report, and not computed by this server.
func withEarlierSearchNote(f searches.Status, sentence string) string {
	if f.IsStored {
		return sentence + " (" + page.Earlier + ")"
	}
	return sentence
}
