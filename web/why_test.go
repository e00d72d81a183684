package web_test

import (
	"strings"
	"testing"
)

// TestOrderAndCode checks which pages have the row "Order", and how many diffs.
func TestOrderAndCode(t *testing.T) {
	for _, c := range []struct {
		path, marks string
		diffs       int
	}{
		{"hdds-17458?k=15&p=report", "15 26", 1},
		{"hdds-17458?k=15&w=patched&p=report", "15 26", 2},
		{"hdds-16810?k=12&p=report", "9 14", 1},
		{"hdds-16832?k=52&p=report", "49", 1},
		{"hdds-17458?p=control", "", 1},
		{"hdds-17458/about", "", 3},
		{"hdds-17458/vote?k=14&p=report", "", 0},
		{"hdds-17458/challenge/lesson", "", 0},
	} {
		page := read(t, "/s/"+c.path)
		marks, diffs := strings.Join(captures(page, `id="order" data-marks-steps="([^"]*)"`), ","), strings.Count(page, `class="pseudocode"`)
		if marks != c.marks || diffs != c.diffs || marks != "" && strings.Contains(page, `id="escape"`) {
			t.Errorf("%+v: got the marks %q and %d diffs, or a second order", c, marks, diffs)
		}
	}
}

func TestWhyHasOneFold(t *testing.T) {
	_, why, _ := strings.Cut(read(t, "/s/hdds-16810/why?k=12&p=report"), `id="why-panel"`)
	why, _, _ = strings.Cut(why, `<details class="tab"`)
	_, fold, _ := strings.Cut(why, "<details")
	if folds := strings.Count(why, "<details"); folds != 1 || !strings.Contains(fold, `id="no-return"`) {
		t.Errorf("there are %d folds, or the first lacks the point of no return", folds)
	}
}
