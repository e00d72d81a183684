package cli

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestNoEscapeCodesWithoutTerminal checks that redirected output is plain, whatever the
// environment asks for.
func TestNoEscapeCodesWithoutTerminal(t *testing.T) {
	t.Setenv("CLICOLOR_FORCE", "1")
	t.Setenv("TERM", "xterm-256color")
	log, err := os.Create(filepath.Join(t.TempDir(), "log"))
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	for _, line := range []string{"--help", "list", "step hdds-17458 -p report", "check hdds-17458", "nonsense"} {
		var stdout strings.Builder
		Main(context.Background(), testScenarios, strings.Fields(line), strings.NewReader(""), &stdout, log)
		if strings.ContainsAny(stdout.String(), "\x1b\r") {
			t.Errorf("viz %s prints %.200q, want no control characters for a terminal", line, stdout.String())
		}
	}
	said, err := os.ReadFile(log.Name())
	if err != nil {
		t.Fatal(err)
	}
	if strings.ContainsAny(string(said), "\x1b\r") {
		t.Errorf("stderr in a file is %.200q, want no control characters for a terminal", said)
	}
	wantParts(t, "stderr in a file", string(said), "nonsense")
}
