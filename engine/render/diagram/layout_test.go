package diagram

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"interleave/engine/internal/cssnumber"
	"interleave/engine/render/textwidth"
	"interleave/static"
)

// sheetSize returns the first number in the value that stage.css first gives to a property under a selector.
func sheetSize(t *testing.T, selector, property string) textwidth.Em {
	t.Helper()
	served := strings.NewReplacer(", ", ",", " > ", ">", `"`, "").Replace(selector)
	pattern := `[{},]` + regexp.QuoteMeta(served) + `\{(?:[^}]*;)?` + property + `:[^;\d]*([\d.]+)`
	m := regexp.MustCompile(pattern).FindStringSubmatch(static.Content("stage.css"))
	if m == nil {
		t.Fatalf("stage.css sets no %s for %s", property, selector)
	}
	size, err := strconv.ParseFloat(m[1], 64)
	if err != nil {
		t.Fatal(err)
	}
	return textwidth.Em(size)
}

// TestSheetsHaveThePlannedSizes compares each size that Go plans with the one that the browser draws.
func TestSheetsHaveThePlannedSizes(t *testing.T) {
	compare := func(name string, planned, drawn textwidth.Em) {
		if math.Abs(float64(planned-drawn)) > 0.001 {
			t.Errorf("%s is planned with %.2f, and drawn with %.2f; want the same size", name, planned, drawn)
		}
	}
	for _, c := range []struct {
		layout layout
		spare  textwidth.Em // planned beyond what is drawn, for the labels under a row and the captions of two runs
	}{
		{layout: slimLayout},
		{layout: broadLayout},
		{layout: narratedLayout},
		{layout: bareLayout, spare: 1.4},
		{layout: pairedLayout, spare: 1.9},
		{layout: flatLayout, spare: 4.1},
	} {
		block := ".stage." + c.layout.class + " .column-sections"
		compare("the box of "+block, c.layout.boxWidth, sheetSize(t, block, "--box-width"))
		compare("a row of "+block, c.layout.rowHeight-c.spare, sheetSize(t, block, "--gap-above-row")+sheetSize(t, block, "--row-height"))
	}
	const slim, fold = ".stage.slim .column-sections", ".stage .column-sections"
	const grid = ".stage.slim.gridded .column-sections"
	compare("the box of a grid", gridLayout.boxWidth, sheetSize(t, grid, "--box-width"))
	compare("the row of a grid", gridLayout.rowHeight, sheetSize(t, slim, "--gap-above-row")+sheetSize(t, grid, "--row-height"))
	compare("a low row", lowRowHeight-0.1, sheetSize(t, slim, "--gap-above-row")+sheetSize(t, slim, "--low-row-height"))
	compare("a row of the fold", laterRowHeight, sheetSize(t, fold, "--unboxed-gap")+sheetSize(t, fold, "--unboxed-height"))
	for _, c := range []struct {
		planned            textwidth.Em
		selector, property string
	}{
		{foldLineHeight, ".stage .more-places", "height"},
		{sentenceHeight, ".stage .sentences .reach", "height"},
		{columnGap, ".stage :is(.column > *, .spare)", "padding-left"},
		{spareShare, ".stage .entries :is(.place .thing, .heads > span).spare-slot", "--share"},
		{narrowShare, ".stage .tier > .narrow", "flex-grow"},
		{crowdedShare, ".stage .crowded > .narrow", "flex-grow"},
		{leastQueued, ".stage .queue .thing > :is(b, small)", "min-width"},
		{senderEdge, `.stage .place .thing[class*="sender"]`, "border-left"},
		{maxRows, fmt.Sprint(".stage .rows", maxRows), "--rows"},
	} {
		compare(c.selector, c.planned, sheetSize(t, c.selector, c.property))
	}
}

func TestSheetHasEveryNumber(t *testing.T) {
	sheet := static.Content("stage.css")
	for name, largest := range map[string]int{"width": 1000, "height": 1000, "count": 1000, "percent": 100} {
		for _, n := range []string{cssnumber.Format(0), cssnumber.Format(textwidth.Em(16.2)), cssnumber.Format(largest)} {
			if rule := fmt.Sprintf(`[data-%s="%s"]{--%[1]s:%[2]s}`, name, n); !strings.Contains(sheet, rule) {
				t.Errorf("stage.css lacks %s", rule)
			}
		}
	}
}
