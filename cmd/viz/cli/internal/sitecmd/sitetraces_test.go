package sitecmd

import (
	"io"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/cmd/viz/cli/internal/clitest"
	"interleave/scenarios"
)

const traceFolder = "../../../../../engine/recorded/testdata/"

// publishTraces does what viz site does with traces, for a site without reports.
func publishTraces(t *testing.T, dir string, args []string, remove ...string) (siteReport, error) {
	t.Helper()
	traces, err := readSiteTraces(t.Context(), args)
	if err != nil {
		t.Fatal(err)
	}
	if traces, err = mergePublishedTraces(t.Context(), dir, traces, remove); err != nil {
		return siteReport{}, err
	}
	files, err := newPublisher().renderSite(t.Context(), []byte("engine"), nil, traces, slog.New(slog.DiscardHandler), io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	removed, err := writeSiteFolder(dir, files)
	return newSiteReport("/", traces, removed), err
}

func TestSiteKeepsTraces(t *testing.T) {
	const several, graphs = traceFolder + "forms/continue.out", traceFolder + "commit-shipped.dot," + traceFolder + "commit-patched.dot"
	dir := t.TempDir()
	hasPage := func(link string) bool {
		_, err := os.Stat(filepath.Join(dir, link, "index.html"))
		return err == nil
	}
	r, err := publishTraces(t, dir, []string{several, graphs})
	if err != nil {
		t.Fatalf("publishing two files: %v", err)
	}
	first, second := r.Traces[several], r.Traces[graphs]
	id := strings.TrimPrefix(first, "/s/")
	for _, link := range []string{first, first + "-2", first + "-3", first + "-4", first + "-5", first + "-5/embed"} {
		if !hasPage(link) {
			t.Fatalf("a file with five traces has no page %s, want one", link)
		}
	}
	if hasPage(first + "-6") {
		t.Fatalf("a file with five traces has the page %s-6, want only five pages", first)
	}

	r, err = publishTraces(t, dir, []string{traceFolder + "counter-racy.out"})
	if err != nil {
		t.Fatalf("the second run: %v", err)
	}
	if len(r.Kept) != 2 {
		t.Errorf("the second run keeps %v, want 2 links", r.Kept)
	}
	for _, link := range []string{first, second} {
		if !slices.Contains(r.Kept, link) {
			t.Errorf("the second run keeps %v, want %s among them", r.Kept, link)
		}
	}
	if len(r.Ended) > 0 {
		t.Errorf("the second run ends the links %v, want none", r.Ended)
	}
	for _, link := range []string{first, first + "-2", first + "-3", first + "-4", first + "-5", second} {
		if !hasPage(link) {
			t.Errorf("after the second run the page %s is gone, want it kept", link)
		}
	}
	if text := r.text(); !strings.Contains(text, "continue.out") || !strings.Contains(text, "--remove "+id) {
		t.Errorf("the second run does not say what it kept, and how to remove it:\n%s", text)
	}

	for _, name := range []string{"nonsense", "file-0123456789abcdef0123"} {
		if _, err := publishTraces(t, dir, nil, name); err == nil || !strings.Contains(err.Error(), name) {
			t.Errorf("removing the unknown trace %s returns the error %v, want one that names it", name, err)
		}
	}
	if _, err := publishTraces(t, dir, []string{several}, id); err == nil {
		t.Error("a trace can be published and removed at once")
	}
	if err := os.Truncate(filepath.Join(dir, publishedTracePath(id)), 500); err != nil {
		t.Fatal(err)
	}
	if _, err := publishTraces(t, dir, nil); err == nil || !strings.Contains(err.Error(), "--remove "+id) {
		t.Errorf("with a damaged trace the error is %v, want the advice --remove %s", err, id)
	}
	if !hasPage(first) {
		t.Errorf("with a damaged trace the page %s is gone, want it kept", first)
	}

	r, err = publishTraces(t, dir, nil, "https://example.org"+first+"?k=1")
	if err != nil {
		t.Fatalf("removing %s: %v", first, err)
	}
	if want := []string{first, first + "-2", first + "-3", first + "-4", first + "-5"}; !slices.Equal(r.Ended, want) {
		t.Errorf("removing a trace ends the links %v, want %v", r.Ended, want)
	}
	if hasPage(first) {
		t.Errorf("the removed trace still has the page %s, want it gone", first)
	}
	if !hasPage(second) {
		t.Errorf("removing a trace also removed the page %s, want it kept", second)
	}
}

func TestEngineImportsNoCommands(t *testing.T) {
	const head, call = "package main\n\nimport ", "\n\nfunc main() { %s }\n"
	for imports, want := range map[string]string{
		`"interleave/cmd/viz/cli"|cli.Main()`:            `cli "interleave/cmd/viz/browser"`,
		`viz "interleave/cmd/viz/cli"|viz.Main()`:        `viz "interleave/cmd/viz/browser"`,
		`"interleave/cmd/viz/cli"|cli.Main(cli.Other())`: "",
		`"os"|os.Exit(0)`:                                "",
	} {
		spec, body, _ := strings.Cut(imports, "|")
		rest := strings.Replace(call, "%s", body, 1)
		if want != "" {
			want = head + want + rest
		}
		if got := string(swapImportForBrowser([]byte(head + spec + rest))); got != want {
			t.Errorf("swapImportForBrowser turns %s into %q, want %q", imports, got, want)
		}
	}
}

func TestEngineImportsNothingOfAServer(t *testing.T) {
	clitest.DependOnSources(t)
	list := exec.CommandContext(t.Context(), "go", "list", "-deps", browserPackage, "interleave/scenarios")
	list.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	imports, err := list.CombinedOutput()
	if err != nil {
		t.Fatalf("go list -deps for the browser: %v\n%s", err, imports)
	}
	if !strings.Contains(string(imports), "syscall/js") {
		t.Fatalf("go list -deps for the browser: want syscall/js in\n%s", imports)
	}
	for _, name := range []string{"cobra", "nats-io", "VictoriaMetrics", "go-cmp", "go/parser", "net/http/pprof", "gzhttp", "x/image"} {
		if strings.Contains(string(imports), name) {
			t.Errorf("readers of a static site download %s", name)
		}
	}
}

// TestLinkerFlagNamesAVariable is needed because the linker silently ignores -X with an unknown name.
func TestLinkerFlagNamesAVariable(t *testing.T) {
	clitest.DependOnSources(t)
	reports := scenarios.Verified()[:3]
	reports[1].VerdictsAreCurrent = false
	_, assignment, _ := strings.Cut(linkerFlag(reports), " -X ")
	name, ids, _ := strings.Cut(assignment, "=")
	if want := reports[0].ID + "," + reports[2].ID; ids != want {
		t.Errorf("the engine trusts %q, want %q", ids, want)
	}
	doc := exec.CommandContext(t.Context(), "go", "doc", "-u", "-c", name)
	doc.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	out, err := doc.CombinedOutput()
	if _, variable, _ := strings.Cut(name, "."); err != nil || !strings.Contains(string(out), "var "+variable+" string\n") {
		t.Errorf("the engine has no string variable %s: %v\n%s", name, err, out)
	}
}
