package catalog

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"sync"

	"interleave/engine/recorded"
	"interleave/store"
)

// maxAliases is how many earlier IDs a catalog remembers.
const maxAliases = 1024

// An alias leads from the ID that an earlier release gave some files to their ID in the store.
type alias struct{ earlier, stored string }

// aliases holds up to maxAliases entries. Most uploads never had their earlier ID, so the store gets
// a copy under that ID only once a link asks for it.
type aliases struct {
	mu  sync.Mutex
	all []alias
}

func (a *aliases) add(earlier, stored string) {
	a.remove(earlier)
	a.mu.Lock()
	defer a.mu.Unlock()
	a.all = append(a.all[max(0, len(a.all)+1-maxAliases):], alias{earlier, stored})
}

func (a *aliases) remove(earlier string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.all = slices.DeleteFunc(a.all, func(b alias) bool { return b.earlier == earlier })
}

func (a *aliases) find(earlier string) (stored string, ok bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if i := slices.IndexFunc(a.all, func(b alias) bool { return b.earlier == earlier }); i >= 0 {
		return a.all[i].stored, true
	}
	return "", false
}

// EarlierIDs returns the IDs that earlier releases may have given an upload that is in memory.
func (c *Catalog) EarlierIDs(id string) []string {
	if e := c.uploads.peek(id); e != nil {
		return e.earlierIDs
	}
	return nil
}

// restoreEarlierIDs makes old links work again after their files are uploaded anew. An earlier release may have
// given the same files another ID, which those links contain.
func (c *Catalog) restoreEarlierIDs(ctx context.Context, e *entry, r readRequest) {
	for _, id := range e.earlierIDs {
		if c.config.Store != nil {
			if has, _ := c.config.Store.HasFiles(ctx, strings.TrimPrefix(id, recorded.Prefix)); !has {
				c.aliases.add(id, e.id)
			}
			if !c.needsRestoring(ctx, id) {
				continue
			}
		}
		r.id = id
		if earlier, err := c.readAndCache(ctx, r); err == nil { // an error means that the earlier release refused these files
			c.uploads.release(earlier)
			c.aliases.remove(id)
		}
	}
}

// needsRestoring reports whether the store's copy of an upload is damaged, or is gone although a
// short link needs it.
func (c *Catalog) needsRestoring(ctx context.Context, id string) bool {
	if _, err := c.fetchStored(ctx, id)(); !errors.Is(err, store.ErrNotFound) {
		return err != nil
	}
	missing, _ := c.config.Store.MissingFiles() // after an error, the alias still serves the link
	return slices.Contains(missing, strings.TrimPrefix(id, recorded.Prefix))
}

// loadAlias loads an ID that the store lacks. If the store has the files under a later ID, it saves
// them under this one too.
func (c *Catalog) loadAlias(ctx context.Context, id string) (release func(), err error) {
	stored, ok := c.aliases.find(id)
	if !ok {
		return func() {}, nil
	}
	e, err := c.readAndCache(ctx, readRequest{id: id, mayExceed: true, fetch: c.fetchStored(ctx, stored)})
	isCancelled := err != nil && ctx.Err() != nil
	isTemporary := errors.Is(err, ErrBusy) || errors.Is(err, store.ErrAway)
	if isCancelled || isTemporary {
		return nil, cmp.Or(ctx.Err(), err)
	}
	c.aliases.remove(id)
	if err != nil {
		return func() {}, nil
	}
	return func() { c.uploads.release(e) }, nil
}
