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
func (r *natsRecords) callFailed(err error) error {
	if r.isUnexplained(err) {
		r.failureLog.Do(func() { r.log.Error("a call of the shared store has failed", "bucket", r.name, "err", err) })
	}
	return wrapAsUnreachable(err)
}

// isUnexplained reports whether an error still needs to be logged. It does not if the caller has cancelled
// the call, or if the connection is lost, which the handlers of Connect already log.
func (r *natsRecords) isUnexplained(err error) bool {
	return r.conn.IsConnected() && !errors.Is(err, context.Canceled)
}

// readEntry returns the entry of a key, or nil if there is none. After a failed read, the err method returns
// the failure until a read succeeds. Both the failure and the recovery are logged.
func (r *natsRecords) readEntry(ctx context.Context, key string, timeout time.Duration) (jetstream.KeyValueEntry, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	entry, err := r.keys.Get(ctx, key)
	if err == nil || errors.Is(err, jetstream.ErrKeyNotFound) {
		if r.readFailure.Swap(nil) != nil {
			r.log.Info("the shared store can be read again", "bucket", r.name)
		}
		return entry, nil
	}
	failure := wrapAsUnreachable(err)
	if r.isUnexplained(err) && r.readFailure.Swap(&failure) == nil {
		r.log.Error("the shared store cannot be read: short links and rooms wait for it", "bucket", r.name, "err", err)
	}
	return nil, failure
}

// probeReads reads from the bucket regularly and after each reconnect, until ctx ends. This keeps the result
// of the err method current even on a server without visitors, so that method never has to wait for NATS.
func (r *natsRecords) probeReads(ctx context.Context) {
	for ctx.Err() == nil {
		select {
		case <-time.After(probeInterval):
		case <-r.reconnected.next():
		case <-ctx.Done():
			return
		}
		_, _ = r.readEntry(ctx, probeKey, answerTimeout) // it records the result
	}
}

func (r *natsRecords) err() error {
	if !r.conn.IsConnected() {
		return ErrAway
	}
	if failure := r.readFailure.Load(); failure != nil {
		return *failure
	}
	return nil
}
