//go:build long

package homeview

import "testing"

func TestLargeSearchChangesNoStatedOutcome(t *testing.T) {
	for _, sc := range reports() {
		if stated, _ := compareWithSearch(t, sc); stated == 0 {
			t.Errorf("no outcome of %s is stated", sc.ID)
		}
	}
}
