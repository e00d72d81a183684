package cli

import (
	"encoding/binary"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf16"

	"interleave/engine/teach/walkthrough"
)

// writeUTF16File writes a text as shells on Windows do.
func writeUTF16File(t *testing.T, order binary.AppendByteOrder, text string) string {
	t.Helper()
	var b []byte
	for _, u := range utf16.Encode([]rune("\ufeff" + text)) {
		b = order.AppendUint16(b, u)
	}
	return writeTempFile(t, string(b))
}

func writeTempFile(t *testing.T, text string) string {
	t.Helper()
	name := filepath.Join(t.TempDir(), "events.txt")
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

// TestEventFileEncodings checks that UTF-16 is decoded and that binary files are rejected.
func TestEventFileEncodings(t *testing.T) {
	want := mustRun(t, exitOK, "step", "--json", "hdds-17458", "a1.s1.f1")
	for _, order := range []binary.AppendByteOrder{binary.LittleEndian, binary.BigEndian} {
		if got := mustRun(t, exitOK, "step", "--json", "hdds-17458", "-f", writeUTF16File(t, order, "a1 # é\r\ns1.f1\r\n")); got != want {
			t.Errorf("from a UTF-16 file in %v the run is\n%s\nwant\n%s", order, got, want)
		}
	}
	wantUsageErrors(t, map[string]string{
		"step hdds-17458 -f " + writeTempFile(t, "a\x001\x00"): "it is no text in UTF-8: save it as UTF-8",
		"step hdds-17458 -f " + writeTempFile(t, "a1\xff"):     "it is no text in UTF-8: save it as UTF-8",
		"step hdds-17458 -f " + writeTempFile(t, "\xff\xfea"):  "\ufffd", // half a character is an unknown event,
		"step " + strings.Repeat("/s/hdds-17458?e=", 130_000):  "this has 2080000 characters, and a link has at most 12000",
	})
}

// TestMessagesAndWalkthroughs checks that step prints messages and that list prints walkthroughs.
func TestMessagesAndWalkthroughs(t *testing.T) {
	out := runViz("step", "hdds-16804", "-p", "report").stdout
	wantParts(t, "step", out, "SCM to d1: reconcile c1 (term 1)")
	out = runViz("step", "--json", "hdds-16804", "-p", "report").stdout
	if want := `"messages":[{"from":"scm","to":"d1","text":"reconcile c1 (term 1)"`; !strings.Contains(out, want) {
		t.Errorf("step --json: want %s in\n%.600s", want, out)
	}
	walkthroughs := 0
	for _, s := range testScenarios() {
		if walkthrough.Has(s) {
			walkthroughs++
		}
	}
	out = mustRun(t, exitOK, "list")
	if got := strings.Count(out, "  walkthrough: "); got != walkthroughs {
		t.Errorf("list names %d walkthroughs, want %d:\n%s", got, walkthroughs, out)
	}
	wantParts(t, "list", out, " questions  /s/hdds-17458/walk/is-back")
	out = mustRun(t, exitOK, "list", "--json", "hdds-17458")
	wantParts(t, "list --json", out, `"walkthrough":{"link":"/s/hdds-17458/walk/is-back","title":"`)
}
