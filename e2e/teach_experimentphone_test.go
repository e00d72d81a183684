//go:build browser

package e2e_test

import (
	"testing"

	"interleave/engine/teach/walkthrough"
	"interleave/scenarios"
)

// floatingFaults is a script that lists the controls and values over which a button floats.
const floatingFaults = `(() => {
	const touch = ` + boxesTouch + `;
	const pointer = document.getElementById("offscreen");
	if (!pointer) return "";
	const bar = pointer.closest(".turns");
	return [...(bar ?? document.getElementById("board")).querySelectorAll("a, button, .thing")]
		.filter((part) => part !== pointer && part.checkVisibility({visibilityProperty: true}))
		.filter((part) => touch(part.getBoundingClientRect(), pointer.getBoundingClientRect(), 1))
		.map((part) => part.textContent).join(", ");
})()`

// TestEveryExperimentOnAPhone reads each experiment, goes on to its grid, and tries its last cell.
func TestEveryExperimentOnAPhone(t *testing.T) {
	t.Parallel()
	const pills = `[...document.querySelectorAll(".dock .node")].filter((node) => node.checkVisibility()).map((node) => node.dataset.node).join()`
	tb := newTab(t, scriptOn)
	tb.size(390, 844)
	links := experimentLinks(t)
	if len(links) < 10 {
		t.Fatalf("the walkthroughs have %d experiments, want at least 10", len(links))
	}
	for _, link := range links {
		openLive(tb, common(t)+link)
		wantInSight(t, tb, ".stage .front")
		wantGridOrPointer(t, tb)
		eval[bool](tb, `!document.getElementById("experiment").scrollIntoView()`)
		tb.awaits("a grid without a pointer", func() bool { return !tb.exists("#offscreen") })

		before := eval[string](tb, pills)
		cell := "#" + eval[string](tb, `[...document.querySelectorAll(".trial.untried")].at(-1).id`)
		tb.click(cell)
		tb.wait("#view:not([data-way]) " + cell + "[aria-current]")
		wantInSight(t, tb, ".happened", ".stage .place", ".stage .node", "#turn-next")
		wantTextOrPointer(t, tb, ".says", "Why")
		want(t, "the boxes of the nodes after Try in "+link, eval[string](tb, pills), before)
	}
}

// wantGridOrPointer checks that the first cell to predict is in sight, or that a pointer leads to it and to its
// instruction.
func wantGridOrPointer(t *testing.T, tb *tab) {
	t.Helper()
	const cell = ".trial-cell > .predict"
	isInSight := eval[bool](tb, `((cell) => {
		const box = cell.getBoundingClientRect();
		return cell.contains(document.elementFromPoint(box.left + box.width / 2, box.top + 20));
	})(document.querySelector(`+quote(cell)+`))`)
	if isInSight {
		return
	}
	awaitText(tb, "#offscreen", "Predict")
	want(t, "what the pointer covers in "+tb.location(), eval[string](tb, floatingFaults), "")
	tb.click("#offscreen")
	wantInSight(t, tb, "#marking", cell)
}

// The diagram of this experiment is the tallest, and its failure is in the last row.
func TestPhoneShowsTheFailureOfATrial(t *testing.T) {
	t.Parallel()
	const chapter = "/s/hdds-16810/walk/asks-first"
	const failure = ".stage .thing.harm.badged"
	const cause = ".stage .thing.cause"
	tb := newTab(t, scriptOn)
	tb.size(390, 844)
	openLive(tb, common(t)+chapter)
	tb.click("#try-oldgap")
	tb.wait("#view:not([data-way]) #try-oldgap[aria-current]")
	wantInSight(t, tb, ".happened", failure, cause)

	openLive(tb, common(t)+chapter+"?answer=oldgap")
	wantInSight(t, tb, ".happened", failure, cause)
}

// wantTextOrPointer checks that the first line of a text is in sight. If it is not, a pointer with a label has to lead
// to the text, and must cover nothing.
func wantTextOrPointer(t *testing.T, tb *tab, text, label string) {
	t.Helper()
	beginsInSight := eval[bool](tb, `((text) => {
		const box = text.getBoundingClientRect();
		return [4, 20].every((below) => text.contains(document.elementFromPoint(box.left + 8, box.top + below)));
	})(document.querySelector(`+quote(text)+`))`)
	if beginsInSight {
		return
	}
	awaitText(tb, "#offscreen", label)
	want(t, "what the pointer covers in "+tb.location(), eval[string](tb, floatingFaults), "")
	tb.click("#offscreen")
	wantInSight(t, tb, text)
}

// experimentLinks returns the paths of all chapters that have an experiment.
func experimentLinks(t *testing.T) (links []string) {
	t.Helper()
	for _, s := range scenarios.All() {
		if !walkthrough.Has(s) {
			continue
		}
		whole, err := walkthrough.Read(s)
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range whole.Chapters {
			if c.Experiment != nil {
				links = append(links, "/s/"+s.ID+"/walk/"+c.Name)
			}
		}
	}
	return links
}

// A student has no bar with Back and Next, so the pointer takes its place. It leads to the vote, and then leaves.
func TestStudentVotesOnAPhone(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, common(t)+"/s/hdds-16810/walk/asks-first")
	student := newTab(t, scriptOn)
	student.size(390, 844)
	openLive(student, classroom)
	awaitText(student, "#offscreen", "Predict")
	wantInSight(t, student, ".stage .front")
	student.click("#offscreen")
	wantInSight(t, student, "#marking", ".predict")
	want(t, "whether a button floats over the grid", student.exists("#offscreen"), false)
	student.click("#mark-none")
	awaitText(teacher, "#present-now", "1 of 1 has voted")

	teacher.click("#turn-next")
	student.wait("#view:not([data-way]) .trial[aria-current]")
	wantInSight(t, student, ".happened", ".stage .place")
}
