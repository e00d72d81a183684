package servecmd

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/store"
)

// unreadableFile is a stored upload that can no longer be opened.
type unreadableFile struct {
	ID     string   `json:"id" says:"hash that identifies the file in links"`
	Names  []string `json:"names,omitzero" says:"names of the files that were opened together; absent if the names are lost too"`
	Reason string   `json:"reason" says:"why it cannot be opened"`
}

// addUnreadableFiles loads and parses the given uploads as a server would, and lists the failures in
// r.UnreadableFiles. An upload that loads but does not parse is counted in r.DamagedFiles instead of
// r.Files, because the store itself detects only damaged archives.
func (r *StoreReport) addUnreadableFiles(
	ctx context.Context, all []store.Kept, load func(context.Context, string) ([]store.File, error),
) error {
	for _, k := range all {
		files, err := load(ctx, k.ID)
		if err == nil {
			if err = tryParseUpload(ctx, k.ID, files); err != nil {
				r.Files--
				r.DamagedFiles++
			}
		}
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case errors.Is(err, store.ErrAway):
			return err
		case err != nil && !errors.Is(err, store.ErrNotFound): // it may have been removed meanwhile
			r.UnreadableFiles = append(r.UnreadableFiles, unreadableFile{k.ID, k.Names, err.Error()})
		}
	}
	return nil
}

// tryParseUpload parses the files of the upload whose ID is hash. It returns nil if they open, and
// otherwise the error, or a panic as an error.
func tryParseUpload(ctx context.Context, hash string, stored []store.File) (err error) {
	files := make([]recorded.File, len(stored))
	for i, f := range stored {
		files[i] = recorded.File(f)
	}
	if f := engine.CatchPanic(func() { _, err = recorded.OpenStored(ctx, hash, files) }); f != nil {
		return f
	}
	return err
}

func (f unreadableFile) String() string {
	if len(f.Names) == 0 {
		return f.ID + ": " + f.Reason
	}
	return fmt.Sprintf("%s (%s): %s", f.ID, strings.Join(f.Names, ", "), f.Reason)
}
