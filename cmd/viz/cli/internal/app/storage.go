package app

import (
	"cmp"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"github.com/spf13/cobra"

	"interleave/store"
)

// StorageOptions holds the flags that say where links, classes and files are stored.
type StorageOptions struct {
	Data      string // a folder
	NATSURL   string // NATS address; empty to use the folder
	Temporary bool   // ignore VIZ_STORE
}

func AddStorageFlags(cmd *cobra.Command, s *StorageOptions) {
	AddDataFlag(cmd, &s.Data)
	cmd.Flags().StringVar(&s.NATSURL, "store", "", "`ADDRESS` of NATS JetStream, for a store that several servers share,\nsuch as nats://127.0.0.1:4222. If it contains a password, set VIZ_STORE instead")
}

func AddDataFlag(cmd *cobra.Command, data *string) {
	cmd.Flags().StringVar(data, "data", "", "`FOLDER` for short links, classes and opened files. By default in your user data folder")
	_ = cmd.MarkFlagDirname("data") // the flag is defined above
}

// SharedURL returns the NATS address from --store or VIZ_STORE, or "" if there is none.
func (s StorageOptions) SharedURL() string {
	if s.Temporary {
		return ""
	}
	return cmp.Or(s.NATSURL, os.Getenv("VIZ_STORE"))
}

// errTwoStores reports that both a folder and a shared store were given. Choosing one silently
// could hide links from other servers.
var errTwoStores = errors.New("are two places for one store: leave one out")

// Open connects to the shared store if one is configured, and otherwise opens the data folder.
func (s StorageOptions) Open(log *slog.Logger) (*store.Store, error) {
	shared := s.SharedURL()
	switch {
	case s.Data != "" && s.NATSURL != "":
		return nil, fmt.Errorf("--data and --store %w", errTwoStores)
	case s.Data != "" && shared != "":
		return nil, fmt.Errorf("--data %s and the variable VIZ_STORE %w", s.Data, errTwoStores)
	case shared != "":
		return store.Connect(shared, log)
	}
	dir, err := DataDir(s.Data)
	if err != nil {
		return nil, err
	}
	db, err := store.Open(dir, log)
	if err != nil && s.Data == "" && !errors.Is(err, store.ErrInUse) { // the user may not know where the default folder is
		return nil, fmt.Errorf("%s cannot be used: %w", dir, err)
	}
	return db, err
}

// DataDir returns the store's folder: data, the value of --data, or if that is empty the folder
// "interleave" in the user's data folder. It fails if data is a URL.
func DataDir(data string) (string, error) {
	if strings.Contains(data, "://") {
		return "", errors.New("--data takes a folder: give the address of NATS with --store")
	}
	if data != "" {
		return data, nil
	}
	home, err := os.UserHomeDir()
	dir := UserDataDir(runtime.GOOS, os.Getenv, home)
	if dir == "" {
		return "", fmt.Errorf("there is no place for the store, %w: name a folder with --data", err)
	}
	return filepath.Join(dir, "interleave"), nil
}

// UserDataDir returns the folder in which programs keep a user's data on goos, or "" if neither env
// nor home determines it.
func UserDataDir(goos string, env func(string) string, home string) string {
	in := func(elem ...string) string {
		if home == "" {
			return ""
		}
		return filepath.Join(append([]string{home}, elem...)...)
	}
	switch goos {
	case "windows":
		return cmp.Or(env("LocalAppData"), in("AppData", "Local"))
	case "darwin":
		return in("Library", "Application Support")
	}
	if dir := env("XDG_DATA_HOME"); filepath.IsAbs(dir) { // the XDG specification says to ignore a relative path
		return dir
	}
	return in(".local", "share")
}
