package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/store/storetest"
)

func TestUserDataDir(t *testing.T) {
	data := t.TempDir() // an absolute path on any system
	for want, c := range map[string]struct {
		goos, home string
		env        map[string]string
	}{
		"/home/x/.local/share":                 {"linux", "/home/x", nil},
		data:                                   {"linux", "/home/x", map[string]string{"XDG_DATA_HOME": data}},
		"/home/y/.local/share":                 {"freebsd", "/home/y", map[string]string{"XDG_DATA_HOME": "relative"}},
		"/Users/x/Library/Application Support": {"darwin", "/Users/x", map[string]string{"XDG_DATA_HOME": data}},
		"/x/AppData/Local":                     {"windows", "/x", nil},
		`C:\Users\x\AppData\Local`:             {"windows", "/x", map[string]string{"LocalAppData": `C:\Users\x\AppData\Local`}},
		"":                                     {"linux", "", nil},
	} {
		got := app.UserDataDir(c.goos, func(name string) string { return c.env[name] }, c.home)
		if got != filepath.FromSlash(want) {
			t.Errorf("on %s with %v the data are in %q, not %q", c.goos, c.env, got, want)
		}
	}
}

func TestStoreCommands(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	backup := filepath.Join(t.TempDir(), "backup.db")
	mustRun(t, exitOK, "link", "hdds-17458", "--data", dir)
	mustRun(t, exitOK, "link", "hdds-17458", "--data", dir, "--title", "t", "--expires", "1h")
	wantLines(t, mustRun(t, exitOK, "store", "check", "--data", dir), "folder  "+dir, "short links  2", "expired  0", "damaged  0")
	wantLines(t, mustRun(t, exitOK, "store", "backup", backup, "--data", dir), "folder  "+dir, "backup  "+backup, "short links  2")

	file := filepath.Join(dir, "interleave.db")
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	data[len(data)/2] ^= 1
	if err := os.WriteFile(file, data, 0o600); err != nil {
		t.Fatal(err)
	}
	wantLines(t, mustRun(t, exitViolated, "store", "check", "--data", dir), "short links  1", "damaged  1", "What is damaged is not shown to anybody; the next start of the server sets it aside.")
	got := mustRun(t, exitViolated, "store", "check", "--json", "--data", dir)
	want := fmt.Sprintf(`{"folder":%q,"whole":1,"expired":0,"damaged":1,"unfinished":0,"lost":false,"files":0,"damagedFiles":0}`+"\n", dir)
	if got != want {
		t.Errorf("store check --json prints %s, not %s", got, want)
	}
	if err := os.Rename(backup, file); err != nil {
		t.Fatal(err)
	}
	wantLines(t, mustRun(t, exitOK, "store", "check", "--data", dir), "short links  2", "damaged  0")
	opened := filepath.Join(dir, "files", "aaaaaaaa.zip")
	if err := os.MkdirAll(filepath.Dir(opened), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(opened, []byte("no archive"), 0o600); err != nil {
		t.Fatal(err)
	}
	wantLines(t, mustRun(t, exitViolated, "store", "check", "--data", dir), "opened files  0", "damaged  1", "Opened files that cannot be read any more: 1. Take them from a backup, or open them again.")
	if err := os.Truncate(file, 0); err != nil {
		t.Fatal(err)
	}
	wantLines(t, mustRun(t, exitViolated, "store", "check", "--data", dir), "short links  0", "There was a store in this folder, and its file has nothing of it: all links are lost. Put a backup in its place if there is one.")
}

func TestStoreErrors(t *testing.T) {
	dir := t.TempDir()
	there := filepath.Join(dir, "there")
	if err := os.WriteFile(there, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	mustRun(t, exitOK, "link", "hdds-17458", "--data", filepath.Join(dir, "data"))
	wantUsageErrors(t, map[string]string{
		"store":                       "store needs a command: check, files, or backup FILE",
		"store chek":                  `viz store has no command "chek": did you mean check?`,
		"store check all":             `store check takes no "all"`,
		"store check --data " + dir:   "there is no store in " + dir,
		"store check --data " + there: "there is no store in " + there + ": name the folder of one",
		"store backup":                "store backup needs one FILE",
		"store backup a b":            "store backup needs one FILE",
		"store backup " + there + " --data " + filepath.Join(dir, "data"):                         there + " exists already",
		"store backup " + filepath.Join(dir, "no", "x") + " --data " + filepath.Join(dir, "data"): "cannot write the backup",
	})
}

// TestTwoStores checks that --data conflicts with --store and VIZ_STORE.
func TestTwoStores(t *testing.T) {
	nats := "nats://" + storetest.Refusing(t)
	t.Setenv("VIZ_STORE", nats)
	dir := t.TempDir()
	wholeError := "--data " + dir + " and the variable VIZ_STORE are two places for one store: leave one out"
	wantUsageErrors(t, map[string]string{
		"serve --addr 127.0.0.1:0 --data " + dir:             wholeError,
		"link hdds-17458 --data " + dir:                      "are two places for one store",
		"link hdds-17458 --store " + nats + " --data " + dir: "--data and --store are two places",
	})
}
