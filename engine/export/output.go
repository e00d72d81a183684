package export

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"iter"

	"interleave/engine/sentences"
)

// MaxBytes is the size of the largest export, unless its [Source] has another limit.
const MaxBytes = 1 << 30

// ErrTooLarge is wrapped by the error about an export that is above its limit.
var ErrTooLarge = errors.New("this export is too large")

// An output takes the text of one export. It stops when its context ends, when the text exceeds its limit, or when
// writing fails. From then on it ignores all text, so a format need only leave its long loops.
type output struct {
	ctx     context.Context
	w       io.Writer
	limit   int
	written int
	err     error // why it has stopped
}

func newOutput(ctx context.Context, w io.Writer, s Source) *output {
	return &output{ctx: ctx, w: w, limit: cmp.Or(s.MaxBytes, MaxBytes)}
}

func (o *output) hasStopped() bool {
	if o.err == nil {
		o.err = o.ctx.Err()
	}
	return o.err != nil
}

// expect stops the output if so many more bytes would exceed its limit.
func (o *output) expect(size int) {
	if !o.hasStopped() && size > o.limit-o.written {
		o.err = fmt.Errorf("%w: it would have more than %d MiB", ErrTooLarge, o.limit>>20)
	}
}

// print writes a text with its control characters escaped.
func (o *output) print(text string) {
	text = sentences.EscapeDocument(text)
	o.expect(len(text))
	if o.hasStopped() {
		return
	}
	o.written += len(text)
	_, o.err = io.WriteString(o.w, text)
}

// steps yields the numbers from first to last, until the output stops.
func (o *output) steps(first, last int) iter.Seq[int] {
	return func(yield func(int) bool) {
		for n := first; n <= last && !o.hasStopped(); n++ {
			if !yield(n) {
				return
			}
		}
	}
}
