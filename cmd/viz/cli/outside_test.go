//go:build long

package cli

import (
	"html"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"strings"
	"testing"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/cli/internal/servecmd"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/export"
	"interleave/engine/recorded"
	"interleave/scenarios/etcd13766"
	"interleave/scenarios/skeleton"
	"interleave/web"
)

var ofOzone = regexp.MustCompile(`(?i).{0,40}(ozone|hdds|ratis\b|issues\.apache).{0,40}`)

// TestNothingOfOzone reads the pages, the exports and the help of a program with other systems.
func TestNothingOfOzone(t *testing.T) {
	p := &app.Program{Name: "go run .", Scenarios: []*engine.Scenario{etcd13766.Scenario(), skeleton.Scenario()}}
	config := web.Config{Log: slog.New(slog.DiscardHandler), Manual: buildWebManual(p), Patience: 20}
	site := web.New(servecmd.WithCommonServerConfig(p, config))
	t.Cleanup(func() { _ = site.Shutdown(t.Context()) })
	pages := map[string][]string{
		"/":        {"bugs of etcd", "Bugs of Some system"},
		"/lessons": nil, "/teach": nil, "/import": nil, "/no-such-page": nil, "/open?link=nonsense": nil,
		"/help":                                {"Terms of etcd", "Consistent index"},
		"/help/reference":                      {`write "go run ."`},
		"/s/etcd-13766?k=9&p=report":           {`go run . step "/s/etcd-13766`, "a member skips all entries up to it", "for an etcd cluster"},
		"/s/etcd-13766?k=9&p=report&x=diagram": {"In etcd", "backend.run"},
		"/s/etcd-13766/about": {
			"https://github.com/etcd-io/etcd/issues/13766",
			"source of etcd",
			"backend.go#L400",
		},
		"/s/etcd-13766/walk/commit": {"In the code: consistentIndex."},
		"/s/etcd-13766/walk":        {"The write-ahead log"},
		"/s/etcd-13766/check":       {"in etcd's pull request 14685"},
		"/s/etcd-13766/match":       {"knows no log lines"},
		"/s/draft-0?p=report":       {"a crash empties it"}, "/s/draft-0/about": nil, "/s/draft-0/check": nil,
	}
	for _, f := range export.Formats() {
		pages["/s/etcd-13766/export?p=report&format="+f.Name] = []string{"m2"}
	}
	pages["/s/etcd-13766/export?p=report&format=repro"] = []string{
		"A test on an etcd cluster",
		"release store.Write, then storeTxnWrite.End on m2",
	}
	for path, wants := range pages {
		w := httptest.NewRecorder()
		site.ServeHTTP(w, httptest.NewRequest(http.MethodGet, path, nil))
		page := html.UnescapeString(w.Body.String())
		if found := ofOzone.FindString(page); found != "" || w.Code/100 == 3 {
			t.Errorf("%s has status %d and says %q, want no redirect and no mention of Ozone", path, w.Code, found)
		}
		for _, want := range wants {
			if !strings.Contains(page, want) {
				t.Errorf("%s does not say %q", path, want)
			}
		}
	}
	for _, c := range rootCommand(p).Commands() {
		if found := ofOzone.FindString(c.Long + c.Short + c.UsageString()); found != "" && !c.Hidden {
			t.Errorf("the help of %s says %q, want no mention of Ozone", c.Name(), found)
		}
	}
}

func TestMatchNeedsLogLines(t *testing.T) {
	wantUsageErrors(t, map[string]string{"match etcd-13766 m1.log": "the model of etcd-13766 knows no log lines of its system"})
}

func TestNothingOfOzoneInAnOpenedFile(t *testing.T) {
	trace, err := os.ReadFile("../../../engine/recorded/testdata/commit-shipped.out")
	if err != nil {
		t.Fatal(err)
	}
	s, err := recorded.Open([]recorded.File{{Name: "commit.out", Content: trace}})
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range export.Formats() {
		var content strings.Builder
		if _, err := f.Write(t.Context(), &content, export.Source{At: address.Of(s, s.Default(), s.Run)}); err != nil {
			t.Fatal(err)
		}
		if found := ofOzone.FindString(f.TitleFor(s) + content.String()); found != "" {
			t.Errorf("format %s says %q, want no mention of Ozone", f.Name, found)
		}
	}
}

func TestPanicWhileBuildingScenarios(t *testing.T) {
	var stderr strings.Builder
	load := func() []*engine.Scenario { panic("bad preset") }
	code := Main(t.Context(), load, []string{"list"}, strings.NewReader(""), io.Discard, &stderr)
	if got := stderr.String(); code != exitPanic || !isLine(got) || !strings.Contains(got, "bad preset") {
		t.Errorf("exit code %d, stderr %q; want %d and one line with the cause", code, got, exitPanic)
	}
}

func TestLoadWithoutScenarios(t *testing.T) {
	var stderr strings.Builder
	none := func() []*engine.Scenario { return nil }
	if code := Main(t.Context(), none, []string{"load"}, strings.NewReader(""), io.Discard, &stderr); code != exitUsage {
		t.Errorf("exit code %d, want %d: %s", code, exitUsage, &stderr)
	}
}
