//go:build long

package integration

import (
	"strings"
	"testing"

	"interleave/engine/analysis"
)

// TestEachWhatIfIsAnsweredTruly compares the answer of each preset with a replay of its other order.
func TestEachWhatIfIsAnsweredTruly(t *testing.T) {
	// Not parallel: a page skips its searches while another test's search runs.
	answered := 0
	for _, s := range listed() {
		for _, preset := range s.Presets {
			link := hrefOf(read(t, "/s/"+s.ID+"?p="+preset.Name), "other-order")
			if link == "" {
				continue
			}
			answered++
			at := parseLink(t, link)
			page := read(t, link)
			answer := headlineOf(page)
			f := analysis.Extend(nil, at.Setup, at.Schedule)
			if !strings.Contains(answer, "If ") || strings.Contains(answer, "can fail") != (f.Landmarks.Failure >= 0) {
				t.Errorf("%s %s: the answer is %q, want “If …”, with “can fail” only if the failing step, %d, is not negative",
					s.ID, preset.Name, answer, f.Landmarks.Failure)
			}
			strips := hrefOf(page, "other-moments")
			if strips != "" && !strings.Contains(find(read(t, strips), "#move-result").text(), "No failure") {
				t.Errorf("%s %s: %s does not avoid the failure", s.ID, preset.Name, strips)
			}
		}
	}
	if answered < 50 {
		t.Errorf("only %d presets ask a question", answered)
	}
}
