//go:build browser

package e2e_test

import (
	"fmt"
	"testing"
)

// TestWebKit takes the journey in Safari's engine: as it is, and without the anchors and popovers that
// older Safaris lack.
func TestWebKit(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, features, has string }{
		{"current", "", "true true"},
		{"without anchors", "-CSSAnchorPositioning", "false true"},
		{"without anchors and popovers", "-CSSAnchorPositioning,-PopoverAttribute", "false false"},
	} {
		t.Run(c.name, func(t *testing.T) {
			base := common(t)
			r := startWebKit(t, c.features)
			want(t, "its support of anchors and popovers", r.evaluate(hasAnchors+` + " " + ("popover" in HTMLElement.prototype)`), c.has)
			takeJourney(t, r, base)
		})
	}
}

// TestWebKitUnpacksWhileLeaving stops a page's loads, as following a link does, while it unpacks an answer.
func TestWebKitUnpacksWhileLeaving(t *testing.T) {
	t.Parallel()
	r := startWebKit(t, "")
	r.open(common(t) + journeyStart)
	r.evaluate("String(" + keepNoSteps + ")")
	r.evaluate(`(window.DecompressionStream = new Proxy(DecompressionStream, {construct(Real, format) {
		window.DecompressionStream = Real;
		(async () => {
			for (let turn = 0; turn < 20; turn++) await stop(); // the reading begins within a few promises
			document.body.dataset.stopped = "";
		})();
		return new Real(...format);
	}}), "")`)
	r.click("#go-forward")
	r.wait(`[data-stopped] #view[data-step="3"]`)
}

// WebKit lets a page copy only during the click, but the link of a note that was just edited comes later.
func TestWebKitCopiesEditedWalkthrough(t *testing.T) {
	t.Parallel()
	r := startWebKit(t, "")
	r.open(common(t) + journeyStart)
	r.click("[popovertarget=share]")
	r.click("#share-write")
	r.evaluate(`(window.edit = () => {
		const title = document.getElementById("note-title");
		title.value += "a";
		title.dispatchEvent(new Event("input", {bubbles: true}));
	}, edit(), addEventListener("click", edit, true), "")`)
	r.click("#note-copy")
	r.wait("#note-says:not(:empty)")
	want(t, "what the editor says", r.evaluate(`document.getElementById("note-says").textContent`), "Copied.")
}

// TestFirefox takes the journey in Firefox, and then follows a class.
func TestFirefox(t *testing.T) {
	t.Parallel()
	base := common(t)
	teacher := newTab(t, scriptOn)
	student := startFirefox(t, 768)
	takeJourney(t, student, base)

	teacher.open(base + journeyStart)
	teacher.click(more)
	teacher.click("#class")
	teacher.shows("2")
	student.open(teacher.location())
	student.wait(`#view[data-step="2"]`)
	teacher.click("#go-forward")
	student.wait(`#view[data-step="3"]`)
}

// testWebKit lets the engine of a static site take steps that no prerendered page has.
func (s *staticSite) testWebKit(t *testing.T) {
	r := startWebKit(t, "")
	r.open(at(s.base, "e=a1.a2&k=1"))
	r.wait(`html[data-engine=ready] #view[data-step="1"]`)
	r.click(`.stage .event-slot>.event[data-event="a1"]`)
	r.wait(`#view[data-step="2"]`)
	served := digestAttribute.FindString(get(t, at(common(t), "e=a1.a1")))
	r.wait("#view[" + served + "]")
	switchPatchOn(r)
}

const (
	journeyStart = "/s/hdds-17458?k=2&p=report"
	hasAnchors   = `CSS.supports("position-area", "bottom")`
)

// takeJourney uses the step page where browsers are known to differ.
func takeJourney(t *testing.T, r remote, base string) {
	r.open(base + journeyStart)
	for i, menu := range []string{"events-om2", "presets"} {
		r.click("#go-forward") // it leaves the menus stale
		r.wait(fmt.Sprintf(`#view[data-step="%d"]`, 3+i))
		wantMenuBesideButton(r, menu)
	}
	wantTipBesideControl(r, ".stage .event-slot>.event[data-tip]")
	switchPatchOn(r)

	r.open(base + "/s/hdds-17458?k=2&p=report")
	r.evaluate(recordSlides)
	for step := 3; step <= 7; step++ {
		r.click("#go-forward")
		r.wait(fmt.Sprintf(`#view[data-step="%d"]`, step))
	}
	want(t, "the shelves onto which the purge slides", r.evaluate(slides), purgesWay)

	r.open(base + "/s/hdds-17458?k=15&p=report")
	r.drag("#schedule .lines", "{x: box.left + box.width / 4, y: box.bottom - 3}", "{x: box.right - 3, y: box.top + 3}")
	want(t, "the text that a drag along the timeline selects", r.evaluate("`${getSelection()}`"), "")

	wantUnderlined := func(marked string) {
		r.wait(marked)
		want(t, "the number of "+marked+" without an underline", r.evaluate(fmt.Sprintf(`String([...document.querySelectorAll(%s)].filter(e =>
			![e, ...e.querySelectorAll("*")].some(part => getComputedStyle(part).textDecorationLine === "underline")).length)`, quote(marked))), "0")
	}
	r.open(base + "/s/hdds-16810?k=12&p=report")
	wantUnderlined(".verdict dfn[aria-description]") // the diagram's terms have a line only under the pointer
	r.open(base + "/s/hdds-17458?k=15&p=report")
	r.click("#side-by-side")
	r.wait(".stage .thing.apart")
	want(t, "the number of different cells without an outline", r.evaluate(`String([...document.querySelectorAll(".thing.apart:not(.badged)")]
		.filter(e => getComputedStyle(e).borderTopColor !== getComputedStyle(e).color).length)`), "0")

	r.open(base + journeyStart)
	r.click("#play")
	r.wait(`#view:not([data-step="2"])`)

	wantScaledSlide(r, base)
}

// wantScaledSlide presents a run, expects it to fill the window's width or height, and opens a menu on it.
func wantScaledSlide(r remote, base string) {
	r.t.Helper()
	const toggle = `String(document.getElementById("present").click())`
	r.open(base + journeyStart)
	r.wait("html[data-scripted]")
	r.evaluate(toggle)
	r.await("the slide", `(box => {
		const isScaled = Math.abs(Math.min(innerWidth - box.width, innerHeight - box.height)) < 1;
		return isScaled && document.body.offsetWidth === 1280 ? "" : JSON.stringify(box);
	})(document.body.getBoundingClientRect())`)
	wantMenuBesideButton(r, "events-om2")
	r.evaluate(toggle)
	r.wait("html:not([data-present])")
}

func switchPatchOn(r remote) {
	r.t.Helper()
	r.click("[data-node=om2] .switch[aria-checked=false]")
	r.wait("[data-node=om2] .switch[aria-checked=true]")
}

// whyNotBeside is a function that says why a box is not in the window and near a control, or gives "".
const whyNotBeside = `(box, control) => {
	const near = 24, at = control.getBoundingClientRect();
	const distance = Math.max(box.left - at.right, at.left - box.right, box.top - at.bottom, at.top - box.bottom);
	const leavesWindow = box.left < 0 || box.top < 0 || box.right > innerWidth || box.bottom > innerHeight;
	if (leavesWindow) return "it leaves the window: " + JSON.stringify(box);
	return distance <= near ? "" : "it is " + distance + " px from its control";
}`

// wantMenuBesideButton opens a menu, expects it to stay open while it is filled, and closes it.
func wantMenuBesideButton(r remote, id string) {
	r.t.Helper()
	button := "[popovertarget=" + id + "]"
	open := "#" + id + ":is(:popover-open,.popped)"
	r.click(button)
	r.wait(open + ">[data-part]:not([data-stale])")
	r.await("the menu "+id, fmt.Sprintf(`(%s)(document.querySelector(%s).getBoundingClientRect(), aimed)`, whyNotBeside, quote(open)))
	r.pressEscape()
	r.wait("#" + id + ":not(:is(:popover-open,.popped))")
}

// wantTipBesideControl points at a control. A tip is a pseudo-element, whose box only its insets tell.
// Those of an anchored one are relative to its anchor, so it only has to appear.
func wantTipBesideControl(r remote, selector string) {
	r.t.Helper()
	r.mouse(r.aim(selector))
	r.await("the tip of "+selector, fmt.Sprintf(`(tip => {
		const [left, top, width, height] = [tip.left, tip.top, tip.width, tip.height].map(parseFloat);
		if (tip.position !== "fixed" || !height) return "there is none";
		return %s ? "" : (%s)(new DOMRect(left, top, width, height), aimed);
	})(getComputedStyle(aimed, "::after"))`, hasAnchors, whyNotBeside))
}
