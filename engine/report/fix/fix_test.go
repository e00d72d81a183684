package fix_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/engine/report/fix"
	"interleave/scenarios"
)

// stored returns the results that ship with a report. TestLargeMatrix of each report compares
// them with new searches.
func stored(s *engine.Scenario) fix.Found {
	known := results.Read(s)
	return func(u engine.Setup) (explore.Result, bool) {
		r, ok := known[u]
		return r, ok
	}
}

func nothing(engine.Setup) (r explore.Result, ok bool) { return r, false }

func says(j fix.Judgement) string {
	var all []string
	for _, s := range j.Signs() {
		all = append(all, strings.TrimSpace(s.Mark+" "+s.Says))
	}
	return strings.Join(all, ", ")
}

// TestReports checks the verdict on each patch, and the origin and source of each known limit.
func TestReports(t *testing.T) {
	const (
		old, oldOurs = ": as before, in the report", ": as before, this model's finding"
		added        = ": new with the patch, in the report"
	)
	for id, want := range map[string]struct {
		tone                    fix.Tone
		ending, property, scope string
		limits                  []string
	}{
		"hdds-17458": {
			tone:     fix.Warning,
			ending:   "states 1 cost.",
			property: "agreement",
			scope:    "every flush finishes",
			limits: []string{
				"limit: a cost of the patch, which violates no property, in the report",
				"limit-paused: new with the patch, this model's finding",
			},
		},
		"hdds-17579": {
			tone:     fix.Warning,
			ending:   "states 4 limits and 1 cost.",
			property: "fresh-default",
			scope:    "default reads only",
			limits: []string{
				"surviving-run" + old,
				"limit" + old,
				"limit-lease" + old,
				"limit-follower" + old,
				"limit-single" + old,
				"limit-terms" + oldOurs,
				"limit-no-hint" + oldOurs,
			},
		},
		"hdds-16832": {
			tone:     fix.Good,
			ending:   "checkpoint installs.", // another bug remains, so it does not deny a gap
			property: "catch-up",
			scope:    "Ratis 3.2.1 without its bug RATIS-2487",
			limits:   []string{"limit-waiting" + oldOurs, "limit-already" + oldOurs},
		},
		"hdds-16804": {
			tone:     fix.Good,
			ending:   "states 1 limit.",
			property: "no-lost-command",
			scope:    "reconcile commands only, 1 thread, no deadlines",
			limits:   []string{"limit" + old},
		},
		"hdds-16810": {
			tone:     fix.Warning,
			ending:   "states 3 limits.",
			property: "bcsid-held",
			scope:    "no failed call",
			limits: []string{
				"mixed" + old,
				"limit-order: worse with the patch, in the report",
				"limit" + added,
				"limit-tree-race" + old,
				"missing" + oldOurs,
				"gone" + oldOurs,
			},
		},
		"hdds-13086": {
			tone:     fix.Warning,
			ending:   "may not be asked.",
			property: "one-at-a-time",
			scope:    "two threads",
			limits:   []string{"limit: violated before too, in another run, this model's finding"},
		},
		"hdds-16092": {
			tone:     fix.Good,
			ending:   "No new gap found.",
			property: "no-termination",
			scope:    "no crash",
			limits:   []string{"limit" + oldOurs},
		},
	} {
		s := engine.Find(scenarios.All(), id)
		j := fix.New(s).Judge(stored(s))
		answer, because := j.Patch()
		if j.Bug != fix.Yes {
			t.Errorf("%s: Bug = %v, want %v (signs: %s)", id, j.Bug, fix.Yes, says(j))
		}
		if j.Unsure > 0 {
			t.Errorf("%s: Unsure = %d, want 0", id, j.Unsure)
		}
		if j.Property != want.property {
			t.Errorf("%s: Property = %q, want %q", id, j.Property, want.property)
		}
		if !strings.HasSuffix(answer.Says, want.ending) {
			t.Errorf("%s: the verdict is %q, want it to end in %q", id, answer.Says, want.ending)
		}
		if !strings.Contains(because, want.scope) {
			t.Errorf("%s: the reason is %q, want it to contain %q", id, because, want.scope)
		}
		if answer.Tone != want.tone {
			t.Errorf("%s: the verdict has the tone %v, want %v", id, answer.Tone, want.tone)
		}
		if card := j.Signs()[1]; card.Tone != answer.Tone || !strings.EqualFold(card.Says+".", answer.Says) {
			t.Errorf("%s: the card has %+v, want the tone and words of the verdict %+v", id, card, answer)
		}
		var limits []string
		for _, o := range j.Open {
			limits = append(limits, o.Preset+": "+o.Origin.String()+", "+o.Source())
		}
		if diff := cmp.Diff(want.limits, limits); diff != "" {
			t.Errorf("known limits of %s (-want +got):\n%s", id, diff)
		}
		if s.Severity == "" || s.Releases == "" {
			t.Errorf("%s does not say how bad it is, or which releases have it", id)
		}
	}
}

func TestOnlyGapsAndFailuresWithoutAKindWarn(t *testing.T) {
	for answer, want := range map[string]fix.Tone{
		"fixes: x\n":                         fix.Good,
		"leaves: x\n":                        fix.Warning,
		"fixes: x\nworsens: y\n":             fix.Warning,
		"finds: x\n kind gap\n":              fix.Warning,
		"finds: x\n kind gap\n short -\n":    fix.Warning,
		"leaves: x\n kind limt\n":            fix.Warning,
		"leaves: x\n kind limit\n":           fix.Good,
		"worsens: x\n kind cost\n":           fix.Good,
		"leaves: x\n kind other\n":           fix.Good,
		"leaves: x\n kind note\n":            fix.Good,
		"leaves: x\n kind note\nleaves: y\n": fix.Warning,
	} {
		s := engine.Find(scenarios.All(), "hdds-17458")
		s.Answer = answer
		s.Presets = slices.DeleteFunc(slices.Clone(s.Presets), engine.Preset.IsLimit)
		if got, _ := fix.New(s).Judge(stored(s)).Patch(); got.Tone != want {
			t.Errorf("with %q the verdict is %+v, want the tone %v", answer, got, want)
		}
	}
}

func TestLimitPresetWithoutAKindWarns(t *testing.T) {
	for answer, want := range map[string]fix.Tone{
		"":                                      fix.Warning,
		"leaves: x\n kind note\n":               fix.Warning,
		"fixes: x\n preset limit\n kind note\n": fix.Warning,
		"leaves: x\n preset limit\n kind limit\n": fix.Good,
	} {
		s := engine.Find(scenarios.All(), "hdds-16804")
		s.Answer = answer
		if got, _ := fix.New(s).Judge(stored(s)).Patch(); got.Tone != want || strings.Contains(got.Says, "New") {
			t.Errorf("with %q the verdict is %+v, want the tone %v and no mention of anything new", answer, got, want)
		}
	}
}

// TestNewLimitNeedsSearch checks that a harmless replay alone does not make a limit new.
func TestNewLimitNeedsSearch(t *testing.T) {
	j := fix.New(engine.Find(scenarios.All(), "hdds-17458")).Judge(nothing)
	if len(j.Open) != 2 || j.Open[1].Origin != fix.NotCompared {
		t.Errorf("without a search the limits are %+v", j.Open)
	}
}

// Without search results, every sign is neutral and has no mark.
func TestNothingIsGoodBeforeASearch(t *testing.T) {
	for _, s := range scenarios.All() {
		j := fix.New(s).Judge(nothing)
		answer, _ := j.Patch()
		for _, sign := range append(j.Signs(), answer) {
			if sign.Tone != fix.Neutral || sign.Mark != "" {
				t.Errorf("%s: without results a sign is %+v, want a neutral one without a mark", s.ID, sign)
			}
		}
	}
}

// A patch that violates the report's property or a safeguard does not count as a fix. A violation of any other
// property becomes a known limitation, even if no preset shows it.
func TestPatchThatFails(t *testing.T) {
	c := fix.New(engine.Find(scenarios.All(), "hdds-17458"))
	const holds, violated, unknown = engine.Holds, engine.Broken, engine.Unknown
	for _, test := range []struct {
		property, safeguard, other engine.Outcome
		fixed                      fix.Answer
		limits                     int
		because                    string
	}{
		{property: violated, safeguard: holds, other: holds, fixed: fix.No, limits: 2, because: "The replicas agree"},
		{
			property:  holds,
			safeguard: holds,
			other:     holds,
			fixed:     fix.Yes,
			limits:    2,
			because:   "“The replicas agree” and “No OM terminates” hold in all 7 states.",
		},
		{property: holds, safeguard: violated, other: holds, fixed: fix.No, limits: 2, because: "No OM terminates"},
		{property: holds, safeguard: unknown, other: holds, fixed: fix.Unknown, limits: 2, because: "No OM terminates"},
		{property: holds, safeguard: holds, other: violated, fixed: fix.Yes, limits: 3, because: "hold"},
		{property: unknown, safeguard: violated, other: holds, fixed: fix.No, limits: 2, because: "No OM terminates"},
		{property: unknown, safeguard: holds, other: holds, fixed: fix.Unknown, limits: 2, because: "No search"},
	} {
		j := c.Judge(func(engine.Setup) (explore.Result, bool) {
			return explore.Result{States: 7, Complete: true, Answers: []explore.Answer{
				{Name: "agreement", Verdict: test.property}, {Name: "no-termination", Verdict: test.safeguard}, {Name: "log-function", Verdict: test.other},
			}}, true
		})
		given := fmt.Sprintf("property %v, safeguard %v, other property %v", test.property, test.safeguard, test.other)
		if j.Fixed != test.fixed {
			t.Errorf("%s: Fixed = %v, want %v (signs: %s)", given, j.Fixed, test.fixed, says(j))
		}
		if len(j.Open) != test.limits {
			t.Errorf("%s: got %d known limitations, want %d", given, len(j.Open), test.limits)
		}
		if _, because := j.Patch(); !strings.Contains(because, test.because) {
			t.Errorf("%s: the reason is %q, want it to contain %q", given, because, test.because)
		}
	}
}

// TestProofTellsPatchFromOtherFixes puts each rejected fix in the place of the patch. None may pass.
func TestProofTellsPatchFromOtherFixes(t *testing.T) {
	for _, c := range []struct{ id, patched, rejected string }{
		{"hdds-17458", "patched", "cache-over-db"},
		{"hdds-17458", "patched", "skip-marker"},
		{"hdds-17458", "patched", "wait-one"},
		{"hdds-17579", "patched", "term-check-none"},
		{"hdds-17579", "patched", "service-check"},
		{"hdds-16832", "patched", "null-check"},
		{"hdds-16804", "requeue-two", "term-in-key-two"},
		{"hdds-16804", "patched", "no-term-check"},
		{"hdds-16810", "cap-healthy", "never-d3-healthy"},
		{"hdds-16092", "patched", "compare"},
		{"etcd-13766", "patched", "index-last"},
	} {
		s := engine.Find(scenarios.All(), c.id)
		patched, _ := s.Named(c.patched)
		rejected, _ := s.Named(c.rejected)
		results := stored(s)
		j := fix.New(s).Judge(func(u engine.Setup) (explore.Result, bool) {
			if u == patched {
				u = rejected
			}
			return results(u)
		})
		if j.Fixed != fix.No {
			t.Errorf("%s: %s would pass for the patch: %s", c.id, c.rejected, says(j))
		}
	}
}

// TestFailureIsComparedWithUnpatched uses schedule B, in which one reconcile is too few for any version.
func TestFailureIsComparedWithUnpatched(t *testing.T) {
	s := engine.Find(scenarios.All(), "hdds-16810")
	patched, _ := s.Named("patched")
	scheduleB, _ := s.Named("cap-b")
	failures := fix.FailuresElsewhere(patched, stored(s))
	if i := slices.IndexFunc(failures, func(f fix.Failure) bool { return f.Setup == scheduleB }); i < 0 || failures[i].AlsoUnpatched != fix.Yes {
		t.Errorf("schedule B is not listed as failing without the patch, too: %+v", failures)
	}
}

// TestNoFixWithoutABug gives the unpatched version the results of the patch.
func TestNoFixWithoutABug(t *testing.T) {
	s := engine.Find(scenarios.All(), "hdds-16092")
	patched, _ := s.Named("patched")
	results := stored(s)
	j := fix.New(s).Judge(func(engine.Setup) (explore.Result, bool) { return results(patched) })
	answer, _ := j.Patch()
	if slices.ContainsFunc(append(j.Signs(), answer), func(sign fix.Sign) bool { return sign.Tone == fix.Good }) {
		t.Errorf("no search found the bug, so want no good sign; got the signs %q and the verdict %q", says(j), answer.Says)
	}
}

// TestPatchThatStopsTheSystem gives the patch results in which one more property fails.
func TestPatchThatStopsTheSystem(t *testing.T) {
	s := engine.Find(scenarios.All(), "hdds-17458")
	unpatched, _ := s.Unpatched()
	patched, _ := s.Patched()
	results := stored(s)
	for _, c := range []struct {
		property     string
		verdict      engine.Outcome
		failsIn      []engine.Setup
		isRegression bool
	}{
		{"delete-succeeds", engine.NotReached, []engine.Setup{patched}, true},
		{"progress", engine.Broken, []engine.Setup{patched}, true},
		{"delete-succeeds", engine.NotReached, []engine.Setup{unpatched, patched}, false},
		{"log-function", engine.Broken, []engine.Setup{patched}, false}, // the unpatched version violates it too
	} {
		var title string
		j := fix.New(s).Judge(func(u engine.Setup) (explore.Result, bool) {
			r, ok := results(u)
			if slices.Contains(c.failsIn, u) {
				r.Answers = slices.Clone(r.Answers)
				a := &r.Answers[slices.IndexFunc(r.Answers, func(a explore.Answer) bool { return a.Name == c.property })]
				a.Verdict = c.verdict
				a.Schedule = nil
				title = a.Title
			}
			return r, ok
		})
		answer, _ := j.Patch()
		for _, sign := range []fix.Sign{j.Signs()[1], answer} {
			if strings.Contains(sign.Says, "fixes") == c.isRegression || strings.Contains(sign.Says, title) != c.isRegression {
				t.Errorf("%s fails in %d setups: got %+v; want it named as a regression: %v", c.property, len(c.failsIn), sign, c.isRegression)
			}
		}
	}
}
