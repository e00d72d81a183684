package patch_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/engine/patchspec"
	"interleave/engine/report/assess"
	"interleave/engine/report/conformance"
	"interleave/engine/verdict/patch"
	"interleave/scenarios/hdds16804"
	"interleave/scenarios/hdds16810"
	"interleave/scenarios/hdds17458"
	"interleave/scenarios/hdds17579"
	"interleave/scenarios/kit"
	"interleave/scenarios/skeleton"
	"interleave/scenarios/testdata/clustertest"
)

// TestPointsAreSupported fails if a model, a search or a recording no longer shows what a statement says.
func TestPointsAreSupported(t *testing.T) {
	for _, s := range reports() {
		points := pointsOf(s)
		for _, p := range points {
			if p.Doubt != "" {
				t.Errorf("%s, %s: the point %q has the doubt %q, want none", s.ID, p.Topic, p.Says, p.Doubt)
			}
			if p.IsImplied {
				t.Errorf("%s: answer.txt omits %q", s.ID, p.Says)
			}
			if (p.Topic == patchspec.Reproduced || p.Topic == patchspec.Fixes) && !p.HasRun() {
				t.Errorf("%s, %s: %s leads to no run", s.ID, p.Topic, p.Says)
			}
			if p.IsAboutFailure() && p.Kind() == "" {
				t.Errorf("%s: %q has no kind", s.ID, p.Says)
			}
		}
		for _, effect := range []patch.Effect{patch.Reproduced, patch.Fixed} {
			title := patch.Group{Effect: effect, Mention: patch.Unclassified}.Title(s)
			if !slices.ContainsFunc(points, func(p patch.Point) bool { return p.Group.Effect == effect }) {
				t.Errorf("%s has no point under %q", s.ID, title)
			}
			isReal := slices.ContainsFunc(points, func(p patch.Point) bool { return p.Group.Effect == effect && p.IsReal() })
			if isReal != (s.Compared != "") {
				t.Errorf("%s, %s: names a real run: %v, but compared.txt has %d bytes", s.ID, title, isReal, len(s.Compared))
			}
		}
	}
}

func TestUnsupportedPointsAreDoubted(t *testing.T) {
	for text, want := range map[string]string{
		"fixes: x; preset patched":                               "",
		"fixes: x; preset missing":                               "patched version violates",
		"fixes: x; search cap-race":                              "patched version violates",
		"fixes: x; search cap-healthy":                           "holds without the patch",
		"fixes: x; search cap-d2-d3":                             "lacks the patch",
		"fixes: x; search adopt-any":                             "",
		"fixes: x; search adopt-any-b":                           "that version violates",
		"fixes: x; search patched commands=4":                    "no search has ended",
		"reproduced: x; preset control":                          "does not violate",
		"leaves: x; preset report":                               "lacks the patch",
		"leaves: x; preset limit":                                "the patch adds it",
		"leaves: x; search patched":                              "the property holds",
		"worsens: x; preset mixed":                               "no replay shows",
		"worsens: x; preset patched; step 1; cell d2/task/peers": "does not change",
		"finds: x; preset mixed":                                 "no finding",
		"finds: x; search adopt-any-b; unlike cap-b":             "",
		"finds: x; search adopt-any-missing; unlike cap-missing": "holds in cap-missing",
		"finds: x; preset nothing":                               "no preset",
		"finds: x; search nothing":                               "nothing",
		"finds: x; preset missing; claim 99":                     "no claim",
		"finds: x; preset missing; colour red":                   "colour red",
		"finds: x":                                               "no preset and no search",
		"leaves: x; preset mixed; kind small":                    "none of gap",
		"finds: x; preset missing; kind limit":                   "both new and stated",
		"fixes: x; preset patched; kind gap":                     "only be of the kind note",
		"fixes: x; preset patched; then zz9":                     "no event",
		"fixes: x; preset patched; set colour=red":               "colour",
		"leaves: x; preset mixed; then wt3":                      "only for a point about a fix",
		"leaves: x; preset mixed; needs damage=on: y":            "",
		"leaves: x; preset mixed; needs damages=on: y":           "needs takes",
		"leaves: x; preset mixed; needs damage=on":               "needs takes",
		"leaves: x; preset mixed; needs damage=much: y":          "much",
		"finds: x; outside y":                                    "needs both",
		"finds: x; evidence z":                                   "needs both",
		"finds: x; preset missing; outside y; evidence z":        "no preset, search or recording",
		"fixes: x; outside y; evidence z":                        "only a point of finds:",
		"leaves: x; preset missing; if y; note z; default":       "",
		"leaves: x; preset missing; if":                          "take words",
		"leaves: x; preset missing; note":                        "take words",
		"leaves: x; preset missing; default no":                  "takes no value",
		"leaves: x; preset missing; default; needs damage=on: y": "both need an option",
		"proves: x; preset report":                               "begins with",
	} {
		if p := pointOf(t, hdds16810.Scenario(), text); !strings.Contains(p.Doubt, want) || (want == "") != (p.Doubt == "") || (want == "") != (p.Method != "") {
			t.Errorf("%q has the doubt %q and the method %q, want %q", text, p.Doubt, p.Method, want)
		}
	}
}

func TestUnsupportedFollowUpIsDoubted(t *testing.T) {
	for text, want := range map[string]string{
		"follow-up: x; preset limit; set om*=term-check-laf-reject":           "",
		"follow-up: x; preset limit; set om*=term-check-lease-fix":            "violates the property too",
		"follow-up: x; preset patched; set om*=term-check-laf-reject":         "does not violate",
		"follow-up: x; preset nothing; set om*=term-check-laf-reject":         "no preset",
		"follow-up: x; preset limit; set om*=term-check-laf-reject; then zz9": "no event",
		"follow-up: x; preset limit; set colour=red":                          "colour",
	} {
		if p := pointOf(t, hdds17579.Scenario(), text); !strings.Contains(p.Doubt, want) || (want == "") != (p.Doubt == "") || p.HasRun() != (want == "") {
			t.Errorf("%q has the doubt %q, want %q", text, p.Doubt, want)
		}
	}
}

func TestListedPresetIsRealOnlyIfUnchanged(t *testing.T) {
	const on, hasBug = " on Ozone 9, patched: ", "Reproduced on Ozone 9, unpatched: report-ec."
	for _, c := range []struct {
		point, recorded string
		want            bool
	}{
		{"leaves: x; preset limit", "Reproduced" + on + "limit.", true},
		{"leaves: x; preset limit", "Reproduced" + on + "patched.", false},
		{"leaves: x; preset limit", "Not reproduced" + on + "limit.", false},
		{"leaves: x; search patched-d1", "Reproduced" + on + "patched-d1.", false},
		{"leaves: x; preset limit", "Reproduced" + on + "limit (in another order).", false},
		{"fixes: x; preset patched", "Reproduced" + on + "patched.", true},
		{"fixes: x; preset report-ec; search requeue-ec", "Fixed" + on + "report-ec.\n" + hasBug, true},
		{"fixes: x; preset report-ec; search requeue-ec", "Fixed" + on + "report-ec.\nNot r" + hasBug[1:], false},
		{"fixes: x; preset report-ec; search requeue-ec", hasBug, false},
		{"fixes: x; search patched", "Reproduced" + on + "patched.", false},
		{"reproduced: x; preset report-ec", "Fixed" + on + "report-ec.", false},
	} {
		s := hdds16804.Scenario()
		s.Compared = "Some runs.\n" + c.recorded + "\n"
		if p := pointOf(t, s, c.point); p.Doubt != "" || p.IsReal() != c.want {
			t.Errorf("with %q, %q has the real run %+v and the doubt %q; want no doubt, and a real run: %v",
				c.recorded, c.point, p.Real, p.Doubt, c.want)
		}
	}
}

// TestRealPointsLinkTheirRecording relies on the tests of e2e/ozone, which check compared.txt against what was read
// from Ozone.
func TestRealPointsLinkTheirRecording(t *testing.T) {
	for _, s := range reports() {
		for _, p := range pointsOf(s) {
			if !p.IsReal() {
				continue
			}
			rec, ok := conformance.Parse(s.Compared).FindRecording(p.Real.Citation)
			if !ok {
				t.Errorf("%q cites %v, want a recording that compared.txt has", p.Says, p.Real.Citation)
				continue
			}
			if p.Real.Build != rec.Build {
				t.Errorf("%q names the build %v, want the recording's %v", p.Says, p.Real.Build, rec.Build)
			}
			if got := p.Run.Setup.Label(); got != rec.Setup {
				t.Errorf("%q links the setup %q, want the recording's %q", p.Says, got, rec.Setup)
			}
			if got := s.Codes(p.Run.Schedule); got != rec.Events {
				t.Errorf("%q links the events %q, want the recording's %q", p.Says, got, rec.Events)
			}
		}
	}
}

func TestFixedLinksShowTheFix(t *testing.T) {
	for _, s := range reports() {
		for _, p := range pointsOf(s) {
			if p.Group.Effect != patch.Fixed {
				continue
			}
			trace, _ := analysis.Continue(engine.Replay(p.Run.Setup.Machine(), p.Run.Schedule))
			if step := p.Run.Step + p.Run.Tail; len(trace.Violations(step)) > 0 || !trace.Steps[step].Happened() {
				t.Errorf("%q opens at %s, want a step that happens and violates nothing", p.Says, p.Run)
			}
			boxes := boxesAt(p.Run)
			if unpatched, patched := boxes[0], boxes[1]; unpatched.Sign != analysis.Bad || patched.Sign != analysis.Good {
				t.Errorf("%q opens %s, which says %q and %q, want a bad ending unpatched and a good one patched",
					p.Says, p.Run, unpatched.Label, patched.Label)
			}
		}
	}
}

// TestNoRegressionsAgreesWithStepPages opens each preset and each stored counterexample with a green patch. A run may
// fail only with the patch if other runs have that failure unpatched, which a row then says.
func TestNoRegressionsAgreesWithStepPages(t *testing.T) {
	checked := 0
	for _, s := range reports() {
		g := compare(s)
		if g.Tone() != assess.Good {
			continue
		}
		var runs []address.Address
		for _, p := range s.Presets {
			setup, events, _ := s.Preset(p.Name)
			runs = append(runs, address.Of(s, patch.With(setup), events))
		}
		for setup, r := range results.Read(s) {
			for _, a := range r.Answers {
				if a.Failed() && a.HasSchedule() && setup == patch.With(setup) {
					runs = append(runs, address.Of(s, setup, a.Schedule))
				}
			}
		}
		for _, run := range runs {
			changesOtherCode := func(sw engine.Switch) bool { return !sw.Version && !run.Setup.Is(sw.Key, sw.Choices[0].Key) }
			if slices.ContainsFunc(s.Switches, changesOtherCode) {
				continue
			}
			checked++
			added := analysis.Analyze(analysis.ReplayOnly(), run).Contrast().Added
			if added != nil && !slices.ContainsFunc(g.RowsWith(patch.Left), func(r patch.Row) bool { return r.HasProperty(added.Property) }) {
				t.Errorf("%s finds no regression, but %s violates %s only with the patch", s.ID, run, added.Property)
			}
		}
	}
	if checked == 0 {
		t.Error("no report says that it has no regression")
	}
}

func TestOnlyTheAuthorSaysWhatTheTicketMentions(t *testing.T) {
	for text, want := range map[string]patch.Mention{
		"leaves: x; preset missing":             patch.Unclassified,
		"leaves: x; preset missing; kind limit": patch.InTicket,
		"leaves: x; preset missing; kind gap":   patch.NotInTicket,
		"leaves: x; preset missing; new":        patch.NotInTicket,
		"finds: x; preset missing":              patch.NotInTicket,
	} {
		if got := pointOf(t, hdds16810.Scenario(), text).Group; got != (patch.Group{Effect: patch.Left, Mention: want}) {
			t.Errorf("%q has the group %s, want the mention %v under Left", text, got.ID(), want)
		}
	}
}

func TestRelabelledPointIsNotReal(t *testing.T) {
	const diverged = " om1/answer/4=OK om2/answer/4=CONTAINS_SNAPSHOT"
	for text, doubt := range map[string]string{
		"leaves: x; search patched-om1":                                                              "",
		"reproduced: x; preset report":                                                               "",
		"reproduced: x; preset report; recorded report om2/answer/4=OK":                              "no recording",
		"leaves: x; search patched-om1; recorded report" + diverged:                                  "other versions",
		"worsens: x; search patched-om1; recorded patched/patched-om1" + diverged:                    "no replay of its recording",
		"finds: x; preset limit-paused; recorded patched/patched om1/answer/4=OK om2/answer/4=OK":    "does not violate",
		"reproduced: x; preset report; recorded report" + diverged + "; control catch-up" + diverged: "its control",
	} {
		if p := pointOf(t, hdds17458.Scenario(), text); p.IsReal() || !strings.Contains(p.Doubt, doubt) {
			t.Errorf("%q has the real run %+v and the doubt %q, want none and %q", text, p.Real, p.Doubt, doubt)
		}
	}
}

func TestMethodIsThatOfTheStoredResult(t *testing.T) {
	for text, want := range map[string]patch.Method{
		"fixes: x; preset patched":                 patch.ByAbstraction,
		"fixes: x; preset patched; search patched": patch.BySearch,
		"reproduced: x; preset report":             patch.ByRandomRuns,
		"fixes: x; preset report-ec":               patch.ByReplay,
		"reproduced: x; preset report-ec":          patch.ByReplay,
	} {
		if got := pointOf(t, hdds16804.Scenario(), text).Method; got != want {
			t.Errorf("%q rests on %q, want %q", text, got, want)
		}
	}
	if got := pointOf(t, hdds17579.Scenario(), "fixes: x; preset patched").Method; got != patch.BySearch {
		t.Errorf("the patch of HDDS-17579 rests on %q in the report's setup, want %q", got, patch.BySearch)
	}
}

// Without the author's word, no failure counts as worse.
func TestLimitsCannotBeOmitted(t *testing.T) {
	got := map[string]patch.Effect{}
	for _, p := range pointsOf(withAnswer(hdds16810.Scenario(), "fixes: x; preset patched")) {
		if p.HasRun() && p.Doubt == "" {
			got[p.Run.Preset] = p.Group.Effect
		}
	}
	want := map[string]patch.Effect{
		"patched":         patch.Fixed,
		"mixed":           patch.Left,
		"limit-tree-race": patch.Left,
		"limit-order":     patch.Left,
		"limit":           patch.Regression,
		"missing":         patch.Left,
		"gone":            patch.Left,
		"":                patch.NotFixed, // the declared setup cap-race-late-early, which has no preset
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the effects by preset (- want, + got):\n%s", diff)
	}
}

func TestDraftThatNobodyHasSearchedRestsOnNoSearch(t *testing.T) {
	s := skeleton.Scenario()
	if r := patch.Of(s).Judge(stored); r.Tone() != assess.Neutral {
		t.Errorf("the verdict is %s, want a neutral one", r.Summary())
	}
	for _, p := range pointsOf(s) {
		if p.Method == patch.BySearch {
			t.Errorf("%q rests on a search", p.Says)
		}
	}
}

// A preset needs no Title. Its point then names the property that its run violates.
func TestPresetWithoutTitleHasWords(t *testing.T) {
	declared := clustertest.Declaration(clustertest.Options{FailsInOneMix: true})
	declared.Presets = []engine.Preset{
		{Name: "report", Events: clustertest.FailingRun, Headline: "durable"},
		{Name: "found", Events: clustertest.FailingRun, Headline: "durable", Ours: true},
		{Name: "limit", Events: clustertest.FailingRun, Headline: "durable", Setup: clustertest.FailingMix},
	}
	runs := map[string]bool{}
	for _, p := range pointsFrom(kit.Ready(declared), searching(t)) {
		if !p.HasRun() || p.Topic == patchspec.Fixes {
			continue
		}
		runs[p.Run.Preset] = true
		if want := "“A closed log has every acknowledged entry” is violated"; !strings.Contains(p.Says, want) {
			t.Errorf("the point of the preset %q says %q, want %q in it", p.Run.Preset, p.Says, want)
		}
	}
	if len(runs) != len(declared.Presets) {
		t.Errorf("the points have the runs %v, want one for each preset", runs)
	}
}

func TestSecondFixGetsAVerdict(t *testing.T) {
	declare := func(s *engine.Scenario) {
		half := engine.NamedSetup{Name: "half", Set: "om2=idempotent"}
		partial := engine.NamedSetup{Name: "partial", Set: "om2=patched om3=patched"}
		s.Setups = append(s.Setups, half, partial)
	}
	for evidence, wantDoubt := range map[string]string{
		"search idempotent":                "",
		"preset report; search idempotent": "",
		"search om*=idempotent":            "",
		"search half":                      "violates the property",
		"search om*=never":                 "A purged key is released",
		"search partial":                   "lacks the patch",
	} {
		s := clustertest.Purge("fixes: x; headline everything; "+evidence, declare)
		lookup := searching(t)
		p := pointX(t, pointsFrom(s, lookup))
		if !strings.Contains(p.Doubt, wantDoubt) || (p.Doubt == "") != (wantDoubt == "") {
			t.Errorf("%s has the doubt %q, want %q", evidence, p.Doubt, wantDoubt)
		}
		if wantDoubt != "" {
			continue
		}
		if p.Method != patch.BySearch || !p.HasRun() || !p.Run.Setup.Is("om1", "idempotent") {
			t.Errorf("%s rests on %q and links to %+v, want a search and a run with om1=idempotent", evidence, p.Method, p.Run)
		}
		if p.Group.Effect != patch.OtherFix {
			t.Errorf("%s stands under %q, want it under the other fixes", evidence, p.Group.Title(s))
		}
		if slices.ContainsFunc(patch.Of(s).Judge(lookup).Rows, func(r patch.Row) bool { return r.Name == "everything" }) {
			t.Errorf("%s names a row of the patch", evidence)
		}
	}
}

func TestStoppedSearchStillShowsItsFailure(t *testing.T) {
	s := clustertest.Purge("")
	twice, _ := s.Named("patched-twice")
	all := explore.Search(t.Context(), twice.Machine(), explore.Options{})
	stopped := explore.Search(t.Context(), twice.Machine(), explore.Options{MaxStates: all.States - 1})
	if stopped.Complete {
		t.Fatal("the search has not stopped")
	}
	found := func(engine.Setup) (explore.Result, bool) { return stopped, true }
	if got := patch.Of(s).EvidenceOf(twice, "once", patch.Searches{Lookup: found, Simulated: nothing}); !got.Fails() {
		t.Errorf("%s gives the evidence %+v, want a failure", stopped.Summary(), got)
	}
}
