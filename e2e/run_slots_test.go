//go:build browser

package e2e_test

import (
	"fmt"
	"testing"

	"interleave/scenarios"

	"github.com/chromedp/chromedp/kb"

	"interleave/e2e/sweep"
)

// slotBoxes lists where each slot and its button stand in their node. The halves of a split button count as one.
const slotBoxes = `[...document.querySelectorAll(".stage .event-slot")].flatMap((slot) => {
	const foot = slot.closest(".events").getBoundingClientRect();
	const node = slot.closest(".node").getBoundingClientRect();
	return [[slot, slot], [slot.firstElementChild, slot.lastElementChild]].map((ends) => {
		const [first, last] = ends.map((e) => e.getBoundingClientRect());
		return [first.left - node.left, first.top - foot.top, last.right - first.left, last.height].map(Math.round).join(" ");
	});
}).join("; ")`

// TestSlotsHoldStill checks that the slots have the same boxes all along the run of each report.
func TestSlotsHoldStill(t *testing.T) { testSlotsHoldStill(t, sweep.Sample) }

func testSlotsHoldStill(t *testing.T, cases sweep.Portion) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	for _, s := range sweep.Cases(cases, scenarios.All()) {
		_, schedule, _ := s.Preset("report")
		first := map[[2]int]string{}
		for _, step := range []int{0, len(schedule) / 2, len(schedule) - 1} {
			tb.open(fmt.Sprintf("%s/s/%s?k=%d&p=report", base, s.ID, step))
			tb.wait(".event-slot>.planned")
			for _, size := range [][2]int{{1280, 720}, {390, 844}} {
				tb.size(size[0], size[1])
				if size[0] == 1280 && !eval[bool](tb, `document.querySelector(".stage").getBoundingClientRect().bottom <= document.getElementById("schedule").getBoundingClientRect().top`) {
					t.Errorf("%s: the timeline covers the diagram at step %d", s.ID, step)
				}
				if boxes := eval[string](tb, slotBoxes); step == 0 {
					first[size] = boxes
				} else if boxes != first[size] {
					t.Errorf("%s at %v: the slots have moved at step %d:\n%s\n%s", s.ID, size, step, first[size], boxes)
				}
			}
		}
	}
}

// TestSlotKeepsItsKind presses one slot until it is empty, by mouse and by keyboard.
func TestSlotKeepsItsKind(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		base := common(t)
		tb := newTab(t, s)
		tb.open(base + "/s/hdds-17458")
		settled(tb, s)
		for n := 1; n <= 4; n++ {
			if s == scriptOn && n > 1 {
				tb.press(kb.Enter)
			} else {
				tb.click("#slot-om2-1>.event")
			}
			tb.wait(fmt.Sprintf(`#view[data-step="%d"]`, n))
		}
		tb.awaitsAddress(at(base, "e=a2.a2.a2.a2"))
		if s == scriptOn {
			want(t, "the slot that has the keyboard", eval[string](tb, `document.activeElement.parentElement.id`), "slot-om2-1")
		}
		want(t, "the text of an idle slot", tb.text("#slot-om2-1>[aria-disabled][data-tip]"), "Apply")
		tb.click("#events-om2-button")
		tb.wait("#events-om2:popover-open .off")
		says(t, tb, "#events-om2 .off", "om2 applies the next entry")
	})
}

// TestElectionTakesAnIdleSlot crashes the leader of the last term that the bound allows, and elects another.
func TestElectionTakesAnIdleSlot(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	openLive(tb, base+"/s/hdds-17579?v=crash.on&e=el2.cx2")
	tb.click(".event-slot>#on-el1-3")
	tb.wait(`#view[data-step="3"]`)
	says(t, tb, ".passing", "is now 3")
}

// TestLabelMovesNothing checks that a label, which comes after its step, leaves all commands where they are.
func TestLabelMovesNothing(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	openLive(tb, at(base, "k=14&p=report"))
	tb.wait("#on-a2 .event-label.harms")
	const commands = `JSON.stringify([...document.querySelectorAll(".command")].map((e) => e.getBoundingClientRect()))`
	labelled := eval[string](tb, slotBoxes+"+"+commands)
	eval[int](tb, `(document.querySelectorAll(".event-label").forEach((e) => e.remove()), 0)`)
	want(t, "the boxes without labels", eval[string](tb, slotBoxes+"+"+commands), labelled)
}

// crampedCommands gives each whole button of a grid the sign of Next, and lists the commands that then come near a border.
const crampedCommands = `[...document.querySelectorAll(".boxes .grid > :not(.split) .command")].filter((command) => {
	command.parentElement.classList.add("planned");
	const range = document.createRange();
	range.selectNodeContents(command);
	const text = command.matches(".has-short") ? range.getBoundingClientRect() : command.getBoundingClientRect();
	const button = command.parentElement.getBoundingClientRect();
	return text.width > button.width - 6 || text.height > button.height - 4;
}).map((command) => command.textContent).join()`

func TestGridHasRoomForItsCommands(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	runs := []string{"16832?k=24&p=report", "16832?k=48&p=report", "16832?k=51&p=report", "17579?k=11&p=lesson", "17579?k=22&p=report"}
	for _, run := range runs {
		tb.open(base + "/s/hdds-" + run)
		tb.wait(".boxes .grid .command")
		for _, size := range [][2]int{{1366, 650}, {820, 1180}, {1280, 720}} {
			tb.size(size[0], size[1])
			want(t, fmt.Sprint("the cramped commands of ", run, size), eval[string](tb, crampedCommands), "")
		}
	}
}
