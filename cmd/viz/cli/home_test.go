package cli

import (
	"os"
	"strings"
	"testing"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/cli/internal/clitest"
)

func TestMain(m *testing.M) { clitest.RunInTempHome(m) }

func TestDefaultStoreIsNotTheUsers(t *testing.T) {
	home, _ := os.UserHomeDir() // without one, the test fails below
	for _, goos := range []string{"linux", "darwin", "windows"} {
		if dir := app.UserDataDir(goos, os.Getenv, home); !strings.Contains(dir, "interleave-home-") {
			t.Errorf("on %s the tests would write into %q, want a temporary folder interleave-home-*", goos, dir)
		}
	}
}
