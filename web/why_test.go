package web_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
)

// topicsOf returns what the lines of "Why?" are about, without those in its fold.
func topicsOf(page string) []string {
	_, lines, _ := strings.Cut(page, `class="answers"`)
	lines, _, _ = strings.Cut(lines, "</dl>")
	return captures(lines, `data-topic="(\w+)"`)
}

func TestWhyIsAboutThisRun(t *testing.T) {
	for path, want := range map[string]string{
		"17458":                                   "risk cause patch",
		"17458?k=0&p=report":                      "risk cause patch",
		"17458?k=14&p=report":                     "risk cause patch",
		"17458?k=15&p=report":                     "order cause patch impact",
		"17458?v=om1.wait&k=15&p=report":          "order cause patch impact",
		"17458?v=om2.wait&k=15&p=report":          "cure patch",
		"17458?v=om1.wait.om2.wait&k=15&p=report": "cure patch",
		"17458?v=om1.wait.om2.wait&e=a1.a1.a1.s1": "risk cause patch",
		"17458?k=14&w=patched&p=report":           "risk cause patch",
		"16804?k=7&p=lesson":                      "risk cause patch",
		"16804?k=8&p=lesson":                      "order cause patch impact",
		"16810?p=converges":                       "origin cure patch",
		"16810?v=d1.cap.d2.cap.d3.cap&p=b":        "cure patch",
	} {
		if got := strings.Join(topicsOf(read(t, "/s/hdds-"+path)), " "); got != want {
			t.Errorf("%s has the lines %q, want %q", path, got, want)
		}
	}
}

// TestOtherOrderSaysSo follows the button for the other order, which is there from the start.
func TestOtherOrderSaysSo(t *testing.T) {
	for _, run := range []string{"17458?k=0&p=report", "17579?k=0&p=report", "16832?k=0&p=report", "16804?k=0&p=lesson", "16810?k=0&p=report"} {
		link := hrefOf(read(t, "/s/hdds-"+run), "other-order")
		if link == "" {
			t.Fatalf("%s offers no other order", run)
		}
		if page := read(t, link); slices.Contains(topicsOf(page), "impact") || !strings.Contains(between(page, `data-topic="run"`, "</dd>"), "avoids") {
			t.Errorf("%s says %q", link, between(page, `class="answers"`, "</dl>"))
		}
	}
}

// TestNoImpactWithoutFailure reads seeded random runs, which begin like a preset, in random versions.
func TestNoImpactWithoutFailure(t *testing.T) {
	const runsPerReport = 6
	random, pages := rand.New(rand.NewPCG(3, 4)), map[bool]int{}
	for _, s := range listed() {
		for range runsPerReport {
			at := randomAddress(s, random)
			f := analysis.NewAccount(nil, at).Forecast
			hasFailed := 0 <= f.Marks.Harm && f.Marks.Harm <= at.Step
			topics := topicsOf(read(t, at.String()))
			hasImpact := slices.Contains(topics, "impact")
			if (hasImpact || slices.Contains(topics, "order")) && !hasFailed && f.At(at.Step) != analysis.Decided || hasFailed && !hasImpact {
				t.Errorf("%s is %s, and has the lines %q", at, f.At(at.Step), topics)
			}
			pages[hasImpact]++
		}
	}
	if pages[true] < runsPerReport || pages[false] < runsPerReport {
		t.Errorf("%d pages have an impact and %d none, which tests too little", pages[true], pages[false])
	}
}

func randomAddress(s *engine.Scenario, random *rand.Rand) address.Address {
	setup, schedule, _ := s.Preset(s.Presets[random.IntN(len(s.Presets))].Name)
	if patched, ok := compare.WithRole(setup, engine.SetupPatched); ok && random.IntN(3) == 0 {
		setup = patched
	}
	schedule = slices.Clone(schedule[:len(schedule)-random.IntN(len(schedule)/2+1)])
	m := setup.Machine()
	quiet, state := engine.NewQuiet(m), engine.Replay(m, schedule).Steps[len(schedule)].State
	for range 1 + random.IntN(8) {
		quiet.Successors(state, random.Perm(len(m.Events())), func(event int, next engine.State) bool {
			schedule, state = append(schedule, m.Events()[event].Event), next
			return false
		})
	}
	return address.Of(s, setup, schedule).At(len(schedule))
}

// TestOnlyInevitableLeadsToFailure checks the labels of an event that good runs need too, and of one
// after which every interleaving fails.
func TestOnlyInevitableLeadsToFailure(t *testing.T) {
	for path, want := range map[string]bool{"17458?k=0&p=report": false, "16832": false, "16804?k=7&p=lesson": true} {
		if got := strings.Contains(read(t, "/s/hdds-"+path), "event-label towards"); got != want {
			t.Errorf("%s: that an event leads to the failure is %v", path, got)
		}
	}
}

func TestPageDoesNotContradictItself(t *testing.T) {
	for _, c := range []struct{ path, want, not string }{
		{"17579?v=om1.term-check.pause.on&e=w1.r1-2.el2.p2", "Left alone, a defect", "A defect remains"},
		{"17579?v=om2.term-check.lease.on.reads.no-hint.permits.3&e=w1.r1-2.c1.h1.a1.el2.r2-3.rd1-n.rd2-n.rd1-n.rd1-n.r2-3", " earlier", "None of 9"},
		{"17458?p=control", "avoids the reported failure: the snapshot exists", "order of events avoids"},
		{"17458?v=oms.3.entry5.retry&e=a1.a1.a1.a1.a2.a2.a2.s2.f2.f2.f2.e2.e2.e2.a2.s1.f1.f1.f1.e1.e1.e1.a1.a3.a3.a3.a3.a3", "different responses to one entry", "om1 keeps a bucket"},
		{"16832?v=cut.on.crash.on&e=st1.bs2.r1-2.r1-2.l2.c1.cf2.l2.cf2.cf1.w1.cx2.ct1.hl1.ct1.cx1.hl1.rs1.cx1.rs2.rs1", "restart of om1 at step 18 repairs", "That can cause a failure"},
		{"16832?v=crash.on&e=st1.bs2.r1-2.r1-2.l2.c1.cf2.l2.cf2.cf1.cx1.rs1", "you start the elections", "Nothing more happens by itself"},
		{"17579?p=limit-single", ">known limitation<", ">not in the ticket<"},
		{"16832?p=limit", "needs the patch too", "too, from the start"},
		{"17458?v=om1.wait.om2.wait.oms.3.crash.on&e=a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.s1.f1.a2.a2.a2.a2.cx1.cx2.cx3", `data-outlook="possible"`, `data-topic="impact"`},
	} {
		if page := read(t, "/s/hdds-"+c.path); !strings.Contains(page, c.want) || strings.Contains(page, c.not) {
			t.Errorf("%s lacks %q, or has %q", c.path, c.want, c.not)
		}
	}
}

// TestOrderAndCode checks which pages have the row "Order", and how many diffs.
func TestOrderAndCode(t *testing.T) {
	for _, c := range []struct {
		path, marks string
		diffs       int
	}{
		{"hdds-17458?k=15&p=report", "15 26", 1},
		{"hdds-17458?k=15&w=patched&p=report", "15 26", 2},
		{"hdds-16810?k=12&p=report", "9 14", 1},
		{"hdds-16832?k=52&p=report", "49", 1},
		{"hdds-17458?p=control", "", 1},
		{"hdds-17458/about", "", 3},
		{"hdds-17458/vote?k=14&p=report", "", 0},
		{"hdds-17458/challenge/lesson", "", 0},
	} {
		page := read(t, "/s/"+c.path)
		marks, diffs := strings.Join(captures(page, `id="order" data-marks-steps="([^"]*)"`), ","), strings.Count(page, `class="pseudocode"`)
		if marks != c.marks || diffs != c.diffs || marks != "" && strings.Contains(page, `id="escape"`) {
			t.Errorf("%+v: got the marks %q and %d diffs, or a second order", c, marks, diffs)
		}
	}
}

func TestWhyHasOneFold(t *testing.T) {
	_, why, _ := strings.Cut(read(t, "/s/hdds-16810/why?k=12&p=report"), `id="why-panel"`)
	why, _, _ = strings.Cut(why, `<details class="tab"`)
	_, fold, _ := strings.Cut(why, "<details")
	if folds := strings.Count(why, "<details"); folds != 1 || !strings.Contains(fold, `id="no-return"`) {
		t.Errorf("there are %d folds, or the first lacks the point of no return", folds)
	}
}
