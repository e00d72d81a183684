//go:build !js

package store

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"golang.org/x/time/rate"
)

// natsRecords is a recordStore that servers share. It keeps records in a JetStream bucket, and
// passes messages that are not worth storing over NATS subjects.
type natsRecords struct {
	log  *slog.Logger
	conn *nats.Conn
	js   jetstream.JetStream
	keys jetstream.KeyValue
	name string

	replicas int           // number of replicas of a new bucket
	timeout  time.Duration // how long a call waits for an answer

	reconnected broadcast
	noFileSpace atomic.Bool // NATS has refused the last file for lack of space
	isClosing   atomic.Bool // so the end of the connection is not logged as an error

	readFailure atomic.Pointer[error] // of the last read, or nil
	failureLog  rate.Sometimes        // limits the log of other failed calls
	stopProbing context.CancelFunc
	probing     sync.WaitGroup
}

// natsKey returns a key in the form that NATS uses, with a dot in place of the slash.
func natsKey(key string) string { return strings.Replace(key, "/", ".", 1) }

func (r *natsRecords) get(key string) (envelope, bool, error) {
	entry, err := r.readEntry(context.Background(), natsKey(key), r.timeout)
	if entry == nil {
		return envelope{}, false, err
	}
	e, found := r.decodeEntry(key, entry)
	return e, found, nil
}

// decodeEntry returns the record of an entry. It logs a damaged one and treats it as absent, so
// that it can be replaced.
func (r *natsRecords) decodeEntry(key string, entry jetstream.KeyValueEntry) (envelope, bool) {
	e, err := decodeEnvelope(key, string(entry.Value()))
	if err != nil {
		r.log.Error("a record of the store is damaged and not shown", "key", key, "bucket", r.name)
	}
	e.version = entry.Revision()
	return e, err == nil
}

func (r *natsRecords) put(key string, e envelope) (version uint64, err error) {
	value := []byte(e.encode(key))
	err = r.writeWhenIdle(func(ctx context.Context) (err error) {
		if e.version == 0 {
			version, err = r.keys.Create(ctx, natsKey(key), value)
		} else {
			version, err = r.keys.Update(ctx, natsKey(key), value, e.version)
		}
		return err
	})
	var refused *jetstream.APIError
	switch {
	case err == nil:
		return version, nil
	case errors.Is(err, jetstream.ErrKeyExists), errors.Is(err, jetstream.ErrKeyRevisionMismatch):
		return 0, ErrChanged
	case errors.As(err, &refused) && strings.Contains(refused.Description, "maximum bytes"):
		return 0, ErrFull
	}
	return 0, r.callFailed(err)
}

func (r *natsRecords) drop(key string, e envelope) error {
	err := r.writeWhenIdle(func(ctx context.Context) error {
		return r.keys.Purge(ctx, natsKey(key), jetstream.LastRevision(e.version))
	})
	if errors.Is(err, jetstream.ErrKeyRevisionMismatch) {
		return ErrChanged
	}
	if err != nil {
		return r.callFailed(err)
	}
	return nil
}

// writeWhenIdle sends a conditional write until NATS no longer answers that the key is busy, or the call times out.
//
// A cluster rejects a write, without comparing versions, while an earlier write of the key is in flight. nats.go
// reports that as a conflict, but there may be none. A new leader may drop the earlier write. The key also stays
// busy for a moment after the earlier write is acknowledged, so even a single writer can be rejected.
func (r *natsRecords) writeWhenIdle(write func(context.Context) error) error {
	const keyBusy = jetstream.JSErrCodeStreamWrongLastSequenceConstant
	ctx, cancel := context.WithTimeout(context.Background(), r.timeout)
	defer cancel()
	for pause := time.Millisecond; ; pause *= 2 {
		err := write(ctx)
		if refused, ok := errors.AsType[*jetstream.APIError](err); !ok || refused.ErrorCode != keyBusy {
			return err
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return fmt.Errorf("an earlier write of the key is still in flight: %w", ctx.Err())
		}
	}
}

func (r *natsRecords) recordsWithPrefix(prefix string) (map[string]envelope, error) {
	records, _, err := r.readRecords(prefix, r.timeout)
	return records, err
}

// readRecords returns the undamaged records whose keys begin with prefix, and the number of damaged records.
func (r *natsRecords) readRecords(prefix string, timeout time.Duration) (records map[string]envelope, damaged int, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	watcher, err := r.keys.Watch(ctx, natsKey(prefix)+">", jetstream.IgnoreDeletes())
	if err != nil {
		return nil, 0, r.callFailed(err)
	}
	defer func() { _ = watcher.Stop() }()
	entries, err := initialValues(ctx, watcher.Updates())
	if err != nil {
		return nil, 0, r.callFailed(err)
	}
	records = map[string]envelope{}
	for _, entry := range entries {
		key := strings.Replace(entry.Key(), ".", "/", 1)
		if e, ok := r.decodeEntry(key, entry); ok {
			records[key] = e
		} else {
			damaged++
		}
	}
	return records, damaged, nil
}

// initialValues collects the values that a watcher delivers first, up to the nil that marks the end of the
// stored values. It fails if the channel is closed before that: a closed channel also gives nil, but means
// that the subscription ended early.
func initialValues[T comparable](ctx context.Context, updates <-chan T) ([]T, error) {
	var all []T
	var end T
	for {
		select {
		case v, open := <-updates:
			if !open {
				return nil, errors.New("the subscription ended before the list was complete")
			}
			if v == end {
				return all, nil
			}
			all = append(all, v)
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

func (r *natsRecords) watch(key string, changed func(envelope)) (stop func()) {
	ctx, stop := context.WithCancel(context.Background())
	go func() {
		newest := uint64(0)
		for ctx.Err() == nil {
			r.forwardUpdates(ctx, r.startWatcher(ctx, key), func(entry jetstream.KeyValueEntry) {
				if entry.Revision() <= newest { // a new watcher first delivers the current value
					return
				}
				newest = entry.Revision()
				if e, ok := r.decodeEntry(key, entry); ok {
					changed(e)
				}
			})
		}
	}()
	return stop
}

// forwardUpdates passes a watcher's entries to changed until ctx ends or the client reconnects. It stops at a
// reconnect because the server may have forgotten the watcher, and the watcher would be slow to notice.
func (r *natsRecords) forwardUpdates(ctx context.Context, watcher jetstream.KeyWatcher, changed func(jetstream.KeyValueEntry)) {
	if watcher == nil {
		return
	}
	defer func() { _ = watcher.Stop() }()
	again := r.reconnected.next()
	for {
		select {
		case entry, open := <-watcher.Updates():
			if !open {
				return
			}
			if entry != nil { // nil marks the end of the initial values
				changed(entry)
			}
		case <-again:
			return
		case <-ctx.Done():
			return
		}
	}
}

// startWatcher retries until a server creates a watcher that ends with ctx. It returns nil if ctx
// ends first. A server that is still starting may not answer at all, so each try has a timeout.
func (r *natsRecords) startWatcher(ctx context.Context, key string) jetstream.KeyWatcher {
	for ctx.Err() == nil {
		each, cancel := context.WithCancel(ctx)
		late := time.AfterFunc(r.timeout, cancel)
		watcher, err := r.keys.Watch(each, natsKey(key), jetstream.IgnoreDeletes())
		late.Stop()
		if err == nil {
			return watcher
		}
		cancel()
		select {
		case <-time.After(reconnectWait):
		case <-ctx.Done():
		}
	}
	return nil
}

// broadcast wakes all waiting goroutines each time that an event occurs.
type broadcast struct {
	mu   sync.Mutex
	wait chan struct{}
}

// next returns a channel that is closed at the next event.
func (b *broadcast) next() <-chan struct{} {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.wait == nil {
		b.wait = make(chan struct{})
	}
	return b.wait
}

func (b *broadcast) wakeAll() {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.wait != nil {
		close(b.wait)
		b.wait = nil
	}
}

// messageSubject returns the NATS subject for messages about a key.
func (r *natsRecords) messageSubject(key string) string { return r.name + ".told." + natsKey(key) }

func (r *natsRecords) publish(key string, text []byte) error {
	if err := r.conn.Publish(r.messageSubject(key), text); err != nil {
		return r.callFailed(err)
	}
	return nil
}

func (r *natsRecords) subscribe(key string, heard func(text []byte)) (stop func()) {
	s, err := r.conn.Subscribe(r.messageSubject(key), func(m *nats.Msg) { heard(m.Data) })
	if err != nil { // the store is closed
		return func() {}
	}
	return func() { _ = s.Unsubscribe() }
}

func (r *natsRecords) isShared() bool { return true }

func (r *natsRecords) checkWritable() error {
	if err := r.err(); err != nil || !r.noFileSpace.Load() {
		return err
	}
	return ErrNoSpace
}

func (r *natsRecords) close() error {
	r.isClosing.Store(true)
	r.stopProbing()
	r.conn.Close()
	r.probing.Wait()
	return nil
}
