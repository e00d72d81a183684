package catalog

import (
	"cmp"
	"context"
	"fmt"

	"interleave/engine/recorded"
	"interleave/engine/sentences"
	"interleave/store"
)

// TooLargeError is the error about an upload that needs more than the whole budget.
type TooLargeError struct{ Needs, Budget int64 }

func (e *TooLargeError) Error() string {
	return fmt.Sprintf("reading this may take %s MiB of memory, and this server has %s MiB for files: open it with viz open, or start the server with a larger --file-memory",
		sentences.Number(int(e.Needs>>20)+1), sentences.Number(int(e.Budget>>20)))
}

// request is a set of files to read.
type request struct {
	fetch     func() ([]recorded.File, error)
	id        string // of files from the store; empty: they are new, and are saved
	mayExceed bool   // neither MaxWork nor the budget refuses the files: they may take all of it
}

// read reads files within the budget. The caller must release the entry.
func (c *Catalog) read(ctx context.Context, r request) (*entry, error) {
	defer c.config.Memory.Busy()()
	files, needs, err := c.admit(ctx, r)
	if err != nil {
		return nil, err
	}
	reserved := needs.reading
	defer func() { c.uploads.unreserve(reserved) }() // also if a reader panics
	if !r.mayExceed {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeoutCause(ctx, MaxWork, ErrTooSlow)
		defer cancel()
	}
	sc, err := recorded.OpenContext(ctx, nil, files)
	if err == nil && r.id == "" && c.config.Store != nil {
		err = c.config.Store.SaveFilesContext(ctx, recorded.Hash(files), convertFiles[store.File](files))
	}
	if err != nil {
		return nil, cmp.Or(context.Cause(ctx), err)
	}
	e := &entry{id: cmp.Or(r.id, sc.ID), scenario: sc, bytes: needs.cached}
	c.uploads.put(e, reserved)
	reserved = 0
	return e, nil
}

// admit fetches files when it is their turn, and reserves the memory for reading them. Turns go in
// order of arrival, so that small files cannot starve a large one.
func (c *Catalog) admit(ctx context.Context, r request) (files []recorded.File, needs cost, err error) {
	ctx, cancel := context.WithTimeoutCause(ctx, MaxWait, ErrBusy)
	defer cancel()
	select {
	case c.turn <- struct{}{}:
		defer func() { <-c.turn }()
	case <-ctx.Done():
		return nil, needs, context.Cause(ctx)
	}
	if files, err = r.fetch(); err != nil {
		return nil, needs, err
	}
	needs, budget := estimate(files), c.config.Budget
	if needs.reading > budget && !r.mayExceed {
		return nil, needs, &TooLargeError{needs.reading, budget}
	}
	needs = cost{min(needs.reading, budget), min(needs.cached, budget)}
	return files, needs, c.uploads.reserve(ctx, needs.reading)
}

// convertFiles converts between the files of packages store and recorded.
func convertFiles[To, From store.File | recorded.File](files []From) []To {
	all := make([]To, len(files))
	for i, f := range files {
		all[i] = To(f)
	}
	return all
}
