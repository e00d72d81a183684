//go:build browser

package e2e_test

import (
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/engine/export"
	"interleave/engine/teach/notes"
	"interleave/scenarios"
)

func download(t *testing.T, address string) string {
	t.Helper()
	response, err := http.Get(address)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	content, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

func fileURL(t testing.TB, content string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "page.html")
	if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return "file://" + file
}

// TestSavedPageSurvivesItsJourney recodes a page as Windows PowerShell does, opens it at a step, and saves it again.
func TestSavedPageSurvivesItsJourney(t *testing.T) {
	t.Parallel()
	wide := []byte{0xff, 0xfe}
	for _, b := range []byte(download(t, common(t)+"/s/hdds-17458/export?format=html&k=15&p=report")) {
		wide = append(wide, b, 0)
	}
	tb := newTab(t, scriptOn)
	tb.size(1366, 650)
	tb.open(fileURL(t, string(wide)) + "#s23")
	awaitText(tb, "#n", "Step 23")
	wantInSight(t, tb, ".stage .place")
	want(t, "whether the advice or the list of steps shows", tb.exists("#cannot-play, #schedule[open]"), false)

	tb.click(`.ending > [value=patched]`)
	tb.wait(`.page[data-version=patched]`)
	savedAgain := eval[string](tb, `"<!DOCTYPE html>" + document.documentElement.outerHTML`)
	if found, err := export.Read(scenarios.All(), nil, savedAgain); err != nil || found.At.Query() != "p=report" {
		t.Errorf("the copy does not reopen the saved run: %v", err)
	}
	tb.open(fileURL(t, savedAgain))
	tb.wait(`.page[data-version=patched]`)
	tb.click(`.ending > [value=unpatched]`)
	tb.wait(`.page[data-version=unpatched] .stage .thing`)
}

// TestEmbedPlaysInALocalFile looks at the pixels, since no script can look into the frame.
func TestEmbedPlaysInALocalFile(t *testing.T) {
	t.Parallel()
	tb := newPaintingTab(t)
	tb.size(1000, 700)
	tb.open(common(t) + "/help") // the tab may then ask this server
	embed := common(t) + "/s/hdds-17458/embed?k=15&p=report"
	tb.open(fileURL(t, `<iframe width="960" height="660" onload="this.className='loaded'" src="`+embed+`"></iframe>`))
	tb.wait("iframe.loaded")
	tb.awaits("the red of the failure", func() bool {
		picture := tb.pixels()
		for y := picture.Bounds().Min.Y; y < picture.Bounds().Max.Y; y += 4 {
			for x := picture.Bounds().Min.X; x < picture.Bounds().Max.X; x += 4 {
				if r, g, _, _ := picture.At(x, y).RGBA(); r>>8 == 0xb3 && g>>8 == 0x29 {
					return true
				}
			}
		}
		return false
	})
}

// TestLongNotesOpenInTheEditor follows the address to which saved notes lead that are too long for a link.
func TestLongNotesOpenInTheEditor(t *testing.T) {
	t.Parallel()
	long, err := os.ReadFile("../web/integration/testdata/notes/long-note.txt")
	if err != nil {
		t.Fatal(err)
	}
	packed, err := notes.Draft{Notes: []notes.Note{{Title: "Long", Text: string(long), At: "k=14&p=report"}}}.Pack()
	if err != nil {
		t.Fatal(err)
	}
	tb := newTab(t, scriptOn)
	tb.open(common(t) + "/s/hdds-17458#notes=" + packed)
	tb.wait(`html[data-writes] #view[data-step="14"]`)
	tb.awaits("the whole note", func() bool { return eval[string](tb, `document.getElementById("note-text").value`) == string(long) })
	want(t, "whether the address keeps the notes", strings.Contains(tb.location(), "#"), false)
}

// TestPictureIsCopied replaces the clipboard, which a test may not read. The server is busy at first,
// and a proxy gives a date for the next attempt. The test notes the delay, and skips it.
func TestPictureIsCopied(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	openLive(tb, at(common(t), "k=15&p=report"))
	eval[bool](tb, `!!(navigator.clipboard.write = async ([item]) => {
		document.body.dataset.copied = (await createImageBitmap(await item.getType("image/png"))).width;
	})`)
	eval[bool](tb, `((real) => !!(self.fetch = (url, ...rest) => {
		if (!String(url).includes("picture.png")) return real(url, ...rest);
		self.fetch = real;
		const later = setTimeout;
		self.setTimeout = (run, delay) => {
			if (!new Error().stack.includes("fetchFile")) return later(run, delay);
			document.body.dataset.delay = delay;
			return later(run, 0);
		};
		return Promise.resolve(new Response("", {status: 503, headers: {"Retry-After": "Fri, 01 Jan 2100 00:00:00 GMT"}}));
	}))(fetch)`)
	tb.click("[popovertarget=share]")
	tb.click("#picture")
	tb.wait(`body[data-copied="2400"][data-delay="2000"]`)
	awaitText(tb, "#picture-says", "Copied.")
}

// TestSavedPageCarriesTheRun switches a run whose unpatched version needs one more event, as step 10.
func TestSavedPageCarriesTheRun(t *testing.T) {
	t.Parallel()
	embed := common(t) + "/s/hdds-16810/embed?p=converges"
	tb := newTab(t, scriptOn)
	tb.open(embed + "#s15")
	awaitText(tb, "#n", "Step 15 of 26")
	tb.press("p")
	awaitText(tb, "#n", "Step 16 of")
	tb.reload()
	awaitText(tb, "#n", "Step 16 of")
	tb.press("p")
	awaitText(tb, "#n", "Step 15 of 26")

	tb.open(common(t) + "/help")
	tb.open(embed + "#15-unpatched") // as 0.14 wrote it
	awaitText(tb, "#n", "Step 16 of")

	tb.open(common(t) + "/s/hdds-17458/embed?p=report#s27")
	for _, end := range []string{"Step 32 of 32", "Step 27 of 27", "Step 32 of 32"} {
		tb.press("p")
		awaitText(tb, "#n", end)
	}
}

func TestEmbedLinksToTheStepShown(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	for _, c := range []struct{ name, embed, step, query string }{
		{name: "in the tail", embed: "hdds-17458/embed?k=8&p=report#30-patched", step: "30", query: "v=om1.wait"},
		{name: "side by side", embed: "hdds-17458/embed?k=8&w=patched&p=report#15", step: "15", query: "w=patched"},
		{name: "after an inserted event", embed: "hdds-16810/embed?p=converges#15-unpatched", step: "16", query: "&e="},
	} {
		tb.open(common(t) + "/s/" + c.embed)
		awaitText(tb, "#n", "Step "+c.step)
		link := tb.attr(`a[href*="/s/"]:not([hidden])`, "href")
		page := download(t, link)
		_, view, _ := strings.Cut(page, `<div id="view"`)
		view, _, _ = strings.Cut(view, ">")
		if !strings.Contains(view, `data-step="`+c.step+`"`) || !strings.Contains(link, c.query) {
			t.Errorf("%s: %s shows %s, want step %s and a link with %q", c.name, link, view, c.step, c.query)
		}
	}
}

func TestSavedPagePlaysIfItsAddressCannotChange(t *testing.T) {
	t.Parallel()
	tb := newViewer(t, timersAtOnce("next")+`;history.replaceState = () => { throw new DOMException("refused", "SecurityError"); };`)
	tb.open(common(t) + "/s/hdds-16810/embed?k=12&p=report")
	tb.click("#with-patch")
	tb.wait("html:not([data-plays]) [data-version=patched] .is-outcome.ok")
}
