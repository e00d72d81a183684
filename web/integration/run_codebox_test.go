//go:build long

package integration

import (
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/verdict"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// In both runs, another fix than the patch passes, although Check has a failure for it.
func TestBoxAndCodeWarnTogether(t *testing.T) {
	t.Parallel()
	for name, link := range map[string]string{
		"the unpatched run has only a latent defect": "/s/hdds-17458?v=om1.wait-one.om2.wait-one&p=half-step",
		"the settings add a node":                    "/s/hdds-17579?v=om1.in-order.om2.in-order.om3.in-order&p=limit",
	} {
		t.Run(name, func(t *testing.T) {
			page := readSettled(t, link)
			if sign := selectedBoxSign(page); sign != "▲" {
				t.Errorf("the box of %s has the sign %q, want ▲", link, sign)
			}
			listed := selectedVersion(t, page)
			if listed.hasTick || !listed.showsFailingRun {
				t.Errorf("Code of %s lists %+v, want no ✓ and a link to the run that fails", link, listed)
			}
		})
	}
}

// The boxes of these runs give outlooks without ✓, so no box has judged the versions for an ending.
func TestCodeBesideAnOutlookHasTheSignOfTheEnding(t *testing.T) {
	t.Parallel()
	for _, settings := range []string{"", ".crash.on"} {
		query := "v=a.put-first.b.put-first.c.put-first" + settings + "&e=" + ringOfThree
		at, err := address.Parse(listed(), "/s/hdds-16832", query)
		if err != nil {
			t.Fatal(err)
		}
		want := verdict.OfEnding(analysis.Analyze(analysis.Searching(t.Context()), at)).Own().Sign == analysis.Good
		if got := selectedVersion(t, readSettled(t, "/s/hdds-16832?"+query)).hasTick; got != want {
			t.Errorf("Code of %s has ✓ for the selected version: %v, want %v", at, got, want)
		}
	}
}

// selectedBoxSign returns the sign in the box of a page's own versions.
func selectedBoxSign(page string) string {
	return find(page, ".ending.selected i").text()
}

// selectedVersion returns the row of Code that has a page's own versions.
func selectedVersion(t *testing.T, page string) listedVersion {
	t.Helper()
	rows := versionRows(page)
	i := slices.IndexFunc(rows, func(row selection) bool { return row.has("small:matches(^selected$)") })
	if i < 0 {
		t.Fatalf("Code lists %+v, want one of them selected", listedVersions(page))
	}
	return parseVersionRow(rows[i])
}

func TestStallLinksToItsRun(t *testing.T) {
	t.Parallel()
	const link = "/s/hdds-16832?v=a.add-always.b.add-always.c.add-always&e=" + ringOfThree
	page := readSettled(t, link)
	stall := find(page, "[data-topic=ending] a").attr("href")
	if !strings.Contains(stall, "p=limit-waiting") {
		t.Errorf("with the boxes %q, the story ends with a link to %q, want the preset limit-waiting", boxLabels(page), stall)
	}
}

// The headline and the story warn of the other run, so the box must not look harmless.
func TestRejectedFixWarnsOfAnotherRun(t *testing.T) {
	t.Parallel()
	const link = "/s/hdds-16804?v=d1.term-in-key&p=lesson"
	if got, want := boxLabels(readSettled(t, link))[2], "▲ passes; another run fails"; got != want {
		t.Errorf("the third box of %s says %q, want %q", link, got, want)
	}
}

// The ticket suggests the null check as an addition to the patch.
func TestNullCheckIsNotCalledRejected(t *testing.T) {
	t.Parallel()
	isRejected := regexp.MustCompile(`\(rejected\)|ticket rejects (“|it)|is not the fix`)
	for link, want := range map[string]bool{
		"/s/hdds-16832?p=null-check":                 false,
		"/s/hdds-16832?v=a.null-check&p=rebootstrap": false,
		"/s/hdds-16832/check":                        false,
		"/s/hdds-17458?p=naive":                      true,
		"/s/hdds-17458/check":                        true,
	} {
		page := read(t, link)
		if !strings.HasSuffix(link, "/check") {
			page = readSettled(t, link)
		}
		if found := isRejected.FindString(text(page)); (found != "") != want {
			t.Errorf("%s calls a version rejected with %q, want such words: %v", link, found, want)
		}
	}
}

func TestBoxSaysRejectedOnce(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		versions string
		want     int
	}{
		"in its title":                 {versions: "om1.cache-over-db.om2.cache-over-db", want: 1},
		"another run fails with a mix": {versions: "om1.cache-over-db.om2.wait", want: 0},
	} {
		link := "/s/hdds-17458?v=" + c.versions + "&k=15&p=report"
		box := mustFind(t, readSettled(t, link), "#ending-third")
		visible := box.find("b").text() + " " + box.find("[aria-hidden]").text()
		if count := strings.Count(visible, "rejected"); count != c.want {
			t.Errorf("%s: the third box of %s shows %q, want “rejected” %d times", name, link, visible, c.want)
		}
		wantText(t, "the sentence of the third box of "+link, box.text(), "reject")
	}
}
