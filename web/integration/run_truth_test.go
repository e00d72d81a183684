//go:build long

package integration

import (
	"slices"
	"strings"
	"testing"
)

// stallInReport is the run to which the Report of HDDS-16832 links for its stall.
const stallInReport = "16832?v=a.add-always.b.add-always.c.add-always.cut.on.crash.on&e=" + ringOfThree +
	".ct3.w1.r1-2.c1.l2.a1.a2.w1.r1-2.c1.l2.a1.a2.w1.r1-2.c1.l2.a1.a2.sn1.hl3.n1-3.in3.el2.r2-1.c2.l1.cf1.cf2.cx1.w2"

// boxLabels returns the sign and the label of each version's box, on a page or in a saved one.
func boxLabels(page string) (all []string) {
	for _, box := range find(page, ".endings small").each() {
		all = append(all, strings.TrimSpace(box.find("i").text()+" "+box.find("[aria-hidden]").text()))
	}
	return all
}

const (
	noFailure = "no failure in this run"
	diverge   = "✕ OMs diverge"
	deletes   = "✓ all delete the bucket"
)

func TestBoxesAnswerOneQuestion(t *testing.T) {
	t.Parallel()
	for link, want := range map[string][]string{
		"17458":                               {"▲ can fail from here", "✓ cannot fail from here"},
		"17458?k=15&p=report&i=26":            {noFailure, noFailure},
		"17458?p=patched&v=crash.on&e=cx2":    {diverge, deletes},
		"17458?v=om2.wait&k=15&p=report":      {diverge, deletes, "▲ passes; another run fails"},
		"17458?p=control-together&k=0":        {noFailure, noFailure},
		"17458?p=control-together&k=17":       {noFailure, noFailure},
		"17458?p=control-together&k=20":       {noFailure, noFailure},
		"17458?p=control-together&a=99":       {noFailure, noFailure},
		"16810?p=patched-b":                   {"✕ false BCSID", "✓ no false BCSID"},
		"16832?p=control-not-behind&k=44":     {"▲ no failure, but a defect", "✓ provider has all peers"},
		stallInReport:                         {"▲ a different bug remains", "▲ a different bug remains"},
		"17579?v=cut.on&e=ct1&x=ending":       {"waits for an election", "waits for an election"},
		"17458?v=om1.wait&e=" + splitsUpgrade: {"▲ no failure, but a defect", deletes, diverge},
	} {
		page := readSettled(t, "/s/hdds-"+link)
		if got := boxLabels(page); !slices.Equal(got, want) || strings.Contains(mustFind(t, page, "#why-panel").text(), "safe") {
			t.Errorf("%s has the boxes %q, want %q", link, got, want)
		}
	}
}

// splitsUpgrade makes two OMs diverge only if one of them has the patch.
const splitsUpgrade = "a1.a1.a1.a1.a2.a2.a2.a2.s1.f1.f1.f1.i1.r1"

// readSettled returns a step page after all of its searches.
func readSettled(t *testing.T, link string) string {
	t.Helper()
	path, query, _ := strings.Cut(link, "?")
	return read(t, get(reading(), path+"/ending?"+query).Header.Get("Location"))
}

// TestStoryAddsOnlyWhatTheBoxesLack reads the story's paragraph on versions at failures that the patch does not simply cure.
func TestStoryAddsOnlyWhatTheBoxesLack(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ link, scope, says string }{
		{link: "16810?p=limit", scope: "only-patched", says: "SCM never closes the container"},
		{link: "13086?p=report", scope: "only-patched", says: "d4"},
		{link: "17458?v=om1.wait&e=" + splitsUpgrade, scope: "lacks-patch", says: "om2 needs the patch"},
		{link: "17458?v=om2.wait&k=15&p=report", scope: "other-order", says: "This run passes, but another one fails"},
		{link: "16810?p=limit-order"}, // unpatched, another node violates the same property
		{link: "16804?p=limit"},
		{link: "17579?p=linearizable"},
	} {
		page := readSettled(t, "/s/hdds-"+c.link)
		paragraph := find(page, "[data-scope]")
		if paragraph.attr("data-scope") != c.scope || !strings.Contains(paragraph.text(), c.says) {
			t.Errorf("%s has %q, want the scope %q and %q", c.link, paragraph.markup(), c.scope, c.says)
		}
	}
}

func TestMixedVersionsLeadToTheirFailure(t *testing.T) {
	t.Parallel()
	const mixed = "/s/hdds-17458?v=om2.wait&p=report"
	for link, id := range map[string]string{mixed + "&k=15": "failing-order", mixed + "&a=99": "failing-sequel"} {
		page := readSettled(t, link)
		failure := hrefOf(page, id)
		if !strings.Contains(failure, "v=om2.wait&") {
			t.Errorf("%s leads to %q, want a run with v=om2.wait", link, failure)
		} else if !strings.Contains(read(t, failure), `class="verdict bad`) {
			t.Errorf("%s leads to %s, which shows no failure", link, failure)
		}
		if has(page, "#next-bug") {
			t.Errorf("%s leads to the next bug, want no such link", link)
		}
	}
}

// TestArrangedRunKeepsItsQuestion steps through the "What if" of HDDS-16832, and then leaves it.
func TestArrangedRunKeepsItsQuestion(t *testing.T) {
	t.Parallel()
	whatIf := readSettled(t, hrefOf(read(t, "/s/hdds-16832?k=52&p=report"), "other-order"))
	moved := readSettled(t, "/s/hdds-17458?k=15&p=report&i=26")
	for _, page := range []string{whatIf, readSettled(t, hrefOf(whatIf, "go-back")), readSettled(t, hrefOf(moved, "go-back"))} {
		if boxes := find(page, ".endings"); !givesEndings(boxes) || !strings.Contains(boxes.text(), "No failure in this run") {
			t.Errorf("%s has the boxes %q, want endings that include “No failure in this run”", formQuery(page), boxLabels(page))
		}
	}
	start := read(t, "/s/hdds-17458?e=a1.a1&k=0&x=ending")
	left := hrefOf(start, "on-a2")
	kept := hrefOf(start, "on-a1")
	if strings.Contains(left, "ending") || !strings.Contains(kept, "ending") {
		t.Errorf("another event leads to %s, and the next one to %s; want x=ending in the second link only", left, kept)
	}
}

func TestSavedOutlookNamesItsStep(t *testing.T) {
	t.Parallel()
	got := boxLabels(read(t, "/s/hdds-"+strings.Replace(stallInReport, "?", "/embed?", 1)))
	if len(got) != 2 {
		t.Fatalf("the saved stall has the boxes %q, want two", got)
	}
	if want := "▲ a different bug remains"; !strings.HasPrefix(got[0], want) {
		t.Errorf("the first box says %q, want it to begin with %q", got[0], want)
	}
	if got[1] != got[0] {
		t.Errorf("the second box says %q, want %q like the first", got[1], got[0])
	}
	got = boxLabels(read(t, "/s/hdds-17458/embed?e=a1.a2"))
	if want := []string{"▲ can fail from step 2", "✓ cannot fail from step 2"}; !slices.Equal(got, want) {
		t.Errorf("a saved run that can still fail has the boxes %q, want %q", got, want)
	}
}

func TestOnlyWhatThePatchAvoidsReproducesTheTicket(t *testing.T) {
	t.Parallel()
	for link, want := range map[string]bool{
		"17458?e=a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.a2.a2.a2.a2":        true,
		"17579?v=lease.on.reads.no-hint&e=w1.r1-2.c1.h1.a1.el2.rd2-n": false,
		"16810?v=d1-start.gone-b0&e=st2-1-3.f2-1.rp2-1-1.ra2":         false,
	} {
		page := read(t, "/s/hdds-"+link)
		if !strings.Contains(page, `class="verdict bad`) {
			t.Errorf("%s is headed %q, want a failure", link, headlineOf(page))
		}
		if got := strings.Contains(page, "This run reproduces"); got != want {
			t.Errorf("%s says that it reproduces the ticket: %t, want %t", link, got, want)
		}
	}
}

func TestFutilePatchIsNotGreen(t *testing.T) {
	t.Parallel()
	for link, want := range map[string]int{"16832?p=null-check": 0, "16832?p=patched": 2} {
		if got := find(read(t, "/s/hdds-"+link), ".num.effect"); len(got) != want {
			t.Errorf("%s has %d green dots in its story and timeline, want %d", link, len(got), want)
		}
	}
}

// TestStoryNamesSettingsThatFail uses versions that pass in the default settings, or in the ticket's.
func TestStoryNamesSettingsThatFail(t *testing.T) {
	for target, want := range map[string]string{
		"/s/hdds-16810?v=d2.cap.d3.cap&k=12&p=report":                          "d1-start.b1-only",
		"/s/kafka-kip-101?v=b2.kip-101&p=report":                               "crashes.3",
		"/s/hdds-16804?v=d1.term-in-key&p=lesson":                              "threads.2",
		"/s/hdds-16810?v=d1.cap-never.d2.cap-never.d3.cap-never&k=12&p=report": "",
	} {
		r := get(reading(), target)
		if to := r.Header.Get("Location"); to != "" {
			r = get(reading(), to)
		}
		_, told, _ := strings.Cut(body(t, r), `<p data-scope="other-order">`)
		told, _, _ = strings.Cut(told, "</p>")
		if !strings.Contains(told, want) || (told == "") != (want == "") {
			t.Errorf("%s says %q, want a link with %q", target, told, want)
		}
	}
}

func TestSafeOutlookNamesItsStart(t *testing.T) {
	for _, link := range []string{"17579?e=el2", "17458?v=om1.wait.om2.wait"} {
		claims := captures(strings.ToLower(readSettled(t, "/s/hdds-"+link)), `([^"<>]*no interleaving fails [wf][^"<>]*)`)
		lacksScope := func(claim string) bool {
			return !strings.Contains(claim, "from here") || !strings.Contains(claim, "these settings")
		}
		if claims == nil || slices.ContainsFunc(claims, lacksScope) {
			t.Errorf("%s says %q, want at least one claim, each with its scope", link, claims)
		}
	}
}

// TestCheckKeepsTheScopeOfItsSearch uses a patch that fails in 18 of 30 initial states, of which the table has one.
func TestCheckKeepsTheScopeOfItsSearch(t *testing.T) {
	page := text(read(t, "/s/hdds-16810/check"))
	for _, scope := range []string{"but adds a failure", "some do with two commits on d3", "Added or made worse"} {
		if !strings.Contains(page, scope) {
			t.Errorf("Check lacks %q", scope)
		}
	}
}

func TestBoundDoesNotDenyADefect(t *testing.T) {
	const link = "/s/hdds-16832?v=ratis.master&e=st1.w1.bs2.l2.r1-2.l2.cf2.r1-2.c1.a1.r1-2.c1.l2.cf1.a2.cf2.w1.w1.w1.sn1.r1-2.c1.l2.r1-2"
	if page := readSettled(t, link); !strings.Contains(page, "no failure within") || strings.Contains(page, "cannot happen within") {
		t.Errorf("the provider of om1 lacks om2, but the page says %q", find(page, ".endings").text())
	}
}

// The list of versions has no labels, so its sentences must give the verdict.
func TestListedVersionsSayInconclusive(t *testing.T) {
	page := read(t, "/s/hdds-17458?e=f1")
	for _, version := range mustFind(t, page, ".alts > li").texts() {
		if !strings.Contains(version, "Inconclusive") {
			t.Errorf("a version is listed as %q, want it to be called inconclusive", version)
		}
	}
}

// The story gives the reason only for the selected box, so the other box must carry its own.
func TestInconclusiveBoxGivesItsReason(t *testing.T) {
	const reason = "Inconclusive. Step 1 cannot happen at that point"
	box := find(read(t, "/s/hdds-17458?e=f1"), "#ending-second")
	if name := box.find(".sr").text(); name != reason {
		t.Errorf("a screen reader says %q, want %q", name, reason)
	}
	for _, line := range []string{"b", "small"} {
		if tooltip := box.find(line).attr("title"); tooltip != "Patched: "+reason {
			t.Errorf("the line <%s> has the tooltip %q, want %q", line, tooltip, "Patched: "+reason)
		}
	}
}
