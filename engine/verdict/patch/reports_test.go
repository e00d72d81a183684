package patch_test

import (
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/engine/explore"
	"interleave/engine/report/assess"
	"interleave/engine/verdict/patch"
	"interleave/scenarios"
	"interleave/scenarios/hdds13086"
)

// unverified has the reports whose stored results are not known to be current, so that a test can replace those.
var unverified = sync.OnceValue(func() []*engine.Scenario { return enginetest.ReuseMachines(scenarios.All()) })

// withVerdicts returns the stored results, with other verdicts on some properties in some setups.
func withVerdicts(verdicts map[string]engine.Outcome, in ...engine.Setup) assess.ResultLookup {
	return memoize(func(setup engine.Setup) (explore.Result, bool) {
		r, ok := stored(setup)
		for i, a := range r.Answers {
			if verdict, isReplaced := verdicts[a.Name]; isReplaced && slices.Contains(in, setup) {
				r.Answers[i].Verdict = verdict
				r.Answers[i].Schedule = nil
			}
		}
		return r, ok
	})
}

// The golden file of TestGridsOfTheReports has each row.
func TestTonesAndRegressionsOfTheReports(t *testing.T) {
	type judgement struct {
		Tone        assess.Tone
		Regressions []patch.Sign
		Left        int
	}
	want := map[string]judgement{
		"hdds-17458":    {Tone: assess.Warning, Regressions: []patch.Sign{patch.Worsens}},
		"hdds-17579":    {Tone: assess.Good, Left: 7},
		"hdds-16832":    {Tone: assess.Good},
		"hdds-16804":    {Tone: assess.Good, Left: 1},
		"hdds-16810":    {Tone: assess.Warning, Regressions: []patch.Sign{patch.Adds, patch.Worsens}, Left: 2},
		"hdds-13086":    {Tone: assess.Warning, Regressions: []patch.Sign{patch.Worsens}},
		"hdds-16092":    {Tone: assess.Good},
		"etcd-13766":    {Tone: assess.Good},
		"kafka-kip-101": {Tone: assess.Good, Left: 2},
	}
	got := map[string]judgement{}
	for _, s := range reports() {
		r := patch.Of(s).Judge(stored)
		j := judgement{Tone: r.Tone(), Left: len(r.RowsWith(patch.Left))}
		for _, row := range r.RowsWith(patch.Regression) {
			j.Regressions = append(j.Regressions, row.Patched().Sign)
		}
		got[s.ID] = j
		if r.Standing != patch.BugFixed || r.IsUnfinished {
			t.Errorf("%s: %s, want the bug fixed and all searches finished", s.ID, r.Summary())
		}
		if s.Severity == "" || s.Releases == "" {
			t.Errorf("%s does not say how bad it is, or which releases have it", s.ID)
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the judgements differ (- want, + got):\n%s", diff)
	}
}

func TestEachPatchIsJudgedByItsPropertyWithinItsScope(t *testing.T) {
	for id, want := range map[string]struct{ property, scope string }{
		"hdds-17458": {"agreement", "every flush finishes"},
		"hdds-17579": {"fresh-default", "default reads only"},
		"hdds-16832": {"catch-up", "Ratis 3.2.1 without its bug RATIS-2487"},
		"hdds-16804": {"no-lost-command", "reconcile commands only, 1 thread, no deadlines"},
		"hdds-16810": {"bcsid-held", "no failed call"},
		"hdds-13086": {"one-at-a-time", "two threads"},
		"hdds-16092": {"no-termination", "no crash"},
	} {
		search := compare(report(id)).RowsWith(patch.Fixed)[0].Patched().Searches[0]
		if search.Answer.Name != want.property {
			t.Errorf("%s is judged by %q, want %q", id, search.Answer.Name, want.property)
		}
		if got := assess.Scope(search.Setup); !strings.Contains(got, want.scope) {
			t.Errorf("%s has the scope %q, want %q in it", id, got, want.scope)
		}
	}
}

// Without search results, the patch is neither good nor bad. Nor does a harmless replay make a failure new.
func TestNothingIsGoodBeforeASearch(t *testing.T) {
	for _, s := range unverified() {
		r := patch.Of(s).Judge(nothing)
		if r.Standing != patch.BugUndecided {
			t.Errorf("%s has the standing %v without results, want %v", s.ID, r.Standing, patch.BugUndecided)
		}
		for _, sign := range []assess.Sign{r.Summary(), r.CardLine()} {
			if sign.Tone == assess.Good || sign.Tone == assess.Bad {
				t.Errorf("%s has %+v without results, want neither green nor red", s.ID, sign)
			}
		}
		for _, row := range r.Rows {
			if sign := row.Patched().Sign; sign == patch.Adds || sign == patch.Passes {
				t.Errorf("%s, %s has the sign %q without results", s.ID, row.Name, sign)
			}
		}
	}
}

func TestStoppedSearchGivesNoTick(t *testing.T) {
	stopped := memoize(func(setup engine.Setup) (explore.Result, bool) {
		return explore.Search(t.Context(), setup.Machine(), explore.Options{MaxStates: 10}), true
	})
	g := patch.Of(engine.Find(unverified(), "hdds-17458")).Compare(stopped)
	for _, row := range g.Rows {
		for _, cell := range row.Cells {
			if cell.Sign == patch.Passes {
				t.Errorf("a cell of %q passes after 10 states, want no tick", row.Name)
			}
		}
	}
	if g.Standing != patch.BugUndecided {
		t.Errorf("the standing is %v, want %v", g.Standing, patch.BugUndecided)
	}
}

// A patch that violates the report's property or a safeguard is no fix.
func TestPatchThatFails(t *testing.T) {
	s := engine.Find(unverified(), "hdds-17458")
	patched, _ := s.Patched()
	guarded, _ := s.Named(s.Safeguards[0].Setup)
	const holds, violated, unknown = engine.Holds, engine.Violated, engine.Unknown
	for _, test := range []struct {
		property, safeguard engine.Outcome
		want                patch.Standing
	}{
		{property: holds, safeguard: holds, want: patch.BugFixed},
		{property: violated, safeguard: holds, want: patch.BugRemains},
		{property: holds, safeguard: violated, want: patch.FailsSafeguard},
		{property: unknown, safeguard: violated, want: patch.FailsSafeguard},
		{property: holds, safeguard: unknown, want: patch.BugUndecided},
		{property: unknown, safeguard: holds, want: patch.BugUndecided},
	} {
		lookup := withVerdicts(map[string]engine.Outcome{"agreement": test.property, "no-termination": test.safeguard}, patched, guarded)
		if r := patch.Of(s).Judge(lookup); r.Standing != test.want {
			t.Errorf("property %v, safeguard %v: the standing is %v (%s), want %v", test.property, test.safeguard, r.Standing, r.Headline(), test.want)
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
		s := engine.Find(unverified(), c.id)
		patched, _ := s.Named(c.patched)
		rejected, _ := s.Named(c.rejected)
		r := patch.Of(s).Judge(func(u engine.Setup) (explore.Result, bool) {
			if u == patched {
				u = rejected
			}
			return stored(u)
		})
		if r.Standing == patch.BugFixed {
			t.Errorf("%s: %s would pass for the patch: %s", c.id, c.rejected, r.Summary())
		}
	}
}

// TestNoFixWithoutABug gives the unpatched version the results of the patch.
func TestNoFixWithoutABug(t *testing.T) {
	r := patch.Of(engine.Find(unverified(), "hdds-16092")).Judge(func(setup engine.Setup) (explore.Result, bool) {
		return stored(patch.With(setup))
	})
	if r.Standing != patch.NotReproduced || r.Tone() != assess.Neutral {
		t.Errorf("no search has found the bug, but the verdict is %s", r.Summary())
	}
}

// TestPatchThatStopsTheSystem gives the patch results in which one more property fails, which no statement mentions.
func TestPatchThatStopsTheSystem(t *testing.T) {
	s := engine.Find(unverified(), "hdds-17458")
	unpatched, _ := s.Unpatched()
	patched, _ := s.Patched()
	for _, c := range []struct {
		property string
		verdict  engine.Outcome
		failsIn  []engine.Setup
		want     patch.Sign
	}{
		{property: "delete-succeeds", verdict: engine.NotReached, failsIn: []engine.Setup{patched}, want: patch.Adds},
		{property: "progress", verdict: engine.Violated, failsIn: []engine.Setup{patched}, want: patch.Adds},
		{property: "delete-succeeds", verdict: engine.NotReached, failsIn: []engine.Setup{unpatched, patched}, want: patch.Fails},
		{property: "log-function", verdict: engine.Violated, failsIn: []engine.Setup{patched}, want: patch.Fails}, // as unpatched
	} {
		r := patch.Of(s).Judge(withVerdicts(map[string]engine.Outcome{c.property: c.verdict}, c.failsIn...))
		i := slices.IndexFunc(r.Rows, func(row patch.Row) bool { return row.HasProperty(c.property) })
		if i < 0 {
			t.Errorf("%s fails in %d setups, but has no row", c.property, len(c.failsIn))
			continue
		}
		if got := r.Rows[i].Patched().Sign; got != c.want {
			t.Errorf("%s fails in %d setups, and has the sign %q, want %q", c.property, len(c.failsIn), got, c.want)
		}
		for _, sign := range []assess.Sign{r.Headline(), r.CardLine()} {
			if isNamed := strings.Contains(sign.Says, r.Rows[i].Name); isNamed != (c.want == patch.Adds) {
				t.Errorf("%s fails in %d setups: %q names it: %v", c.property, len(c.failsIn), sign, isNamed)
			}
		}
	}
}

func TestRefutedPatchIsNotFixed(t *testing.T) {
	for _, hasAnswerFile := range []bool{false, true} {
		s := hdds13086.Scenario()
		unpatched := s.Default().Machine()
		s.Build = func(engine.Setup) engine.Machine { return unpatched }
		if !hasAnswerFile {
			s.AnswerText = ""
		}
		patched, _ := s.Patched()
		lookup := searching(t)
		if r := patch.Of(s).Judge(lookup); r.Standing != patch.BugRemains || r.Tone() != assess.Bad {
			t.Errorf("with answer.txt: %v; the verdict is %s, want that the bug remains", hasAnswerFile, r.Headline())
		}
		points := pointsFrom(s, lookup)
		isRefutation := func(p patch.Point) bool {
			return p.Group.Effect == patch.NotFixed && p.Method == patch.BySearch && p.Run.Setup == patched
		}
		if !slices.ContainsFunc(points, isRefutation) {
			t.Errorf("with answer.txt: %v; no point has the counterexample", hasAnswerFile)
		}
		if slices.ContainsFunc(points, func(p patch.Point) bool { return p.Group.Effect == patch.Fixed }) {
			t.Errorf("with answer.txt: %v; something stands under Fixed", hasAnswerFile)
		}
	}
}

// The summary stands above the list of findings, which names the stall in Ratis. The details stand alone.
func TestSummaryLeavesAnotherBugToTheFindings(t *testing.T) {
	const stall = "a follower can stall"
	i := slices.IndexFunc(unverified(), func(s *engine.Scenario) bool { return s.ID == "hdds-16832" })
	r := patch.Of(unverified()[i]).Judge(stored)
	if !strings.Contains(r.Details(), stall) {
		t.Errorf("the details are %q, want %q in them", r.Details(), stall)
	}
	if strings.Contains(r.Summary().Says, stall) {
		t.Errorf("the summary is %q, want it without %q", r.Summary().Says, stall)
	}
}
