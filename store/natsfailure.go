//go:build !js

package store

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/nats-io/nats.go/jetstream"
)

// probeKey is a key that no record has. Reading it shows whether the bucket answers.
const probeKey = "probe"

// wrapAsUnreachable wraps an error of NATS in ErrAway, because another try may succeed.
func wrapAsUnreachable(err error) error { return fmt.Errorf("%w: %w", ErrAway, err) }

// callFailed logs the failure of a call, at most once a minute, and wraps it in ErrAway.
func (b *natsRecords) callFailed(err error) error {
	if b.isUnexplained(err) {
		b.failureLog.Do(func() { b.log.Error("a call of the shared store has failed", "bucket", b.name, "err", err) })
	}
	return wrapAsUnreachable(err)
}

// isUnexplained reports whether an error still needs to be logged. It does not if the caller has cancelled
// the call, or if the connection is lost, which the handlers of Connect already log.
func (b *natsRecords) isUnexplained(err error) bool {
	return b.conn.IsConnected() && !errors.Is(err, context.Canceled)
}

// readEntry returns the entry of a key, or nil if there is none. After a failed read, the err method returns
// the failure until a read succeeds. Both the failure and the recovery are logged.
func (b *natsRecords) readEntry(ctx context.Context, key string, timeout time.Duration) (jetstream.KeyValueEntry, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	entry, err := b.keys.Get(ctx, key)
	if err == nil || errors.Is(err, jetstream.ErrKeyNotFound) {
		if b.readFailure.Swap(nil) != nil {
			b.log.Info("the shared store can be read again", "bucket", b.name)
		}
		return entry, nil
	}
	failure := wrapAsUnreachable(err)
	if b.isUnexplained(err) && b.readFailure.Swap(&failure) == nil {
		b.log.Error("the shared store cannot be read: short links and rooms wait for it", "bucket", b.name, "err", err)
	}
	return nil, failure
}

// probeReads reads from the bucket regularly and after each reconnect, until ctx ends. This keeps the result
// of the err method current even on a server without visitors, so that method never has to wait for NATS.
func (b *natsRecords) probeReads(ctx context.Context) {
	for ctx.Err() == nil {
		select {
		case <-time.After(probeInterval):
		case <-b.reconnected.next():
		case <-ctx.Done():
			return
		}
		_, _ = b.readEntry(ctx, probeKey, answerTimeout) // it records the result
	}
}

func (b *natsRecords) err() error {
	if !b.conn.IsConnected() {
		return ErrAway
	}
	if failure := b.readFailure.Load(); failure != nil {
		return *failure
	}
	return nil
}
