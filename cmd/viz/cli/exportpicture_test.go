//go:build long

package cli

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"interleave/engine/recorded"
	"interleave/web"
)

func TestExportedPictureIsThatOfThePage(t *testing.T) {
	site := web.New(web.Config{Scenarios: testScenarios(), Log: slog.New(slog.DiscardHandler), Patience: 40})
	defer site.Shutdown(context.Background())
	content, err := os.ReadFile(tracesDir + "token-picture.out")
	if err != nil {
		t.Fatal(err)
	}
	trace := writeTempFile(t, string(content)) // without the specification, which the command would open too
	opened, err := site.Open([]recorded.File{{Name: filepath.Base(trace), Content: content}})
	if err != nil {
		t.Fatal(err)
	}
	const picture = "/s/hdds-17458/picture.png?"
	for _, c := range []struct{ name, args, target string }{
		{name: "flags", args: "hdds-17458 -p report --set om2=wait", target: picture + "v=om2.wait&p=report"},
		{name: "outdated link", args: "/s/hdds-17458?d=abcd&e=a1.a2&k=1", target: picture + "d=abcd&e=a1.a2&k=1"},
		{name: "link and event", args: "/s/hdds-17458?d=abcd&e=a1 a2", target: picture + "e=a1.a2"},
		{name: "opened file", args: trace, target: opened + "/picture.png"},
	} {
		served := httptest.NewRecorder()
		site.ServeHTTP(served, httptest.NewRequest(http.MethodGet, c.target, nil))
		r := runViz(append([]string{"export", "--format", "png"}, splitArguments(c.args)...)...)
		if r.code != exitOK || served.Code != http.StatusOK || r.stdout != served.Body.String() {
			t.Errorf("%s: the command ends with %d and %d bytes, the server with %d and %d bytes, want 0, 200 and the same picture: %s",
				c.name, r.code, len(r.stdout), served.Code, served.Body.Len(), r.stderr)
		}
	}
	r := runViz("export", "hdds-17458", "--format", "png", "--json")
	wantExit(t, "export --format png --json", r, exitUsage)
	wantParts(t, "export --format png --json: stderr", r.stderr, "--json does not go with --format png")
}
