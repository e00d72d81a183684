//go:build browser

package e2e_test

import "testing"

// Each window is so low that the outcome is below its first screen. Each link is one step before Play ends.
func TestPlayEndsWithTheOutcomeInSight(t *testing.T) {
	t.Parallel()
	const (
		failure    = ".stage .thing.harm.badged"
		cure       = ".stage .thing.cured.badged"
		allPatched = "16810?v=d1.cap.d2.cap.d3.cap&e=st1-2-3.f1-2.f1-3.sc1&k=18&p=report"
		onePatched = "16832?v=a.add-always&e=rl1.l3.a3.a3.a3.a3.a3&k=62&p=report"
	)
	upright, low, sideways := [2]int{390, 720}, [2]int{390, 600}, [2]int{844, 390}
	tb := newTab(t, scriptOn)
	tb.touch() // which makes the buttons higher
	for _, c := range []struct {
		name, link, outcome string
		size                [2]int
		opensEvents         bool
		reducesMotion       bool
	}{
		{name: "a failure", link: "16810?k=11&p=report", size: low, outcome: failure},
		{name: "the boxes would be cut", link: "16810?k=11&p=report", size: upright, outcome: failure},
		{name: "a cure", link: allPatched, size: low, outcome: cure},
		{name: "the window scrolls", link: "17458?k=14&p=report", size: sideways, outcome: failure},
		{name: "a cure while the window scrolls", link: allPatched, size: sideways, outcome: cure},
		{name: "one node is patched", link: onePatched, size: upright, outcome: ".stage .column .thing", opensEvents: true},
		{name: "Compare", link: "17458?k=14&w=patched&p=report", size: sideways, outcome: failure},
		{name: "Play jumps", link: "17458?k=14&p=report", size: sideways, outcome: failure, reducesMotion: true},
	} {
		t.Run(c.name, func(t *testing.T) {
			tb := tb.of(t)
			tb.size(c.size[0], c.size[1])
			tb.motion(!c.reducesMotion)
			openLive(tb, common(t)+"/s/hdds-"+c.link)
			if c.opensEvents {
				tb.click("#show-events")
			}
			step := tb.attr("#view", "data-step")
			tb.click("#play")
			tb.wait("html:not([data-plays], [data-busy]) #view:not([data-step='" + step + "'])")
			want(t, "whether "+c.outcome+" is in sight", countInSight(tb, c.outcome) > 0, true)
			const boxEdges = ".ending :is(b, small)"
			if inSight := countInSight(tb, boxEdges); inSight > 0 {
				want(t, "the lines of the boxes that are in sight", inSight, len(tb.texts(boxEdges)))
			}
		})
	}
}

// continued16810 is the last stop of the main button of HDDS-16810.
const continued16810 = "/s/hdds-16810?v=d1.adopt-any.d1-raise.tree-first.d2.adopt-any.d2-raise.tree-first.d3.adopt-any.d3-raise.tree-first" +
	".d1-start.4.d3-start.1.commands.3.failures.2&e=st2-1-3.f2-1.fr2-1-0.rp2-1-1.wt2.f2-3.rp2-3-0.wt2.ra2.sc2.st3-1-2.fr3-1-i.f3-2" +
	".rp3-2-1.wt3.sc3.st1-2-3.f1-2.f1-3.sc1.st1-2-3.st2-1-3.st3-1-2.f1-2.f1-3.f2-1.f3-1.rp2-1-0.rp3-1-0.wt2.ra2.wt3.ra3.sc1.f2-3" +
	".f3-2.sc2.sc3.st1-2-3.st2-1-3.st3-1-2.f1-2.f1-3.f2-1.f3-1.ra2.ra3.sc1.f2-3.f3-2.sc2.sc3&x=continues.patched-b"

// Three rows are a little too high for a phone that is held sideways, but their numbers are not.
func TestPlayEndsWithEachConvergedNumberInSight(t *testing.T) {
	t.Parallel()
	const numbersInSight = `[...document.querySelectorAll(".stage .column.foremost .thing b")].filter((e) => {
		const r = e.getBoundingClientRect();
		return [r.top + 2, r.bottom - 2].every((y) => e.closest(".place").contains(document.elementFromPoint(r.left + 2, y)));
	}).length`
	tb := newTab(t, scriptOn)
	tb.touch()
	tb.size(844, 390)
	tb.motion(false)
	openLive(tb, common(t)+continued16810+"&k=51")
	step := tb.attr("#view", "data-step")
	tb.click("#play")
	tb.wait("html:not([data-plays], [data-busy]) #view:not([data-step='" + step + "'])")
	want(t, "the BCSIDs in sight", eval[int](tb, numbersInSight), 3)
}

// countInSight counts the elements of which nothing is cut off or covered.
func countInSight(tb *tab, selector string) int {
	return eval[int](tb, `[...document.querySelectorAll(`+quote(selector)+`)].filter((e) => {
		const r = e.getBoundingClientRect();
		const part = e.closest(".place, .ending");
		return r.height > 0 && [r.top + 2, r.bottom - 2].every((y) => part.contains(document.elementFromPoint(r.left + r.width / 2, y)));
	}).length`)
}
