package diagram

import (
	"fmt"
	"slices"
	"testing"
)

func TestArrowsShareLanesWithoutOverlap(t *testing.T) {
	wires := []wire{
		{x1: 80, x2: 20, sender: "n3", label: "vote"},
		{x1: 20, x2: 80, sender: "n1", label: "append"},
		{x1: 20, x2: 50, sender: "n1", label: "beat"},
		{x1: 50, x2: 20, sender: "n2", label: "no"},
	}
	assignSharedLanes(wires)
	var got []string
	for _, w := range wires {
		got = append(got, fmt.Sprintf("%.0f %.0f %s", w.lane, w.shared.x, w.shortLabel()))
	}
	if want := []string{"60 65 append", "60 35 beat", "22 0 ", "22 35 n3: vote; n2: no"}; !slices.Equal(got, want) {
		t.Errorf("lane, middle and text of the labels are %q, want %q", got, want)
	}
}
