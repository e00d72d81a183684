//go:build long

package cli

import (
	"os"
	"path/filepath"
	"testing"
)

const siteBase = " --base https://example.org/bugs/"

func TestSiteErrors(t *testing.T) {
	out := filepath.Join(t.TempDir(), "out")
	taken := t.TempDir()
	other := t.TempDir()
	writeFiles(t, taken, map[string]string{"index.html": "mine"})
	writeFiles(t, other, map[string]string{"go.mod": "module other\n", "main.go": "package main\n"})
	wantUsageErrors(t, map[string]string{
		"site":        "site needs the folder",
		"site " + out: "site needs its public address",
		"site " + out + " --base http://example.org/":         "only over https",
		"site " + out + " nowhere.out" + siteBase:             "nowhere.out",
		"site " + taken + siteBase:                            "index.html is not as viz site wrote it",
		"site " + taken + "/index.html" + siteBase:            "cannot write a site into",
		"site " + out + siteBase + " --source " + taken:       "site needs the source",
		"site " + out + siteBase + " --source " + other:       "site needs the source",
		"site " + out + siteBase + " --source " + out + "/no": "site needs the source",
	})
	t.Setenv("PATH", "")
	wantUsageErrors(t, map[string]string{"site " + out + siteBase: "site needs Go"})
	if _, err := os.Stat(out); err == nil {
		t.Error("a command that failed has made its folder")
	}
}
