//go:build browser

package e2e_test

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

// dragFile sends events of a drag with a file or a folder, at a point that is outside all fields.
func dragFile(tb *tab, path string, events ...input.DispatchDragEventType) {
	dragFiles(tb, []string{path}, events...)
}

func dragFiles(tb *tab, paths []string, events ...input.DispatchDragEventType) {
	data := &input.DragData{Items: []*input.DragDataItem{}, Files: paths, DragOperationsMask: 1}
	for _, kind := range events {
		tb.step("drag "+filepath.Base(paths[0]), func(ctx context.Context) error {
			_, err := chromedp.Call(ctx, input.DispatchDragEvent, input.DispatchDragEventParams{Type: kind, X: 20, Y: 150, Data: data})
			return err
		})
	}
}

// A trace and its specification are dropped one after the other, and a wrong file is removed again.
func TestDropsAddUp(t *testing.T) {
	t.Parallel()
	folder, err := filepath.Abs("../engine/recorded/testdata/misread")
	if err != nil {
		t.Fatal(err)
	}
	tb := newTab(t, scriptOn)
	tb.open(common(t) + "/import")
	for i, name := range []string{"kitchen-field.out", "kitchen-mail.out", "Kitchen.tla"} {
		dragFile(tb, filepath.Join(folder, name), "dragEnter", "dragOver")
		tb.wait("html[data-dragging]")
		dragFile(tb, filepath.Join(folder, name), "drop")
		tb.awaits(name+" in the list", func() bool { return len(tb.texts(".chosen-files span")) == i+1 })
	}
	want(t, "whether the page still shows a target", tb.exists("html[data-dragging]"), false)
	tb.click(`[aria-label="Remove kitchen-mail.out"]`)
	want(t, "the files that are left", strings.Join(tb.texts(".chosen-files span"), " "), "kitchen-field.out Kitchen.tla")
	tb.click(".import form .primary")
	says(t, tb, ".side", "SomeoneCooks ==")
}

// drop drops files or folders together, and returns the sorted names in the list once they have been read.
func drop(tb *tab, paths ...string) string {
	tb.t.Helper()
	dragFiles(tb, paths, "dragEnter", "dragOver")
	tb.wait("html[data-dragging]")
	dragFiles(tb, paths, "drop")
	tb.wait("html:not([data-dragging]) .chosen-files li")
	return listedNames(tb)
}

func listedNames(tb *tab) string {
	tb.t.Helper()
	return strings.Join(slices.Sorted(slices.Values(tb.texts(".chosen-files span"))), ", ")
}

// writeFile writes a file and its folders, and returns its path.
func writeFile(t *testing.T, content string, pathParts ...string) string {
	t.Helper()
	path := filepath.Join(pathParts...)
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(content), 0o644); err != nil {
		t.Fatal(err)
	}
	return path
}

// newGardenFolder returns the folder of a model, as TLC leaves it.
func newGardenFolder(t *testing.T) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "garden")
	if err := os.CopyFS(dir, os.DirFS(traces+"garden")); err != nil {
		t.Fatal(err)
	}
	writeFile(t, "\x00\x01", dir, "states", "27-01-04", "Garden-0.st")
	return dir
}

// Two nodes have logs of the same names. One log grows after it was dropped, and again before the form is sent.
func TestLogsOfOneNameAreKeptApart(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	realLog := func(name string) string { return fileText(t, "../engine/match/testdata/real/17458-report/"+name) }
	audit := realLog("om2-audit.log")
	firstLine, _, _ := strings.Cut(audit, "\n")
	tb := newTab(t, scriptOn)
	tb.open(common(t) + "/s/hdds-17458/match")
	drop(tb, writeFile(t, realLog("om1.log"), dir, "a", "om.log"), writeFile(t, realLog("om1-audit.log"), dir, "a", "om-audit.log"))
	const all = "om (2).log, om-audit (2).log, om-audit.log, om.log"
	names := drop(tb, writeFile(t, realLog("om2.log"), dir, "b", "om.log"), writeFile(t, firstLine, dir, "b", "om-audit.log"))
	want(t, "the list after both nodes", names, all)
	want(t, "the list after a longer copy", drop(tb, writeFile(t, audit, dir, "b", "om-audit.log")), all)
	writeFile(t, audit+"\n", dir, "b", "om-audit.log")
	tb.click(".import form .primary")
	want(t, "the answer", tb.attr(".diagnosis", "data-answer"), "bug")
}

// A drop gets the lowest number that is free for all of its names, although a lower one is free for one of them. An empty
// log is not replaced by that of another node.
func TestFilesOfOneDropShareTheirNumber(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	tb := newTab(t, scriptOn)
	tb.allowConsole("400 (Bad Request)")
	tb.open(common(t) + "/s/hdds-17458/match")
	logOf := func(node, name string) string { return writeFile(t, node, dir, node, name) }
	drop(tb, logOf("1", "a.log"), logOf("1", "b.log.gz"), writeFile(t, "", dir, "1", "empty.log"))
	drop(tb, logOf("2", "a.log"))
	names := drop(tb, logOf("3", "a.log"), logOf("3", "b.log.gz"), logOf("3", "c.log"), logOf("3", "empty.log"))
	want(t, "the list", names, "a (2).log, a (3).log, a.log, b (3).log.gz, b.log.gz, c.log, empty (3).log, empty.log")
	tb.click(".import form .primary")
	tb.wait(".import [role=alert]")
	want(t, "the list after a refusal", listedNames(tb), names)
}

// The reader adds what a refusal asks for, goes Back, and opens the folder of a model.
func TestFormAfterRefusalAndBack(t *testing.T) {
	t.Parallel()
	garden := newGardenFolder(t)
	tb := newWindow(t, scriptOn)
	tb.allowConsole("400 (Bad Request)")
	tb.open(common(t) + "/import")
	tb.choose("[type=file]", "misread/Kitchen.tla")
	tb.click(".import form .primary")
	says(t, tb, "[role=alert]", "specification without a run")
	want(t, "the list after a refusal", listedNames(tb), "Kitchen.tla")
	tb.choose("[type=file]", "misread/kitchen-field.out")
	tb.click(".import form .primary")
	says(t, tb, ".side", "SomeoneCooks ==")

	tb.back()
	want(t, "the list after a new choice", drop(tb, garden), "garden/Garden.cfg, garden/Garden.out, garden/Garden.tla, garden/states/")
	tb.click(".import form .primary")
	says(t, tb, "#view", "OnePumpWorks ==", `"Garden.cfg", "states/" were left out`)
}

// eachBackCache runs a test in a browser that keeps the page for Back, and in one that loads it again.
func eachBackCache(t *testing.T, test func(*testing.T, *tab)) {
	for name, newBrowserTab := range map[string]func(testing.TB, scripting) *tab{"kept": newWindow, "loaded again": newTab} {
		t.Run(name, func(t *testing.T) { test(t, newBrowserTab(t, scriptOn)) })
	}
}

// wantEmptyForm checks that the form neither shows nor sends a file or a text.
func wantEmptyForm(t *testing.T, tb *tab) {
	t.Helper()
	tb.wait(".import form")
	want(t, "the list after Back", listedNames(tb), "")
	want(t, "the number of files in the field", eval[int](tb, `document.querySelector("[type=file]").files.length`), 0)
	want(t, "the text after Back", eval[string](tb, `document.querySelector("textarea").value`), "")
}

// After Back, nothing of the earlier form is sent again.
func TestBackShowsAnEmptyForm(t *testing.T) {
	t.Parallel()
	garden := newGardenFolder(t)
	eachBackCache(t, func(t *testing.T, tb *tab) {
		tb.allowConsole("400 (Bad Request)")
		tb.open(common(t) + "/import")
		tb.choose("[type=file]", "misread/kitchen-field.out")
		tb.click(".import form .primary")
		says(t, tb, "#view", "SomeoneCooks")
		tb.back()
		wantEmptyForm(t, tb)

		tb.fill("textarea", fileText(t, filepath.Join(garden, "Garden.out")))
		tb.click(".import form .primary")
		says(t, tb, "#view", "OnePumpWorks")
		tb.back()
		wantEmptyForm(t, tb)

		drop(tb, filepath.Join(garden, "Garden.tla"))
		tb.click(".import form .primary")
		says(t, tb, "[role=alert]", "specification without a run")
		want(t, "the list after the refusal", listedNames(tb), "Garden.tla")
	})
}

func TestBackShowsAnEmptyFormForLogs(t *testing.T) {
	t.Parallel()
	log := writeFile(t, refused, t.TempDir(), "om1.log")
	eachBackCache(t, func(t *testing.T, tb *tab) {
		tb.open(common(t) + "/s/hdds-17458/match")
		drop(tb, log)
		tb.click(".import form .primary")
		tb.wait(".diagnosis")
		tb.back()
		wantEmptyForm(t, tb)
	})
}

// The output of a failed check and an outdated module are replaced, even though they came in a folder.
func TestEditedFilesReplaceTheirNamesakes(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	module := fileText(t, traces+"garden/Garden.tla")
	writeFile(t, strings.Replace(module, "OnePumpWorks ==", "OnePumpWorks == outdated /\\", 1), dir, "first", "Garden.tla")
	writeFile(t, "Killed", dir, "first", "Garden.out")
	garden := newGardenFolder(t)
	tb := newTab(t, scriptOn)
	tb.open(common(t) + "/import")
	drop(tb, filepath.Join(dir, "first"))
	want(t, "the list after a new output", drop(tb, filepath.Join(garden, "Garden.out")), "Garden.out, first/Garden.tla")
	want(t, "the list after a new module", drop(tb, filepath.Join(garden, "Garden.tla")), "Garden.out, Garden.tla")
	says(t, tb, ".chosen-files", "replaces the earlier file")
	drop(tb, filepath.Join(dir, "first", "Garden.tla"))
	says(t, tb, ".chosen-files li:last-child", "replaces the earlier file")
	tb.click(".import form .primary")
	says(t, tb, ".side", "OnePumpWorks == outdated")
}

func TestNamesakesThatStay(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	tb := newTab(t, scriptOn)
	dropOfNode := func(node, name string) string {
		return drop(tb, writeFile(t, `{"process": "`+node+`", "event": "vote"}`, dir, node, name))
	}
	tb.open(common(t) + "/import")
	dropOfNode("n1", "events.json")
	want(t, "the list of two JSON logs", dropOfNode("n2", "events.json"), "events (2).json, events.json")

	tb.open(common(t) + "/import")
	dropOfNode("n1", "node.out")
	want(t, "the list of two JSON logs named like an output", dropOfNode("n2", "node.out"), "node (2).out, node.out")

	tb.open(common(t) + "/import")
	drop(tb, filepath.Dir(writeFile(t, "a", dir, "shipped", "MC.dot")))
	names := drop(tb, filepath.Dir(writeFile(t, "b", dir, "patched", "MC.dot")))
	want(t, "the list of two folders", names, "patched/MC.dot, shipped/MC.dot")

	tb.open(common(t) + "/s/hdds-17458/match")
	drop(tb, writeFile(t, "a", dir, "a", "om.out"))
	want(t, "the list on the page for logs", drop(tb, writeFile(t, "b", dir, "b", "om.out")), "om (2).out, om.out")
}

// An excerpt of an audit log is no second OM.
func TestDroppedExcerptCountsOnce(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	audit := fileText(t, "../engine/match/testdata/real/17458-report/om2-audit.log")
	_, excerpt, _ := strings.Cut(audit, "\n")
	tb := newTab(t, scriptOn)
	tb.open(common(t) + "/s/hdds-17458/match")
	drop(tb, writeFile(t, excerpt, dir, "end", "om-audit.log"))
	drop(tb, writeFile(t, audit, dir, "whole", "om-audit.log"))
	tb.click(".import form .primary")
	want(t, "the answer", tb.attr(".diagnosis", "data-answer"), "maybe")
}

// Open tells an expired login from a server that is away, and keeps the files.
func TestOpenBehindAnExpiredLogin(t *testing.T) {
	t.Parallel()
	g := newGateway(t, common(t))
	tb := newHinderedTab(t)
	tb.open(g.base + "/import")
	tb.choose("[type=file]", "garden/Garden.out")
	g.put(expiredLogin(t, tb))
	tb.click(".import form .primary")
	awaitText(tb, "[role=alert]", "sign in") // a page that has lost its server counts as idle, so no click waits
	g.put(badGateway)
	tb.click(".import form .primary")
	awaitText(tb, "[role=alert]", "status 502")
	g.put(noObstacle)
	tb.click(".import form .primary")
	tb.wait("#view")
	says(t, tb, "#view", "OnePumpWorks")
}
