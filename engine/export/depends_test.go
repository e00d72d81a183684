package export_test

import (
	"regexp"
	"slices"
	"testing"
)

// The ShiViz log orders steps that depend on each other without a message. Here om1 and om2 exchange no
// message, but two steps of om2 depend on om1, because they violate a property about both.
func TestDependences(t *testing.T) {
	log := file(t, "shiviz", at(t, "hdds-17458", "p=report")).Content
	knows := ""
	steps := []string{}
	for _, line := range regexp.MustCompile(`(?m)^om2 \{("om1":\d+)?.*\} step (\d+)`).FindAllStringSubmatch(log, -1) {
		if line[1] != knows {
			knows = line[1]
			steps = append(steps, line[2])
		}
	}
	if want := []string{"15", "27"}; !slices.Equal(steps, want) {
		t.Errorf("om2 learns of om1 in steps %v, want %v:\n%s", steps, want, log)
	}
}
