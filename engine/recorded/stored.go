package recorded

import (
	"context"
	"errors"

	"interleave/engine"
)

var errOtherHash = errors.New("the stored file has the content of another link")

// OpenStored opens files that a store has under the hash in their ID. An earlier release may have taken
// what [OpenContext] refuses, so it then tries again without the limits on size, in each format
// that fits.
func OpenStored(ctx context.Context, hash string, files []File) (*engine.Scenario, error) {
	if hash == Hash(files) {
		ctx = withFirstReading(ctx)
	}
	s, err := OpenContext(ctx, nil, files)
	if err != nil && ctx.Err() == nil {
		s, err = OpenContext(context.WithValue(ctx, lenientKey{}, true), nil, files)
	}
	if err == nil && s.ID != Prefix+hash {
		return nil, errOtherHash
	}
	return s, err
}

type lenientKey struct{}

// isLenient reports whether ctx is that of the second try of [OpenStored].
func isLenient(ctx context.Context) bool { return ctx.Value(lenientKey{}) != nil }

// readAsAny returns the traces of the first format that can read a document, or else refusal.
func (d document) readAsAny(ctx context.Context, fields Fields, refusal error) ([]*Trace, error) {
	for _, f := range []*format{itf, tlcJSON, tlcText, fields.format()} {
		if !f.is(d.text) {
			continue
		}
		if traces, err := d.read(ctx, f); err == nil {
			traces[0].warn("This file opens because it was stored earlier. A new one would be refused: " + refusal.Error() + ".")
			return traces, nil
		}
	}
	return nil, refusal
}
