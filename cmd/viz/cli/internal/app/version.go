package app

import (
	"cmp"
	"runtime"
	"runtime/debug"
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
