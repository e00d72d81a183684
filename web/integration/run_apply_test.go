//go:build long

package integration

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
	"interleave/engine/report/assess"
)

// startsOfApply returns runs of a report from which a reader may press Apply, by their kind.
func startsOfApply(t *testing.T, main address.Address) map[string][]address.Address {
	s := main.Scenario
	patched, _ := compare.WithRole(main.Setup, engine.SetupPatched)
	failure := resultOf(main).Extended.Landmarks.Failure
	byHand := func(length int) address.Address { return address.Of(s, main.Setup, main.Schedule[:length]) }
	starts := map[string][]address.Address{
		"own run":    {byHand(failure / 2), byHand(failure).AtStep(failure / 2)},
		"comparison": {main.Beside(patched), main.Beside(patched).Looking(address.Display{Run: "b"})},
	}
	for length := failure - 1; length > 0 && starts["failure in the tail"] == nil; length-- {
		if resultOf(byHand(length)).Extended.Landmarks.Failure > length {
			starts["failure in the tail"] = []address.Address{byHand(length)}
		}
	}
	for _, preset := range s.Presets {
		run := parseLink(t, main.Page()+"?p="+preset.Name)
		isPassing := resultOf(run).Extended.Landmarks.Failure < 0 && len(run.Schedule) > 0
		if other := compare.Counterpart(run.Setup); isPassing && other.Exists() && len(starts["passing preset"]) < 2 {
			starts["passing preset"] = append(starts["passing preset"], run)
			starts["comparison"] = append(starts["comparison"], run.Beside(other.Setup))
		}
	}
	return starts
}

// The quick test has one run of each kind, from HDDS-16092.
func TestApplyFromEveryKindOfRun(t *testing.T) { testApplyFromEveryKindOfRun(t, firstCase) }

// A seeded change of one setting leads to a feasible run that has the change.
func testApplyFromEveryKindOfRun(t *testing.T, p portion) {
	const changesOfEachRun = 2
	runs := watchedRuns(t)
	quick := slices.IndexFunc(runs, func(run address.Address) bool { return run.Scenario.ID == "hdds-16092" })
	runs[0], runs[quick] = runs[quick], runs[0]
	for _, kind := range []string{"passing preset", "failure in the tail", "own run", "comparison"} {
		var starts []address.Address
		for _, main := range runs {
			starts = append(starts, startsOfApply(t, main)[kind]...)
		}
		random := rand.New(rand.NewPCG(18, 0))
		for _, from := range casesOf(p, starts) {
			page := follow(t, reading(), from.String())
			choices := otherChoices(page)
			for _, i := range random.Perm(len(choices))[:min(len(choices), changesOfEachRun)] {
				t.Run(fmt.Sprint(kind, ",", from.Scenario.ID, ",", choices[i]), func(t *testing.T) {
					checkFeasible(t, from, applyOnPage(t, page, choices[i]), choices[i])
				})
			}
		}
	}
}

// checkFeasible checks the link to which a choice has led from an address.
func checkFeasible(t *testing.T, from address.Address, link, choice string) {
	to := parseLink(t, link)
	first, second := to.Setup, to.Given(to.Compares())
	key, value, _ := strings.Cut(choice, "=")
	if !to.Shown().Is(key, value) {
		t.Errorf("from %s, Apply leads to %s, which lacks the change", from, link)
	}
	if apart := assess.Settings(first, second); apart != "" {
		t.Errorf("from %s, Apply leads to %s, whose runs differ in %s", from, link, apart)
	}
	if to.Compares() != from.Compares() && compare.Counterpart(first).Exists() {
		t.Errorf("from %s, Apply leads to %s, which has another number of runs", from, link)
	}
	unpatched, _ := compare.WithRole(first, engine.SetupUnpatched)
	var runs []engine.Trace
	for _, setup := range []engine.Setup{unpatched, first, second} {
		runs = append(runs, engine.Replay(setup.Machine(), to.Schedule))
	}
	for step := 1; step <= len(to.Schedule); step++ {
		if !slices.ContainsFunc(runs, func(run engine.Trace) bool { return run.Steps[step].Happened() }) {
			t.Errorf("from %s, Apply leads to %s, where no version takes step %d", from, link, step)
			break
		}
	}
	if boxes := boxesOf(t, link); strings.Contains(boxes, infeasible) {
		t.Errorf("from %s, Apply leads to %s, whose boxes say %q", from, link, boxes)
	}
}

// infeasible is what the sentence of a box says about a step that no version can take.
const infeasible = "cannot happen at that point"

// A link with another setting replays the events. It is the control case for the word that the sweep looks for.
func TestSetCanLeadToInfeasibleRun(t *testing.T) {
	page := read(t, "/s/hdds-17579?v=reads.leader-only&p=control")
	if boxes := find(page, ".endings").text(); !strings.Contains(boxes, infeasible) {
		t.Errorf("the boxes say %q, want %q", boxes, infeasible)
	}
}

// Apply ends a vote. So it leads where it would have led without the vote, and keeps the rest of the run.
func TestApplyDuringAVote(t *testing.T) {
	for query, choice := range map[string]string{
		"hdds-17458?k=14&p=report":           "oms=3",
		"hdds-17579?k=12&p=lesson":           "reads=leader-only",
		"hdds-17579?k=12&w=patched&p=lesson": "reads=leader-only",
	} {
		vote := "/s/" + strings.Replace(query, "?", "/vote?", 1)
		if got, want := apply(t, vote, choice), apply(t, "/s/"+query, choice); got != want {
			t.Errorf("from %s, Apply leads to %s, want %s", vote, got, want)
		}
		if strings.Contains(read(t, vote), `name="vote"`) {
			t.Errorf("%s sends the field that keeps the events", vote)
		}
	}
}

// The ticket of HDDS-17579 says that the patch leaves allow-follower and local-lease reads open. Each needs a server
// option too, so without that the patched run passes, and must lead on to the gap.
func TestNoteNamesGapOfTheSettings(t *testing.T) {
	const (
		unpatched = "/s/hdds-17579?p=lesson"
		patched   = "/s/hdds-17579?v=om1.term-check.om2.term-check&p=lesson"
		compared  = "/s/hdds-17579?w=patched&p=lesson"
	)
	for _, c := range []struct{ from, choice, preset, further string }{
		{from: patched, choice: "reads=allow-follower", preset: "limit", further: "“reads through Ratis” (off here)"},
		{from: patched, choice: "reads=linearizable", preset: "limit", further: "“reads through Ratis” (off here)"},
		{from: patched, choice: "reads=local-lease", preset: "limit-lease", further: "“local-lease reads” (off here)"},
		{from: patched, choice: "reads=no-hint", preset: "limit-no-hint", further: "The ticket does not mention this."},
		{from: compared, choice: "reads=allow-follower", preset: "limit", further: "“reads through Ratis” (off here)"},
		{from: unpatched, choice: "reads=local-lease"},
		{from: compared, choice: "crash=on"},
	} {
		link := apply(t, c.from, c.choice)
		page := read(t, link)
		if got := firstCapture(hrefOf(page, "gap-preset"), `p=([\w-]+)`); got != c.preset {
			t.Errorf("%s links to the gap %q, want %q", link, got, c.preset)
		}
		if note := find(page, ".patch-limit").text(); !strings.Contains(note, c.further) {
			t.Errorf("%s has the note %q, want %q in it", link, note, c.further)
		}
	}
}
