package app

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"runtime"
	"runtime/debug"
	"sync"
)

// BuildInfo describes the source and the Go version that the program was built from.
type BuildInfo struct {
	Version  string `json:"version" says:"module version; (devel) if it has none"`
	Revision string `json:"revision" says:"commit that was built; empty if unknown"`
	Dirty    bool   `json:"dirty" says:"whether the build had uncommitted changes"`
	Go       string `json:"go" says:"Go version used for the build"`
}

// ReadBuildInfo returns this binary's version, Go version and revision, and whether it was built with
// uncommitted changes. The version is "(devel)" if the Go tool recorded none.
func ReadBuildInfo() BuildInfo {
	b := BuildInfo{Version: "(devel)", Go: runtime.Version()}
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return b
	}
	b.Version = cmp.Or(info.Main.Version, b.Version)
	for _, s := range info.Settings {
		switch s.Key {
		case "vcs.revision":
			b.Revision = s.Value
		case "vcs.modified":
			b.Dirty = s.Value == "true"
		}
	}
	return b
}

// String formats the version, such as "v1.2.0, revision 0123abc, dirty".
func (b BuildInfo) String() string {
	text := b.Version
	if b.Revision != "" {
		text += ", revision " + b.Revision
	}
	if b.Dirty {
		text += ", dirty"
	}
	return text
}

// BuildFingerprint returns a short hash of the executable, or the version if it cannot be read. It only has
// to tell builds apart, and a cryptographic hash of 50 MB would take longer than the rest of the start.
var BuildFingerprint = sync.OnceValue(func() string {
	const digits = 12
	name, _ := os.Executable() // "", which is no file, if the system does not say
	file, err := os.Open(name)
	if err != nil {
		return ReadBuildInfo().String()
	}
	defer file.Close()
	first, second := crc32.NewIEEE(), crc32.New(crc32.MakeTable(crc32.Castagnoli)) // one has too few digits
	if _, err := io.Copy(io.MultiWriter(first, second), file); err != nil {
		return ReadBuildInfo().String()
	}
	return fmt.Sprintf("%08x%08x", first.Sum32(), second.Sum32())[:digits]
})
