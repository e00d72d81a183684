package integration

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
)

var (
	// eventSlot matches the place of a button, which has two links if the button is split.
	eventSlot = regexp.MustCompile(`(?s)class="event-slot.*?</div>`)
	// markedMenu matches the menu of a node whose button has a sign.
	markedMenu = regexp.MustCompile(`(?s)class="node-menu[^>]*><b class="(?:event-label|menu-mark">▶).*?</section>`)
	// eventLink matches an event in either of them: its classes, its target and its content.
	eventLink = regexp.MustCompile(`(?s)<a class="(event[^"]*)" href="([^"]*)"(.*?)</a>`)
)

// advisedPress returns where the event leads that a reader would press to cause the harm.
func advisedPress(page string) string {
	var buttons [][]string
	for _, part := range slices.Concat(eventSlot.FindAllString(page, -1), markedMenu.FindAllString(page, -1)) {
		buttons = append(buttons, eventLink.FindAllStringSubmatch(part, -1)...)
	}
	for _, sign := range []string{"event-label harms", "event-label towards", "event-label example", "planned"} {
		for _, b := range buttons {
			if strings.Contains(b[1]+b[3], sign) {
				return b[2]
			}
		}
	}
	return ""
}

// TestLabelsLeadToHarm begins with the empty run in the settings of each report, and opens only menus with a sign.
func TestLabelsLeadToHarm(t *testing.T) { testLabelsLeadToHarm(t, listed()[:1]) }

func testLabelsLeadToHarm(t *testing.T, cases []*engine.Scenario) {
	const maxPresses = 100
	for _, s := range cases {
		setup, _, _ := s.Preset("report")
		at := address.Of(s, setup, nil).String()
		presses := 0
		for page := read(t, at); !strings.Contains(page, `class="verdict bad`); page = read(t, at) {
			next := advisedPress(page)
			presses++
			if next == "" || presses > maxPresses {
				t.Errorf("%s: no sign leads to the harm after %d presses", at, presses)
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
