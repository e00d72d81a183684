package web_test

import (
	"strings"
	"testing"
)

// TestPatchTaskWantsATry checks when "Nobody can" is offered, and that a task lists one property.
func TestPatchTaskWantsATry(t *testing.T) {
	for query, want := range map[string]bool{"": false, "?e=a2": false, "?e=a2.a2.a2.a2": true} {
		page := read(t, "/s/hdds-17458/challenge/lesson-patched"+query)
		if got := strings.Contains(page, `id="nobody"`); got != want {
			t.Errorf("%q offers the answer: %v", query, got)
		}
		if got := strings.Count(page, `<li class="prop">`); got != 1 {
			t.Errorf("%q lists %d properties", query, got)
		}
	}
}
