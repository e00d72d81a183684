package cli

import (
	"cmp"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"

	"github.com/spf13/cobra"

	"interleave/store"
)

// storage says where links, classes and files are stored.
type storage struct {
	data      string // a folder
	shared    string // servers of NATS; empty: the folder
	temporary bool   // the folder counts, and not VIZ_STORE
}

func storageFlags(cmd *cobra.Command, s *storage) {
	dataFlag(cmd, &s.data)
	cmd.Flags().StringVar(&s.shared, "store", "", "`ADDRESS` of NATS JetStream, if several servers share one store,\nsuch as nats://127.0.0.1:4222. If it has a password, use the variable VIZ_STORE")
}

func dataFlag(cmd *cobra.Command, data *string) {
	cmd.Flags().StringVar(data, "data", "", "`FOLDER` for short links and classes. By default it is in your data folder")
	_ = cmd.MarkFlagDirname("data") // the flag is defined above
}

// named returns the address of the store that servers share. It is empty if they share none.
func (s storage) named() string {
	if s.temporary {
		return ""
	}
	return cmp.Or(s.shared, os.Getenv("VIZ_STORE"))
}

// errTwoStores: a server that took one of the two would not share what others expect.
var errTwoStores = errors.New("are two places for one store: leave one out")

func (s storage) open(log *slog.Logger) (*store.Store, error) {
	shared := s.named()
	switch {
	case s.data != "" && s.shared != "":
		return nil, fmt.Errorf("--data and --store %w", errTwoStores)
	case s.data != "" && shared != "":
		return nil, fmt.Errorf("--data %s and the variable VIZ_STORE %w", s.data, errTwoStores)
	case shared != "":
		return store.Connect(shared, log)
	}
	dir, err := folder(s.data)
	if err != nil {
		return nil, err
	}
	return store.Open(dir, log)
}

// openOrNone opens the store of a server. Without one in the user's data folder
// the server goes on, and off is the reason. A store that was named must open.
func (s storage) openOrNone(log *slog.Logger) (kept *store.Store, off, err error) {
	kept, off = s.open(log)
	switch {
	case off == nil:
	case s.named() != "":
		return nil, nil, off
	case s.data != "":
		return nil, nil, fmt.Errorf("--data %s cannot be used: %w: name another folder, or leave --data out", s.data, off)
	default:
		log.Warn("short links are off", "err", off)
	}
	return kept, off, nil
}

// closeStore closes a store, if there is one.
func closeStore(s *store.Store, log *slog.Logger) {
	if s == nil {
		return
	}
	if err := s.Close(); err != nil {
		log.Error("the store was not closed in order", "err", err)
	}
}

// folder returns the folder of --data, or by default one in the user's data folder.
func folder(data string) (string, error) {
	if data != "" {
		return data, nil
	}
	home, err := os.UserHomeDir()
	dir := userData(runtime.GOOS, os.Getenv, home)
	if dir == "" {
		return "", fmt.Errorf("there is no place for the store, %w: name a folder with --data", err)
	}
	return filepath.Join(dir, "interleave"), nil
}

// userData returns the folder in which programs of an operating system keep a
// user's data. It is empty if the environment does not say.
func userData(goos string, env func(string) string, home string) string {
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
	if dir := env("XDG_DATA_HOME"); filepath.IsAbs(dir) { // its specification says to ignore others
		return dir
	}
	return in(".local", "share")
}
