//go:build long

package cli

import (
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"interleave/store"
	"interleave/store/storetest"
)

// TestStoreCommandsWithNATS has a local default store beside the configured one.
func TestStoreCommandsWithNATS(t *testing.T) {
	address := storetest.Start(t).URL // first: with another HOME, Go would build the server anew
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_DATA_HOME", t.TempDir())
	mustRun(t, exitOK, "link", "hdds-17458")
	t.Setenv("VIZ_STORE", address)
	backup := filepath.Join(t.TempDir(), "backup")
	wantUsageErrors(t, map[string]string{"store backup " + backup: "VIZ_STORE names a store in NATS"})
	if _, err := os.Stat(backup); err == nil {
		t.Error("there is a backup of the local store")
	}
	wantLines(t, mustRun(t, exitOK, "store", "check"), "store  NATS", "short links  0")

	shared, err := store.Connect(address, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer shared.Close()
	const hash = "0123456789abcdef0123"
	if _, err := shared.PutLink(t.Context(), store.Link{Address: "/s/file-" + hash}); err != nil {
		t.Fatal(err)
	}
	wantLines(t, mustRun(t, exitViolated, "store", "check"), "short links  1", "Short links lead to files that the store lacks: "+hash+".")
	mustRun(t, exitOK, "store", "files", "--remove", hash)
	mustRun(t, exitOK, "store", "check")
}
