//go:build long

package integration

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// settingsMenuOf returns the keys of the main settings, and then a line for each fold.
func settingsMenuOf(page string) (lines []string) {
	keysOf := func(fields selection) string {
		return strings.ReplaceAll(strings.Join(fields.attrs("name"), " "), "set.", "")
	}
	lines = []string{keysOf(find(page, "#setup select:not(details *)"))}
	for _, fold := range find(page, "#setup details").each() {
		line := fold.find("summary").text() + ": " + keysOf(fold.find("select"))
		if fold.is("[open]") {
			line = "open " + line
		}
		lines = append(lines, line)
	}
	return lines
}

func TestSettingsMenuBeginsWithWhatMatters(t *testing.T) {
	for link, want := range map[string][]string{
		"/s/hdds-17579?p=lesson": {
			"reads write third option",
			"Faults (4): stall pause cut crash",
			"Bounds (6): oms before after prefill terms permits",
			"Other settings (8): lease service first skip om1-index om2-index om1-queue om2-queue",
		},
		"/s/hdds-16832?p=report": {"scale peers purge decommission", "Faults (2): cut crash", "Other settings (2): ratis overlap"},
		"/s/hdds-16832?v=crash.on&p=report": {
			"scale peers purge decommission",
			"open Faults (2): cut crash",
			"Other settings (2): ratis overlap",
		},
		"/s/kafka-kip-101?p=report": {"brokers records crashes losses"}, // too few to fold
	} {
		if diff := cmp.Diff(want, settingsMenuOf(read(t, link))); diff != "" {
			t.Errorf("the settings of %s (-want +got):\n%s", link, diff)
		}
	}
	for link, want := range map[string]string{
		"/s/hdds-17458?p=report": "log entry5 guard split",
		"/s/hdds-16804?p=lesson": "kinds net time stale-leader",
		"/s/hdds-16810?p=report": "d1-start d3-start layout d2-start",
	} {
		if got := settingsMenuOf(read(t, link))[0]; got != want {
			t.Errorf("the main settings of %s are %q, want %q", link, got, want)
		}
	}
}

func TestSettingsMenuHidesWhatDoesNotApply(t *testing.T) {
	for link, want := range map[string]bool{"/s/hdds-17458": false, "/s/hdds-17458?v=oms.3": true} {
		if got := has(read(t, link), "#set-om3-ids"); got != want {
			t.Errorf("%s has the setting of om3: %t, want %t", link, got, want)
		}
	}
}
