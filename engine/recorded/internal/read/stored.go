package read

import (
	"cmp"
	"context"
	"errors"

	"interleave/engine"
)

// ErrOtherHash is the error about stored files to which no release can have given their hash.
var ErrOtherHash = errors.New("the stored file has the content of another link")

// openStored opens stored files under their ID. An earlier release may have accepted files that are refused today. So
// after a refusal it tries the earlier editions, and then each edition leniently. If all fail, it returns the first error.
func openStored(ctx context.Context, files []File, o Options, build Builder) (*engine.Scenario, error) {
	var refusal error
	for _, isLenient := range []bool{false, true} {
		for e := currentEdition; e <= unmergedEdition; e++ {
			c, err := readCollection(ctx, files, o.Large, readOptions{edition: e, isLenient: isLenient, checkMemory: o.CheckMemory})
			if err == nil && !c.takeStoredHash(ctx, files, o.StoredAs) {
				err = ErrOtherHash
				if !c.mergesLogs { // only the marker of several logs depends on the edition
					return nil, cmp.Or(ctx.Err(), refusal, err)
				}
			}
			var s *engine.Scenario
			if err == nil {
				s, err = c.open(ctx, build)
			}
			if ctx.Err() != nil {
				return nil, ctx.Err()
			}
			if err == nil {
				c.noteEarlierHashes(ctx, files, o.NoteEarlierHash)
				return s, nil
			}
			refusal = cmp.Or(refusal, err)
		}
	}
	return nil, refusal
}

// takeStoredHash gives the collection the hash under which its files were stored. It returns false if no release can
// have given them that hash.
func (c *fileCollection) takeStoredHash(ctx context.Context, files []File, hash string) bool {
	hasHash := func(marker string) bool {
		// Release 0.21 left the .cfg files out of the ID, but a browser has kept them with the others.
		return c.hashWithMarker(files, marker) == hash || c.texts.configs != nil && c.hashWithMarker(withoutConfigs(files), marker) == hash
	}
	if c.hash == hash || hasHash(c.marker()) {
		c.hash = hash
		return true
	}
	for _, marker := range c.earlierMarkers(ctx, files) {
		if !hasHash(marker) {
			continue
		}
		c.hash = hash
		keepsVerdict := c.keepStoredVerdict(marker)
		c.isReread = !keepsVerdict || c.wasMisread()
		return true
	}
	return false
}

// readInAnyFormat returns the traces of the first format that can read a source, or else refusal.
func (s source) readInAnyFormat(ctx context.Context, refusal error) ([]*ParsedTrace, error) {
	for _, f := range []*format{itf, tlcJSON, tlcText, programLog} {
		if !f.is(s.text) {
			continue
		}
		if traces, err := s.readTraces(ctx, f); err == nil {
			traces[0].warn("This file opens because it was stored earlier. A new one would be refused: " + refusal.Error() + ".")
			return traces, nil
		}
	}
	return nil, refusal
}
