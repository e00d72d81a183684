//go:build browser

package e2e_test

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	downloading "github.com/chromedp/cdproto/browser"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"interleave/engine"
	"interleave/scenarios"
)

// reports are the scenarios whose preset "report" leaves in every format.
var reports = []string{"hdds-17458", "hdds-17579", "hdds-16804", "hdds-16832", "hdds-16810"}

// saved is a file that the server makes of the preset "report".
func saved(t *testing.T, base, scenario, format, more string) string {
	t.Helper()
	return get(t, fmt.Sprintf("%s/s/%s/export?p=report&format=%s%s", base, scenario, format, more))
}

// ran is the part of a file of JSON that tells what others must have understood.
type ran struct {
	Digest string
}

func savedRun(t *testing.T, base, scenario string) (r ran) {
	t.Helper()
	if err := json.Unmarshal([]byte(saved(t, base, scenario, "json", "")), &r); err != nil {
		t.Fatal(err)
	}
	return r
}

// ask has a script of others read a text, and gives its answer.
func ask[T any](tb *tab, source, text string) (answer T) {
	tb.t.Helper()
	tb.step("read what was exported", func(ctx context.Context) error {
		raw, err := script[[]byte](ctx, fmt.Sprintf(source, quote(text)))
		if err != nil {
			return err
		}
		return json.Unmarshal(raw, &answer)
	})
	return answer
}

// readMermaid parses a diagram, and gives its arrows.
const readMermaid = `(async text => {
	await mermaid.parse(text);
	const { db } = await mermaid.mermaidAPI.getDiagramFromText(text);
	const names = db.getActors();
	return db.getMessages().filter(m => m.from && m.to && typeof m.message == "string" && m.type === db.LINETYPE.SOLID)
		.map(m => names.get(m.from).description + " " + names.get(m.to).description + " " + m.message);
})(%s)`

// titled is a component as readers know it: JSON has its key.
func titled(scenario, component string) string {
	return engine.Find(scenarios.All(), scenario).TitleOf(component)
}

// Mermaid parses each exported diagram and finds the run's messages in it.
func TestMermaid(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	source := npmSource(t, mermaidScript)
	tb.step("load Mermaid", func(ctx context.Context) error {
		_, err := script[chromedp.Void](ctx, source+"\n;undefined")
		return err
	})
	for _, id := range reports {
		setup, events, err := engine.Find(scenarios.All(), id).Preset(engine.ReportPresetName)
		if err != nil {
			t.Fatal(err)
		}
		trace := engine.Replay(setup.Machine(), events)
		var sent []string
		for n := range trace.Steps {
			for _, p := range trace.MessageEvents(n) {
				sent = append(sent, titled(id, p.From)+" "+titled(id, p.To)+" "+p.Label)
			}
		}
		if got := ask[[]string](tb, readMermaid, saved(t, base, id, "mermaid", "")); !slices.Equal(got, sent) {
			t.Errorf("%s: Mermaid reads the arrows %q, want the messages sent, %q", id, got, sent)
		}
	}
	for name, arrived := range map[string][]string{
		"misread/never-arrives.out": {"m c2 Grant (received, sent in step 3)"},
		"drawn/pipes.out":           nil,
	} {
		link, _, _ := strings.Cut(eval[string](openFile(t, scriptOn, name), "location.href"), "?")
		if got := ask[[]string](tb, readMermaid, get(t, link+"/export?format=mermaid")); !slices.Equal(got, arrived) {
			t.Errorf("%s: Mermaid reads the solid arrows %q, want %q", name, got, arrived)
		}
	}
}

// Saving from the Share menu downloads the run as a file and stays on the page, with and without scripts.
func TestSave(t *testing.T) {
	t.Parallel()
	base := common(t)
	folder := t.TempDir()
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := newTab(t, s)
		state := base + "/s/hdds-17458?k=15&p=report"
		tb.open(state)
		tb.downloads(filepath.Join(folder, s.String()))
		tb.click("[popovertarget=share]")
		tb.unfold("file")
		tb.click("#save")
		name := "hdds-17458-report-" + savedRun(t, base, "hdds-17458").Digest + ".txt"
		tb.awaits("the file "+name, func() bool {
			text, err := os.ReadFile(filepath.Join(folder, s.String(), name))
			return err == nil && strings.Contains(string(text), "\n15  a2  om2 applies entry 4: DeleteBucket b\n")
		})
		want(t, "where the page is", tb.location(), state)
		want(t, "whether Copy is offered", eval[bool](tb, `document.getElementById("copy-format").checkVisibility()`), s == scriptOn)
	})
}

// TestCopyFormat copies the Jira text while a step is under way, and where a page has no clipboard.
func TestCopyFormat(t *testing.T) {
	t.Parallel()
	front, tb := openHeld(t, common(t), "k=14&p=report")
	tb.replaceClipboard()
	front.during(tb, func() {
		tb.click("#go-forward")
		tb.click("[popovertarget=share]")
		tb.chooseFormat("jira")
		tb.click("#copy-format")
	})
	awaitText(tb, "#file [role=status]", "Copied.")
	want(t, "the copy", tb.attr("body", "data-copied"), saved(t, front.base, "hdds-17458", "jira", "&k=15&comment=1"))

	tb.open(at(strings.Replace(common(t), "127.0.0.1", plainHost, 1), "k=15&p=report"))
	tb.click("[popovertarget=share]")
	tb.chooseFormat("jira")
	const place = `JSON.stringify(document.getElementById("save").getBoundingClientRect())`
	before := eval[string](tb, place)
	tb.click("#copy-format")
	awaitText(tb, "#file [role=status]", "Not copied: the field is selected")
	selected := eval[string](tb, "(f => f.value.slice(f.selectionStart, f.selectionEnd))(document.activeElement)")
	want(t, "whether the text is selected", strings.Contains(selected, "HDDS-17458") && strings.Contains(selected, "k=15"), true)
	want(t, "the place of Save", eval[string](tb, place), before)
}

// chooseFormat chooses one of the other formats in the open Share menu.
func (tb *tab) chooseFormat(name string) {
	tb.t.Helper()
	tb.unfold("file")
	eval[string](tb, `document.querySelector("#file select").value = `+quote(name))
}

// replaceClipboard has a copied text end up in the attribute data-copied of the body. A test may not read the clipboard.
func (tb *tab) replaceClipboard() {
	tb.t.Helper()
	eval[bool](tb, `!!(navigator.clipboard.write = async ([item]) => {
		document.body.dataset.copied = await (await item.getType("text/plain")).text();
	})`)
}

// downloads has the browser save files in a folder.
func (tb *tab) downloads(folder string) {
	tb.t.Helper()
	tb.step("save in "+folder, func(ctx context.Context) error {
		_, err := chromedp.Call(ctx, downloading.SetDownloadBehavior, downloading.SetDownloadBehaviorParams{
			Behavior:         downloading.SetDownloadBehaviorBehaviorAllow,
			BrowserContextID: chromedp.FromContext(ctx).BrowserContextID,
			DownloadPath:     folder,
		})
		return err
	})
}

// A saved run that is pasted into the import form opens at step 0. If it has a mistake, the form names the
// mistake and accepts the corrected text.
func TestImport(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		base := common(t)
		tb := newTab(t, s)
		run := saved(t, base, "hdds-16810", "text", "")
		tb.allowConsole("400 (Bad Request)")
		tb.open(base + "/")
		tb.click(`.bar a[href$="/import"]`)
		tb.fill(".import textarea", strings.Replace(run, "2  f2-1 ", "2  f2-x ", 1))
		tb.click(".import .primary")
		says(t, tb, ".import [role=alert]", `step 2: hdds-16810 has no event "f2-x".`)
		tb.fill(".import textarea", run)
		tb.click(".import .primary")
		tb.wait(`#view[data-step="0"][data-length="15"]`)
		want(t, "whether there is a notice", tb.exists(".notices"), false)
	})
}

// A saved page opens from disk, needs no server, and steps by mouse and keyboard. Without scripts, it shows
// the step that was shared.
func TestOffline(t *testing.T) {
	t.Parallel()
	base := common(t)
	name := filepath.Join(t.TempDir(), "run.html")
	if err := os.WriteFile(name, []byte(saved(t, base, "hdds-16810", "html", "&k=11&w=patched")), 0o600); err != nil {
		t.Fatal(err)
	}
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := newTab(t, s)
		tb.open("file://" + name)
		want(t, "the title", tb.text("h1"), "HDDS-16810: A replica claims data that it lacks")
		says(t, tb, ".lane:nth-child(2) h1", "d3 pulls block 1 from d2")
		want(t, "whether a property is violated", tb.exists(".is-outcome.bad"), false)
		if s == scriptOff {
			want(t, "whether there are controls", eval[bool](tb, "document.querySelector('#play').checkVisibility()"), false)
			return
		}
		bcsid := func(lane int) string {
			return tb.text(fmt.Sprintf(".lane:nth-child(%d) [data-node=d3] .index>:first-child", lane))
		}
		tb.press(kb.ArrowRight)
		want(t, "the step", savedStep(tb), 12)
		want(t, "d3's unpatched BCSID", bcsid(1), "BCSID 4")
		want(t, "d3's BCSID with the patch", bcsid(2), "BCSID 0")
		says(t, tb, ".lane:nth-child(1) h1", "d3 reports container BCSID 4, but its chunk 2 is missing")
		says(t, tb, ".lane:nth-child(2) h1", "d3 keeps BCSID 0, where it would have raised it to 4")
		want(t, "whether the patched run fails", tb.exists(".lane:nth-child(2) .verdict.bad"), false)
		axe(t, tb)
		tb.press(kb.Home)
		want(t, "the step", savedStep(tb), 0)
		want(t, "d3's BCSID at the start", bcsid(1), "BCSID 0")
		tb.press("v")
		want(t, "the step that violates a property", savedStep(tb), 12)
		tb.unfold("schedule")
		tb.click(`.steps [href="#s3"]`)
		tb.click(".lane:nth-child(1) > details > summary")
		says(t, tb, ".lane:nth-child(1) .heard", "d1 to d2: ")
		tb.size(390, 844)
		tb.reload()
		want(t, "the step after a reload", savedStep(tb), 3)
		want(t, "the width that a phone cannot show", eval[int](tb, "document.documentElement.scrollWidth - innerWidth"), 0)
	})
}

func savedStep(tb *tab) int {
	return eval[int](tb, "+document.getElementById('n').value.split(' ')[1]")
}

// TestSavedPagePlaysThePatch goes from the failure to the end of the patched run, and switches back.
func TestSavedPagePlaysThePatch(t *testing.T) {
	t.Parallel()
	name := filepath.Join(t.TempDir(), "run.html")
	tb := newViewer(t, timersAtOnce("next"))
	if err := os.WriteFile(name, []byte(saved(t, common(t), "hdds-16810", "html", "")), 0o600); err != nil {
		t.Fatal(err)
	}
	tb.open("file://" + name + "#s10")
	want(t, "the step whose arrows show", tb.attr(".deliveries:not([data-hidden])", "data-step"), "10")
	tb.click("#go-forward")
	tb.click("#go-forward")
	axe(t, tb)
	tb.click("#with-patch")
	tb.wait("html:not([data-plays]) [data-version=patched] .is-outcome.ok")
	tb.reload()
	tb.wait("[data-version=patched] .is-outcome.ok")
	tb.click(".ending > [value=unpatched]")
	tb.click("[data-look=failure] > .beat")
	want(t, "the step of the failure", savedStep(tb), 12)
}

// TestEmbedsFit opens each main run at the size that Share offers, and at that of earlier releases.
func TestEmbedsFit(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	for _, s := range scenarios.All() {
		openFailure(tb, base, s.ID)
		tb.open(strings.Replace(tb.location(), "?", "/embed?", 1))
		tb.size(1200, 750)
		wantInSight(t, tb, ".stage", "[data-topic=cause]")
		tb.size(1000, 600)
		wantInSight(t, tb, ".verdict h1", ".stage .harm.badged", ".endings")
	}
}
