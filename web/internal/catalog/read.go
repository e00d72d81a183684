package catalog

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"interleave/engine/recorded"
	"interleave/engine/sentences"
	"interleave/store"
)

// TooLargeError is the error about an upload that needs more memory than the limit allows.
type TooLargeError struct {
	Needs, Limit int64
	InBrowser    bool
}

func (e *TooLargeError) Error() string {
	advice := "this server has %s MiB for files: open it with viz open, or start the server with a larger --file-memory"
	if e.InBrowser {
		advice = "this site takes at most %s MiB of your browser: open a shorter file, or install Interleave and use viz open"
	}
	needs := sentences.Number(int(e.Needs>>20) + 1)
	limit := sentences.Number(int(e.Limit >> 20))
	return fmt.Sprintf("reading this may take %s MiB of memory or more, and "+advice, needs, limit)
}

// UnreadableError is the error about a file that the store has, and that cannot be opened.
type UnreadableError struct{ Reason error }

func (e *UnreadableError) Error() string { return e.Reason.Error() }

// readRequest is a set of files to read.
type readRequest struct {
	fetch     func() ([]recorded.File, error)
	id        string // the ID under which the files were once stored; empty if they are new
	isStored  bool   // the store has them under id, so they are not saved
	mayExceed bool   // neither MaxWork nor the memory limit refuses the files: they may take all of it
}

// readAndCache reads files within the memory limit. The caller must release the entry.
func (c *Catalog) readAndCache(ctx context.Context, r readRequest) (*entry, error) {
	defer c.config.Memory.Busy()()
	files, needs, err := c.fetchAndReserve(ctx, r)
	if err != nil {
		return nil, err
	}
	defer func() { c.uploads.unreserve(needs.Reading) }() // also if a reader panics
	if !r.mayExceed {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeoutCause(ctx, MaxWork, ErrTooSlow)
		defer cancel()
	}
	ctx, refuse := context.WithCancelCause(ctx) // a reader may go on after an error in a part of a file
	defer refuse(nil)
	checkMemory := func(more recorded.Memory) error {
		err := c.extendReservation(r, &needs, more)
		if err != nil {
			refuse(err)
		}
		return err
	}
	var earlierIDs []string
	sc, err := recorded.OpenWith(ctx, files, recorded.Options{
		StoredAs: strings.TrimPrefix(r.id, recorded.Prefix), CheckMemory: checkMemory,
		NoteEarlierHash: func(hash string) { earlierIDs = append(earlierIDs, recorded.Prefix+hash) },
	})
	if err == nil && !r.isStored && c.config.Store != nil {
		err = c.config.Store.SaveFiles(ctx, strings.TrimPrefix(sc.ID, recorded.Prefix), convertFiles[store.File](files))
		if err != nil && ctx.Err() == nil {
			c.config.Log.Warn("an opened file cannot be stored", "err", err)
		}
	}
	if err != nil {
		return nil, cmp.Or(context.Cause(ctx), err)
	}
	e := &entry{id: sc.ID, scenario: sc, bytes: needs.Kept, earlierIDs: earlierIDs}
	c.uploads.put(e, needs.Reading)
	needs.Reading = 0
	return e, nil
}

// fetchAndReserve fetches files when it is their turn, and reserves the memory for reading them.
// Turns go in order of arrival, so that small files cannot starve a large one.
func (c *Catalog) fetchAndReserve(ctx context.Context, r readRequest) (files []recorded.File, needs recorded.Memory, err error) {
	ctx, cancel := context.WithTimeoutCause(ctx, MaxWait, ErrBusy)
	defer cancel()
	select {
	case c.fetchTurn <- struct{}{}:
		defer func() { <-c.fetchTurn }()
	case <-ctx.Done():
		return nil, needs, context.Cause(ctx)
	}
	if files, err = r.fetch(); err != nil {
		return nil, needs, err
	}
	if needs, err = recorded.EstimateMemory(ctx, files, c.config.MaxBytes); err != nil {
		return nil, needs, context.Cause(ctx)
	}
	if needs, err = c.fitToLimit(r, needs); err != nil {
		return nil, needs, err
	}
	return files, needs, c.uploads.reserve(ctx, needs.Reading)
}

// extendReservation adds to the reservation of a reading under way. It does not wait, because two
// readings could wait for each other.
func (c *Catalog) extendReservation(r readRequest, has *recorded.Memory, more recorded.Memory) error {
	needs, err := c.fitToLimit(r, recorded.Memory{Reading: has.Reading + more.Reading, Kept: has.Kept + more.Kept})
	if err != nil {
		return err
	}
	if !c.uploads.tryReserve(needs.Reading - has.Reading) {
		return ErrBusy
	}
	*has = needs
	return nil
}

// fitToLimit returns how much memory a request takes, or a TooLargeError.
func (c *Catalog) fitToLimit(r readRequest, needs recorded.Memory) (recorded.Memory, error) {
	limit := c.config.MaxBytes
	if needs.Reading > limit && !r.mayExceed {
		return needs, &TooLargeError{needs.Reading, limit, c.config.InBrowser}
	}
	return recorded.Memory{Reading: min(needs.Reading, limit), Kept: min(needs.Kept, limit)}, nil
}

// convertFiles converts between the files of packages store and recorded.
func convertFiles[To, From store.File | recorded.File](files []From) []To {
	all := make([]To, len(files))
	for i, f := range files {
		all[i] = To(f)
	}
	return all
}
