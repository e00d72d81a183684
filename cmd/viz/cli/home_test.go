package cli

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"os/exec"
	"strings"
	"testing"
)

// homeVariables name the user's folders on Linux, macOS and Windows.
var homeVariables = []string{"HOME", "XDG_DATA_HOME", "USERPROFILE", "LocalAppData"}

// TestMain keeps all tests away from the user's store, including those that pass no --data.
func TestMain(m *testing.M) {
	home, err := os.MkdirTemp("", "interleave-home-")
	if err == nil {
		err = replaceHome(home)
	}
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(home)
	m.Run()
}

// replaceHome gives the process another home, and clears the user's settings of viz. The go command
// keeps its caches and settings, which it would otherwise look for in the new home.
func replaceHome(home string) error {
	env := map[string]string{"VIZ_STORE": "", "VIZ_STACK": ""}
	out, err := exec.Command("go", "env", "-json", "GOCACHE", "GOENV", "GOMODCACHE", "GOPATH").Output()
	if err == nil {
		err = json.Unmarshal(out, &env)
	}
	if err != nil {
		return fmt.Errorf("go env: %w", err)
	}
	for _, name := range homeVariables {
		env[name] = home
	}
	for name, value := range env {
		if err := os.Setenv(name, value); err != nil {
			return err
		}
	}
	return nil
}

// useEmptyHome gives a test a default store that no other test has used.
func useEmptyHome(t *testing.T) {
	home := t.TempDir()
	for _, name := range homeVariables {
		t.Setenv(name, home)
	}
}

func TestDefaultStoreIsNotTheUsers(t *testing.T) {
	home, _ := os.UserHomeDir() // without one, the test fails below
	for _, goos := range []string{"linux", "darwin", "windows"} {
		if dir := userDataDir(goos, os.Getenv, home); !strings.Contains(dir, "interleave-home-") {
			t.Errorf("on %s the tests would write into %q", goos, dir)
		}
	}
}
