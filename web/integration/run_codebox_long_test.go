//go:build long

package integration

import (
	"slices"
	"strings"
	"testing"

	"interleave/e2e/sweep"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
	"interleave/engine/explore/checkplan"
	"interleave/engine/explore/results"
	"interleave/engine/report/checktable"
)

// The box, Code and Check never disagree about a ✓, for any version that Code offers on a preset.
func TestLargeBoxAndCodeHaveOneVerdict(t *testing.T) { testBoxAndCodeHaveOneVerdict(t, sweep.Sample) }

func testBoxAndCodeHaveOneVerdict(t *testing.T, cases sweep.Portion) {
	for _, s := range listed() {
		t.Run(s.ID, func(t *testing.T) {
			t.Parallel()
			ticks := 0
			for _, preset := range sweep.Cases(cases, s.Presets) {
				ticks += checkVersionsOfPreset(t, s, preset.Name)
			}
			if ticks == 0 {
				t.Error("no version has ✓ on any preset, so the sweep shows nothing")
			}
		})
	}
}

// checkVersionsOfPreset opens each version that Code offers on the page of a preset.
func checkVersionsOfPreset(t *testing.T, s *engine.Scenario, preset string) (ticks int) {
	t.Helper()
	link := "/s/" + s.ID + "?p=" + preset
	for _, row := range versionRows(readSettled(t, link)) {
		offered := parseVersionRow(row)
		versionLink := linkOfVersionRow(t, link, row)
		page := readSettled(t, versionLink)
		if has(page, ".endings [data-outlook]") {
			continue // the preset has only settings, and no events
		}
		hasTick := selectedBoxSign(page) == "✓"
		if inCode := selectedVersion(t, page).hasTick; inCode != hasTick {
			t.Errorf("%s has ✓ in Code: %v, and the boxes %q; want ✓ in both or in neither", versionLink, inCode, boxLabels(page))
		}
		if offered.hasTick && !hasTick {
			t.Errorf("Code of %s has ✓ for %q, whose own page has the boxes %q", link, offered.title, boxLabels(page))
		}
		if hasTick && failsOnCheck(t, versionLink) {
			t.Errorf("%s has ✓, although its row on Check has ✕", versionLink)
		}
		if hasTick {
			ticks++
		}
	}
	return ticks
}

// linkOfVersionRow returns where the title of a row in Code leads from the page of a link.
func linkOfVersionRow(t *testing.T, link string, row selection) string {
	t.Helper()
	if href := row.find(".alt a").attr("href"); href != "" {
		return href
	}
	command := row.find(".alt [name=to]").attr("value")
	if command == "" { // the version is selected
		return link
	}
	path, query, _ := strings.Cut(link, "?")
	return get(reading(), path+"/go?"+query+"&to="+command).Header.Get("Location")
}

// failsOnCheck reports whether a link has another version than the patch, and Check's table has a failure for it.
func failsOnCheck(t *testing.T, link string) bool {
	t.Helper()
	path, query, _ := strings.Cut(link, "?")
	at, err := address.Parse(listed(), path, query)
	if err != nil {
		t.Fatal(err)
	}
	if patched, _ := compare.WithRole(at.Setup, engine.SetupPatched); patched == at.Setup {
		return false
	}
	table := checktable.New(at.Scenario)
	fails := func(row checkplan.Row) bool {
		return row.Has(at.Setup) && table.Judge(row, results.FindInTable).Failures != nil
	}
	return slices.ContainsFunc(table.Rows(), fails)
}
