//go:build long

package integration

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
)

// advisedPress returns where the event leads that a reader would press to cause the failure.
func advisedPress(page string) string {
	buttons := slices.Concat(
		find(page, ".event-slot a.event"),
		find(page, ".node-menu:has(.event-label, .menu-mark:matches(▶)) ~ .menu a.event"), // the menus with a sign
	)
	signs := []string{":has(.event-label.harms)", ":has(.event-label.towards)", ":has(.event-label.example)", ".planned, :has(.planned)"}
	for _, sign := range signs {
		for _, button := range buttons.each() {
			if button.is(sign) {
				return button.attr("href")
			}
		}
	}
	return ""
}

// TestLabelsLeadToFailure begins with the empty run in the settings of each report, and opens only menus with a sign.
func TestLabelsLeadToFailure(t *testing.T) { testLabelsLeadToFailure(t, listed()[:1]) }

func testLabelsLeadToFailure(t *testing.T, cases []*engine.Scenario) {
	const maxPresses = 100
	for _, s := range cases {
		setup, _, _ := s.Preset("report")
		at := address.Of(s, setup, nil).String()
		presses := 0
		for page := read(t, at); !strings.Contains(page, `class="verdict bad`); page = read(t, at) {
			next := advisedPress(page)
			presses++
			if next == "" || presses > maxPresses {
				t.Errorf("%s: no sign leads to the failure after %d presses", at, presses)
				break
			}
			at = next
		}
		t.Logf("%s: %d presses", s.ID, presses)
	}
}

// TestDecidingChoicesAreButtons checks that d3 offers both orders of its peers, whichever the run takes.
func TestDecidingChoicesAreButtons(t *testing.T) {
	for _, preset := range []string{"report", "control"} {
		page := read(t, "/s/hdds-16810?k=7&p="+preset)
		first := strings.Index(page, `id="on-st3-1-2"`)
		second := strings.Index(page, `id="on-st3-2-1"`)
		if first < 0 || second < first {
			t.Errorf("%s: the two buttons are at %d and %d; want st3-1-2 before st3-2-1", preset, first, second)
		}
	}
}
