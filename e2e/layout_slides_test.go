//go:build browser

package e2e_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"interleave/e2e/sweep"
	"interleave/engine/address"
	"interleave/engine/teach/notes"
	"interleave/engine/teach/walkthrough"
	"interleave/scenarios"
)

// projectors are the windows in which a slide must look the same. The first has the size of the slide itself.
var projectors = [][2]int{{1280, 720}, {1024, 768}, {1093, 614}, {1920, 1080}, {2560, 1440}}

// A textLine is a line of text, with its box in the pixels of the page before scaling.
type textLine struct {
	Text                     string
	Left, Top, Right, Bottom float64
	IsClipped                bool // by the window, or by a box that scrolls or hides its overflow
}

// shownLines measures the lines of text on a page. Their boxes leave out the space above and below the letters.
const shownLines = `(() => {
	const page = document.body.getBoundingClientRect(), scale = page.width / document.body.offsetWidth;
	const intersect = (a, b) => ({left: Math.max(a.left, b.left), top: Math.max(a.top, b.top),
		right: Math.min(a.right, b.right), bottom: Math.min(a.bottom, b.bottom)});
	const sights = new Map([[document.documentElement, new DOMRect(0, 0, innerWidth, innerHeight)]]);
	// The part of the window in which an element's content shows. It is null if only a screen reader gets it.
	const sightOf = (e) => {
		if (sights.has(e)) return sights.get(e);
		const {clipPath, overflow, display} = getComputedStyle(e);
		let sight = clipPath === "none" ? sightOf(e.parentElement) : null;
		if (sight && overflow !== "visible" && display !== "contents") sight = intersect(sight, e.getBoundingClientRect());
		return sights.set(e, sight).get(e);
	};
	const lines = [], range = document.createRange();
	for (const w = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT); w.nextNode();) {
		const e = w.currentNode.parentElement, text = w.currentNode.data.trim();
		const isShown = text && e.checkVisibility({visibilityProperty: true, opacityProperty: true}) && !e.closest(".motion");
		const sight = isShown && sightOf(e);
		if (!sight) continue;
		range.selectNodeContents(w.currentNode);
		for (const {left, right, y, height} of range.getClientRects()) {
			const top = y + height / 5, bottom = y + height * 4 / 5;
			const isLeftOut = e.closest(".quote") && top >= sight.bottom; // the tip has it
			if (right - left < scale || isLeftOut) continue;
			lines.push({
				text,
				left: (left - page.left) / scale, top: (top - page.top) / scale,
				right: (right - page.left) / scale, bottom: (bottom - page.top) / scale,
				isClipped: Math.max(sight.left - left, sight.top - top, right - sight.right, bottom - sight.bottom) > scale,
			});
		}
	}
	return lines;
})()`

func (a textLine) overlaps(b textLine) bool {
	width := min(a.Right, b.Right) - max(a.Left, b.Left)
	height := min(a.Bottom, b.Bottom) - max(a.Top, b.Top)
	return width > 1 && height > 1
}

func (a textLine) coincides(b textLine) bool {
	return a.Text == b.Text && math.Hypot(a.Left-b.Left, a.Top-b.Top) < 1 && math.Abs(a.Right-b.Right) < 1
}

// textFaults names the lines that are clipped, or lie on another.
func textFaults(lines []textLine) string {
	var faults []string
	for i, line := range lines {
		if line.IsClipped {
			faults = append(faults, fmt.Sprintf("%.30q is clipped", line.Text))
		}
		if j := slices.IndexFunc(lines[:i], line.overlaps); j >= 0 {
			faults = append(faults, fmt.Sprintf("%.30q lies on %.30q", line.Text, lines[j].Text))
		}
	}
	return strings.Join(slices.Compact(faults), ", ")
}

// resize gives the window a size, and waits until the page has been told.
func resize(tb *tab, size [2]int) {
	tb.size(size[0], size[1])
	eval[bool](tb, `(dispatchEvent(new Event("resize")), true)`) // the browser's own comes only with its next frame
}

// checkSlide wants the same lines of text on each projector, with none clipped or overlapping.
func checkSlide(t *testing.T, tb *tab) {
	t.Helper()
	link := tb.location()
	var first []textLine
	for _, size := range projectors {
		resize(tb, size)
		lines := eval[[]textLine](tb, shownLines)
		if len(lines) == 0 {
			t.Fatalf("%s has no text at %v", link, size)
		}
		if slices.EqualFunc(lines, first, func(a, b textLine) bool { return a.coincides(b) && a.IsClipped == b.IsClipped }) {
			continue
		}
		want(t, fmt.Sprint("the faults of ", link, " at ", size), textFaults(lines), "")
		if first == nil {
			first = lines
		} else {
			t.Errorf("%s has another layout at %v than at %v", link, size, projectors[0])
		}
	}
	resize(tb, projectors[0])
}

// checkChapterSlides presents some chapters with a remote, and checks each slide, before and after its answer.
// The diagrams of the chapters in forClass must also be legible from the last row.
func checkChapterSlides(t *testing.T, chapters, forClass []address.Chapter) {
	const slide = `[location.href, document.documentElement.dataset.slide, document.querySelector("#elsewhere")?.open].join()`
	const smallestType = `Math.min(99, ...[...document.querySelectorAll(".mid .stage :not(.sr, .sent, .sr *, .sent *, .bugs *)")]
		.filter((e) => e.checkVisibility() && [...e.childNodes].some((n) => n.data?.trim()))
		.map((e) => parseFloat(getComputedStyle(e).fontSize)))`
	tb := newTab(t, scriptOn)
	tb.motion(false)
	tb.size(projectors[0][0], projectors[0][1])
	openLive(tb, common(t)+chapters[0].String())
	tb.press("f")
	for _, chapter := range chapters {
		isShown := func() bool { return eval[string](tb, "location.pathname") == chapter.String() }
		if !isShown() {
			openLive(tb, common(t)+chapter.String())
		}
		for slides := 0; slides == 0 || isShown(); slides++ {
			tb.wait("html[data-present]:not([data-busy]) #view:not([data-way])")
			checkSlide(t, tb)
			want(t, "the faults of the diagram of "+tb.location(), eval[string](tb, diagramFaults), "")
			if size := eval[float64](tb, smallestType); size < 15.95 && slices.Contains(forClass, chapter) {
				t.Errorf("the diagram of %s has text of %.1f px, want 16", tb.location(), size)
			}
			if !tb.exists("[aria-keyshortcuts~=n]") {
				break
			}
			before := eval[string](tb, slide)
			tb.press(kb.PageDown)
			tb.awaits("the next slide", func() bool { return eval[string](tb, slide) != before })
		}
	}
}

// lectureChapters returns the chapters of the built-in lectures, in their running order.
func lectureChapters(t *testing.T) (chapters []address.Chapter) {
	for _, lecture := range walkthrough.Lectures(scenarios.All()) {
		for _, stop := range lecture.Stops {
			chapters = append(chapters, stop.At)
		}
	}
	if len(chapters) == 0 {
		t.Fatal("no lecture has a chapter")
	}
	return chapters
}

func TestLectureSlides(t *testing.T) {
	t.Parallel()
	chapters := lectureChapters(t)
	checkChapterSlides(t, chapters, chapters)
}

// TestRunAndNotesAreSlides presents the failure of each report: on Run, and with a note.
func TestRunAndNotesAreSlides(t *testing.T) { testRunAndNotesAreSlides(t, sweep.Sample) }

func testRunAndNotesAreSlides(t *testing.T, p sweep.Portion) {
	t.Parallel()
	packed, err := notes.Draft{Notes: []notes.Note{{Title: "The failure", Text: "Here it is.", At: "p=report"}}}.Pack()
	if err != nil {
		t.Fatal(err)
	}
	tb := newTab(t, scriptOn)
	tb.motion(false)
	for _, s := range sweep.Cases(p, scenarios.All()) {
		for _, page := range []string{"?p=report", "/walk/shared-notes?text=" + packed} {
			openLive(tb, common(t)+"/s/"+s.ID+page)
			if !tb.exists("html[data-present]") {
				tb.press("f")
			}
			tb.wait("html[data-present]:not([data-busy]) .stage")
			checkSlide(t, tb)
		}
	}
}

// A page has its window's layout again after Present, and so has a phone during it.
func TestSlideGivesWayToTheWindow(t *testing.T) {
	t.Parallel()
	const layout = `document.body.offsetWidth + " " + getComputedStyle(document.querySelector(".panes")).display`
	tb := newTab(t, scriptOn)
	tb.size(1024, 768)
	openLive(tb, common(t)+"/s/hdds-17458/walk/timing")
	tb.press("f")
	want(t, "the layout in Present", eval[string](tb, layout), "1280 grid")
	resize(tb, [2]int{390, 844})
	want(t, "the layout on a phone", eval[string](tb, layout), "390 flex")
	resize(tb, [2]int{1024, 768})
	want(t, "the layout in Present again", eval[string](tb, layout), "1280 grid")
	tb.press("f")
	want(t, "the layout after Present", eval[string](tb, layout), "1024 flex")
}

// The lecture's last chapter draws three diagrams side by side.
func TestClosingOutsidePresent(t *testing.T) {
	t.Parallel()
	chapters := lectureChapters(t)
	tb := newTab(t, scriptOff)
	tb.open(common(t) + chapters[len(chapters)-1].String())
	tb.wait(".bugs .stage")
	tb.atEachSize(slices.Concat(projectors, screens, [][2]int{{1100, 700}, {701, 900}}), func(size [2]int) {
		want(t, fmt.Sprint("the faults of the diagrams at ", size), eval[string](tb, diagramFaults), "")
	})
}
