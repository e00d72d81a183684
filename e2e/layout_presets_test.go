//go:build browser

package e2e_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/e2e/sweep"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/enginetest"
	"interleave/engine/teach/walkthrough"
	"interleave/scenarios"
)

// presetState returns the link to the failure of a preset, or else to its last step. Without the preset's name,
// the page would be that of a reader's own run.
func presetState(s *engine.Scenario, name string) string {
	setup, schedule, _ := s.Preset(name)
	at, ok := analysis.Extend(nil, setup, schedule).Failure()
	if !ok {
		at = address.Of(s, setup, schedule)
	}
	at.Preset = name
	return at.String()
}

// TestEveryPresetFits visits all presets on two small laptops. Those that readers meet first must not
// scroll, and neither must the empty run of a ticket. A rare preset may, if its failure stays in sight.
// The quick test leaves out the rare presets.
func TestEveryPresetFits(t *testing.T) { testEveryPresetFits(t, sweep.Sample) }

func testEveryPresetFits(t *testing.T, p sweep.Portion) {
	t.Parallel()
	const leastFitting = 127 // of the rare presets
	base := common(t)
	tb := newTab(t, scriptOff)
	sizes := [][2]int{{1366, 650}, {1280, 720}}
	fits := func(path string) bool {
		tb.open(base + path)
		overflow := ""
		tb.atEachSize(sizes, func(size [2]int) {
			want(t, fmt.Sprint("the faults of ", path, size), eval[string](tb, diagramFaults), "")
			overflow += scrolled(tb, ".mid")
		})
		return overflow == ""
	}
	fitting := 0
	for _, s := range scenarios.All() {
		isTicket := slices.Contains(tickets, s.ID)
		if isTicket && p == sweep.Sample {
			want(t, "whether the empty run of "+s.ID+" fits", fits("/s/"+s.ID), true)
		}
		for _, preset := range s.Presets {
			isMain := isTicket && slices.Contains([]string{"report", "lesson", "patched", "converges"}, preset.Name)
			if !p.Takes(isMain) {
				continue
			}
			switch {
			case fits(presetState(s, preset.Name)):
				fitting++
			case isMain:
				t.Errorf("%s?p=%s scrolls", s.ID, preset.Name)
			default:
				t.Logf("%s?p=%s scrolls", s.ID, preset.Name)
			}
		}
	}
	if p == sweep.Rest && fitting < leastFitting {
		t.Errorf("%d rare presets fit, want at least %d", fitting, leastFitting)
	}
}

func TestTasksAndEmbedNeedNoScrolling(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	check := func(path string, sizes ...[2]int) {
		tb.open(base + path)
		for _, size := range sizes {
			tb.size(size[0], size[1])
			want(t, fmt.Sprint("the faults of ", path, size), eval[string](tb, diagramFaults), "")
			wantInSight(t, tb, ".stage")
		}
	}
	for _, s := range scenarios.All() {
		for _, c := range s.Challenges {
			if c.IsTask() {
				check("/s/"+s.ID+"/challenge/"+c.Name, [2]int{1280, 720}, [2]int{1366, 650})
			}
		}
	}
	check("/s/hdds-17458/embed?k=15&p=report", [2]int{1000, 600})
}

// TestChaptersFit visits the main chapters of all walkthroughs, before and after the reader's turn.
func TestChaptersFit(t *testing.T) { testChaptersFit(t, sweep.Sample) }

func testChaptersFit(t *testing.T, p sweep.Portion) {
	t.Parallel()
	const isStacked = `[...document.querySelectorAll(".stage .column-sections")].some((e) => getComputedStyle(e).display === "flex")`
	const moved = `[...document.querySelectorAll(".narrated .column:not(.folded)")].filter((e) => getComputedStyle(e).order !== "0").map((e) => e.dataset.column).join()`
	base := common(t)
	tb := newTab(t, scriptOff)
	laptop := [2]int{1280, 720}
	phone := [2]int{390, 844}
	check := func(path string) {
		tb.open(base + path)
		tb.atEachSize([][2]int{laptop, {1366, 650}, {820, 1180}, phone}, func(size [2]int) {
			if size == laptop {
				want(t, "whether a laptop stacks the columns of "+path, eval[bool](tb, isStacked), false)
				return
			}
			want(t, fmt.Sprint("the faults of ", path, size), eval[string](tb, diagramFaults), "")
			if size == phone {
				want(t, "whether a phone stacks the columns of "+path, eval[bool](tb, isStacked), tb.exists(".replicas"))
				want(t, "the columns that a phone moves in "+path, eval[string](tb, moved), "")
			}
		})
	}
	var paths []string
	for _, s := range scenarios.All() {
		w, err := walkthrough.Read(s)
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range w.Chapters[:w.Main()] {
			path := "/s/" + s.ID + "/walk/" + c.Name
			paths = append(paths, path)
			if c.Waits() {
				paths = append(paths, path+"?answer="+address.Revealed)
			}
		}
	}
	for _, path := range sweep.Cases(p, paths) {
		check(path)
	}
}

func TestSavedPagesFit(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	tb.size(1366, 650)
	for _, s := range scenarios.All() {
		name := filepath.Join(t.TempDir(), "run.html")
		if err := os.WriteFile(name, []byte(saved(t, base, s.ID, "html", "")), 0o600); err != nil {
			t.Fatal(err)
		}
		tb.open("file://" + name)
		wantInSight(t, tb, ".stage")
	}
}

var firstViolation = regexp.MustCompile(`data-violations="(\d+)`)

// A saved comparison has its runs side by side, so its cells are narrower than on any other page.
func TestSavedComparisonsFit(t *testing.T) { testSavedComparisonsFit(t, sweep.Sample) }

func testSavedComparisonsFit(t *testing.T, cases sweep.Portion) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	for _, s := range sweep.Cases(cases, scenarios.All()) {
		if !slices.Contains(tickets, s.ID) {
			continue
		}
		setup, events, err := s.Preset(engine.ReportPresetName)
		if err != nil {
			t.Fatal(err)
		}
		pair := address.Of(s, setup, events).Beside(compare.Counterpart(setup).Setup)
		page := get(t, common(t)+pair.Page()+"/export?format=html&"+pair.Query())
		failure := firstViolation.FindStringSubmatch(page)
		if failure == nil {
			t.Fatalf("the saved comparison of %s names no violation", s.ID)
		}
		tb.open(fileURL(t, page) + "#s" + failure[1])
		tb.wait(".stage .harm")
		tb.atEachSize([][2]int{{1280, 720}, {1366, 650}, {1440, 780}}, func(size [2]int) {
			faults := strings.Split(eval[string](tb, diagramFaults), "; ")
			isCut := func(fault string) bool { return strings.HasPrefix(fault, "outside its box") }
			if slices.ContainsFunc(faults, isCut) {
				t.Errorf("the saved comparison of %s at %v has the faults %q, want each text inside its box", s.ID, size, faults)
			}
		})
	}
}

// TestRandomStatesFit draws seeded states with faults and mixed versions.
func TestRandomStatesFit(t *testing.T) { testRandomStatesFit(t, sweep.Sample) }

func testRandomStatesFit(t *testing.T, p sweep.Portion) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	var links []string
	for _, s := range scenarios.All() {
		random := rand.New(rand.NewPCG(8, 5))
		for range 6 {
			links = append(links, enginetest.RandomRun(s, random).String())
		}
	}
	for _, link := range sweep.Cases(p, links) {
		tb.open(base + link)
		tb.atEachSize([][2]int{{1280, 720}, {1920, 950}, {820, 1180}, {390, 844}}, func(size [2]int) {
			if faults := eval[string](tb, diagramFaults); faults != "" {
				t.Errorf("%s at %v has layout faults, want none: %s", link, size, faults)
			}
		})
	}
}

// TestPhonePointsToAChange takes a step that changes only a folded place, and follows the pointer to it.
func TestPhonePointsToAChange(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(390, 844)
	openLive(tb, common(t)+"/s/hdds-16810?k=12&p=report")
	tb.click("#show-events")
	wantInSight(t, tb, ".dock [data-node=d3] .event-slot > .event", ".harm.badged")
	tb.click("#go-forward")
	awaitText(tb, "#offscreen", "Merkle tree")
	// The controls grow without a step, as they do when a class ends.
	eval[string](tb, `document.querySelector(".time").style.paddingTop = "24px"`)
	const isAboveDock = `offscreen.getBoundingClientRect().bottom <= document.querySelector(".dock").getBoundingClientRect().top`
	tb.awaits("the pointer above the buttons", func() bool { return eval[bool](tb, isAboveDock) })
	tb.click("#offscreen")
	wantInSight(t, tb, "[data-place=merkle-tree] .changed", ".dock .planned")
}

// The cards of HDDS-16804 are taller than a phone, so one node's buttons are out of sight.
func TestPhonePointsToTheEventsOfACard(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	tb.size(390, 844)
	openLive(tb, base+"/s/hdds-16804/vote?e=s1-2-r")
	wantInSight(t, tb, "[data-node=d1] .event-slot > .event") // a vote has no timeline, so they fit
	tb.size(390, 664)                                         // with the bars of the browser
	openLive(tb, base+"/s/hdds-16804/vote?e=s1-2-r")
	awaitText(tb, "#offscreen", "The events of d1")
	tb.click("#offscreen")
	wantInSight(t, tb, "[data-node=d1] .event-slot > .event")

	tb.size(390, 844)
	openLive(tb, base+"/s/hdds-16804?k=3&p=lesson")
	want(t, "whether a button points to events that are not shown", tb.exists("#offscreen"), false)
	tb.click("#show-events")
	awaitText(tb, "#offscreen", "The events of")
}

func TestPhonePointsBetweenComparedRuns(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(390, 844)
	openLive(tb, common(t)+"/s/hdds-16832?k=52&w=a.add-always.b.add-always.c.add-always&p=report")
	awaitText(tb, "#offscreen", "The other run: Patched")
	tb.click("#offscreen")
	wantInSight(t, tb, ".pair > :last-child > h2")
	awaitText(tb, "#offscreen", "Unpatched: “Checkpoint install” on om1")
}

func TestPhoneKeepsASwitchInSight(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(390, 844)
	openLive(tb, common(t)+"/s/hdds-17458?k=15&p=report") // om1 acts next
	tb.click("#show-events")
	tb.click("[data-node=om2] .switch")
	tb.wait("[data-node=om2] .switch[aria-checked=true]")
	want(t, "whether the switch is in the window", eval[bool](tb, `document.querySelector("[data-node=om2] .switch").getBoundingClientRect().right <= innerWidth`), true)
}

func TestFoldedChangeGetsAMarkAndNoPointer(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(1440, 780)
	openLive(tb, common(t)+"/s/hdds-16810?p=patched")
	awaitText(tb, ".more-places mark", "Scan")
	want(t, "whether a button points to it", tb.exists("#offscreen"), false)
}

func TestSentenceOfAMarkHasRoom(t *testing.T) {
	t.Parallel()
	const misplaced = `[...document.querySelectorAll(".sentences .index")].filter((label) => {
		const box = label.getBoundingClientRect();
		return box.left < label.closest(".sentences").getBoundingClientRect().left || box.right > document.body.clientWidth;
	}).map((label) => label.textContent).join()`
	tb := newTab(t, scriptOn)
	openLive(tb, common(t)+"/s/hdds-17579?k=11&p=lesson")
	tb.wait(".sentences .index")
	for _, width := range []int{1280, 390} {
		tb.size(width, 720)
		if got := eval[string](tb, misplaced); got != "" {
			t.Errorf("at %d px, %q begins before its log or ends outside the window", width, got)
		}
	}
}
