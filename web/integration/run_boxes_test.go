//go:build long

package integration

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
)

// TestBoxesKeepTheirQuestion flips each combination of patch switches at the failure of a report's
// main runs.
func TestBoxesKeepTheirQuestion(t *testing.T) { testBoxesKeepTheirQuestion(t, firstCase) }

func testBoxesKeepTheirQuestion(t *testing.T, p portion) {
	for _, s := range casesOf(p, listed()) {
		for _, preset := range []string{engine.ReportPresetName, "shortest", "lesson"} {
			setup, schedule, err := s.Preset(preset)
			if err != nil || s.Draft {
				continue
			}
			failure, ok := analysis.Extend(nil, setup, schedule).Failure()
			setups := patchCombinations(t, setup)
			if !ok || len(setups) < 2 {
				t.Fatalf("%s, %s: fails: %v, with %d combinations; want a failure and at least 2 combinations",
					s.ID, preset, ok, len(setups))
			}
			for _, flipped := range setups {
				link := failure.WithSetup(flipped).String()
				if boxes := find(read(t, link), ".endings"); !givesEndings(boxes) || !strings.Contains(boxes.text(), "Unpatched") {
					t.Errorf("%s lacks an ending: %s", link, boxes.markup())
				}
			}
		}
	}
}

func givesEndings(boxes selection) bool {
	return len(boxes.find("[data-outcome]")) >= 2 && !boxes.has("[data-outlook], [data-outcome=unfit], .pending")
}

func boxesOf(t *testing.T, link string) string {
	t.Helper()
	return mustFind(t, follow(t, reading(), link), ".endings").text()
}

// patchCombinations returns an unpatched setup with each subset of its components patched.
func patchCombinations(t *testing.T, unpatched engine.Setup) []engine.Setup {
	t.Helper()
	all := []engine.Setup{unpatched}
	for _, p := range compare.Patches(unpatched) {
		for _, setup := range all {
			with, err := setup.With(engine.Assignment{Key: p.Switch.Key, Choice: p.Choice})
			if err != nil {
				t.Fatal(err)
			}
			all = append(all, with)
		}
	}
	return all
}

func TestBoxesClaimOnlyWhatIsKnown(t *testing.T) {
	for _, c := range []struct{ link, want, not string }{
		{"16804?v=containers.11.threads.10.sends.22.net.queue&e=s1-1-r", "Not all interleavings", "Not known"},
		{"16804?v=kinds.ec&p=report", "cannot happen", "No failure"},
		{"17458?v=crash.on&e=a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.a2.a2.a2.a2.cx1.cx2", "no OM is running", "No failure"},
	} {
		boxes := boxesOf(t, "/s/hdds-"+c.link)
		wantText(t, "the outlook of "+c.link, boxes, c.want)
		wantNoText(t, "the outlook of "+c.link, boxes, c.not, "✓")
	}
}

// TestSafeOutlookNamesItsScope matters since a node's menu offers faults that the search has left out.
func TestSafeOutlookNamesItsScope(t *testing.T) {
	failing, safe, _ := strings.Cut(boxesOf(t, "/s/hdds-17458?e=a1"), "Patched")
	if strings.Contains(failing, "these settings") || !strings.Contains(safe, "these settings") {
		t.Errorf("the failing box is %s\nand the safe box is %s\nwant “these settings” in the safe box only", failing, safe)
	}
}
