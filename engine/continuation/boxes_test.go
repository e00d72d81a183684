package continuation_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/continuation"
)

// lastStop returns the end of the run to which the continuations of a run lead, and whether it has a follow-up.
func lastStop(at address.Address) (end address.Address, hasFollowUp bool) {
	for {
		result := analysis.Analyze(backend, at)
		c := continuation.WithFollowUp(backend, result.Extended)
		if result.Extended.Landmarks.Failure < 0 {
			c = continuation.PastBound(backend, result.Extended)
		}
		if !c.IsSet() {
			return at, hasFollowUp
		}
		at = c.Address(result).AtStep(len(c.Events))
		hasFollowUp = c.FollowUp.IsFollowUp()
	}
}

func linkTo(t *testing.T, link string) address.Address {
	t.Helper()
	path, query, _ := strings.Cut(link, "?")
	at, err := address.Parse(reports, path, query)
	if err != nil {
		t.Fatal(err)
	}
	return at
}

func boxesOf(at address.Address) []analysis.VersionResult {
	return analysis.Analyze(backend, at).InEachVersion(true).Versions
}

// click returns the address to which a switch of versions leads, as the next request reads it.
func click(t *testing.T, at address.Address, setup engine.Setup) address.Address {
	t.Helper()
	return linkTo(t, analysis.Analyze(backend, at).Switched(at.WithSetup(setup)).String())
}

func finalBCSIDs(run *analysis.ExtendedRun) string {
	var values []string
	for _, node := range []string{"d1", "d2", "d3"} {
		cell, _ := run.Trace.View(run.Trace.Len()).Cell(node + "/container/bcsid")
		values = append(values, cell.Value)
	}
	return strings.Join(values, "/")
}

func TestBoxesReplayTheOrderOfTheirVersions(t *testing.T) {
	end, _ := lastStop(linkTo(t, "/s/hdds-16810?p=patched-b"))
	boxes := boxesOf(end)
	if len(boxes) != 3 {
		t.Fatalf("%s has %d boxes, want 3", end, len(boxes))
	}
	for i, want := range []struct{ code, bcsids string }{{"shipped", "4/2/4"}, {"cap", "4/2/2"}} {
		box := boxes[i]
		if box.Setup != compare.Plain(box.Setup) || !box.Setup.Is("d2", want.code) {
			t.Errorf("box %d has %s, want only the version %s", i, box.Setup.Label(), want.code)
		}
		if got := finalBCSIDs(box.Result.Extended); got != want.bcsids {
			t.Errorf("with %s, the run ends at %s, want %s", want.code, got, want.bcsids)
		}
		if !box.HasValidOrder {
			t.Errorf("with %s, %s has no valid order", want.code, box.Result.Address)
		}
	}
}

// d3 gets the new tree of d2 before d2 raises its BCSID. With the BCSID first, d3 gets the old tree, and pulls less.
func TestRunThatNeedsItsOrderHasNoOther(t *testing.T) {
	const link = "/s/hdds-16810?v=d1.cap.d2.cap.d3.cap.d2-raise.tree-first.d1-start.4&e=st2-1-3.f2-1.rp2-1-0.rp2-1-1.wt2.st3-2-1.f3-2.rp3-2-0.ra2"
	if boxesOf(linkTo(t, link))[1].HasValidOrder {
		t.Errorf("the patch alone has a valid order for %s, want none", link)
	}
}

func TestWayBackToTheFollowUpRestoresTheLink(t *testing.T) {
	end, _ := lastStop(linkTo(t, "/s/hdds-16810?p=patched-b"))
	if back := click(t, click(t, end, boxesOf(end)[1].Setup), end.Setup); back.String() != end.String() {
		t.Errorf("%s comes back as %s, want the same link", end, back)
	}
}

func TestOnlyAContinuedRunTakesTheNameOfAPreset(t *testing.T) {
	continued, _ := lastStop(linkTo(t, "/s/hdds-16810?p=patched-b"))
	borrowed := continued
	borrowed.Display.Continues = "report"
	for link, want := range map[string]string{
		continued.String():                      "patched-b",
		borrowed.String():                       "",
		"/s/hdds-17458?e=a1&x=continues.report": "",
	} {
		result := analysis.Analyze(backend, linkTo(t, link))
		if got, _ := result.Preset(); got != want {
			t.Errorf("%s has the preset %q, want %q", link, got, want)
		}
		if got := result.IsReordered(); got != (want != "") {
			t.Errorf("%s is reordered: %t, want %t", link, got, want != "")
		}
	}
}

func TestFollowUpAddsToTheReadersFixOrNamesIt(t *testing.T) {
	const race = "d1-start.4.d2-start.b1-only&e=st2-1-3.f2-1.rp2-1-0.ra2.st3-2-1.f3-2.rp3-2-1.ra3"
	const refusing = "om1.term-check-laf-reject.om2.term-check-laf-reject"
	for _, c := range []struct{ name, link, node, version, replaced string }{
		{name: "added", link: "/s/hdds-16810?v=d1.adopt-any.d2.adopt-any.d3.adopt-any." + race, node: "d1", version: "adopt-any"},
		{
			name: "replaced", link: "/s/hdds-17579?p=limit-no-hint&v=" + refusing,
			node: "om1", version: "term-check-lease-fix", replaced: "patch + refuse allow-follower reads",
		},
	} {
		got := continuation.WithFollowUp(backend, analysis.Analyze(backend, linkTo(t, c.link)).Extended)
		if !got.IsSet() {
			t.Errorf("%s: %s has no follow-up", c.name, c.link)
			continue
		}
		if version := got.Setup.Get(c.node); version != c.version {
			t.Errorf("%s: the follow-up gives %s the version %q, want %q", c.name, c.node, version, c.version)
		}
		if got.Replaced != c.replaced {
			t.Errorf("%s: the follow-up replaces %q, want %q", c.name, got.Replaced, c.replaced)
		}
	}
}

func TestTheBoundThatHasStoppedTheRunIsRaised(t *testing.T) {
	s := *engine.Find(reports, "hdds-16810")
	s.Budgets = slices.Insert(slices.Clone(s.Budgets), 0, engine.Budget{Setting: "failures", Again: engine.Again{Label: "Fail again"}})
	setup, events, _ := s.Preset("limit-failed-once")
	setup = compare.WithAllowed(setup, engine.Assignment{Key: "commands", Choice: "1"})
	c := continuation.PastBound(backend, backend.Extend(setup, events[:7]))
	if c.Raised.Setting != "commands" {
		t.Errorf("the continuation raises the bound %q, want commands", c.Raised.Setting)
	}
}
