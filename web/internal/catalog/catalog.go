// Package catalog finds a report or an uploaded file by its ID.
package catalog

import (
	"errors"
	"log/slog"
	"regexp"
	"slices"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/store"
)

// fileID matches the ID of a scenario that was opened from files.
var fileID = regexp.MustCompile(recorded.Prefix + `[0-9a-f]{20}`)

// Catalog holds the scenarios of a server. It is safe for concurrent use.
type Catalog struct {
	Reports []*engine.Scenario

	uploads uploadCache
	log     *slog.Logger
}

// New returns a catalog that saves uploads in st, or only in memory if st is nil.
func New(reports []*engine.Scenario, st *store.Store, log *slog.Logger) *Catalog {
	return &Catalog{Reports: reports, uploads: uploadCache{store: st, runs: map[string]*upload{}}, log: log}
}

// NamesUpload reports whether a link contains the ID of an uploaded file.
func NamesUpload(link string) bool { return fileID.MatchString(link) }

// Candidates returns the scenarios that a link can name: the reports, and the upload whose ID
// the link contains.
func (c *Catalog) Candidates(link string) []*engine.Scenario {
	id := fileID.FindString(link)
	if id == "" {
		return c.Reports
	}
	sc, err := c.uploads.find(id)
	if err != nil {
		if !errors.Is(err, errNoUpload) {
			c.log.Error("a kept file cannot be opened", "id", id, "err", err)
		}
		return c.Reports
	}
	return append(slices.Clip(c.Reports), sc)
}

// Open reads the files of another tool, saves them and returns their scenario.
func (c *Catalog) Open(files []recorded.File) (*engine.Scenario, error) { return c.uploads.add(files) }

// Pin keeps a scenario in memory for as long as the server runs, without saving its files.
func (c *Catalog) Pin(sc *engine.Scenario) { c.uploads.put(sc, true) }
