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
)

// A bucket is a keeper that servers share: the keys of a JetStream bucket, and subjects on
// which the servers tell each other what is not worth storing.
type bucket struct {
	log  *slog.Logger
	conn *nats.Conn
	js   jetstream.JetStream
	keys jetstream.KeyValue
	name string

	replicas int           // of what is made anew
	patience time.Duration // how long a call waits for an answer

	reconnected signal
	noFileSpace atomic.Bool // NATS has refused the last file for lack of space
	isClosing   atomic.Bool // the end of the connection is no fault
}

// named is a key as NATS has it.
func named(key string) string { return strings.Replace(key, "/", ".", 1) }

func (b *bucket) get(key string) (envelope, bool, error) {
	ctx, cancel := context.WithTimeout(context.Background(), b.patience)
	defer cancel()
	entry, err := b.keys.Get(ctx, named(key))
	if errors.Is(err, jetstream.ErrKeyNotFound) {
		return envelope{}, false, nil
	}
	if err != nil {
		return envelope{}, false, away(err)
	}
	e, found := b.unsealed(key, entry)
	return e, found, nil
}

// unsealed is the record of an entry. A damaged one is absent, and can be replaced.
func (b *bucket) unsealed(key string, entry jetstream.KeyValueEntry) (envelope, bool) {
	e, err := unseal(key, string(entry.Value()))
	if err != nil {
		b.log.Error("a record of the store is damaged and not shown", "key", key, "bucket", b.name)
	}
	e.version = entry.Revision()
	return e, err == nil
}

func (b *bucket) put(key string, e envelope) (version uint64, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), b.patience)
	defer cancel()
	if value := []byte(e.seal(key)); e.version == 0 {
		version, err = b.keys.Create(ctx, named(key), value)
	} else {
		version, err = b.keys.Update(ctx, named(key), value, e.version)
	}
	var refused *jetstream.APIError
	switch {
	case err == nil:
		return version, nil
	case errors.Is(err, jetstream.ErrKeyExists), errors.Is(err, jetstream.ErrKeyRevisionMismatch):
		return 0, ErrChanged
	case errors.As(err, &refused) && strings.Contains(refused.Description, "maximum bytes"):
		return 0, ErrFull
	}
	return 0, away(err)
}

func (b *bucket) drop(key string, e envelope) error {
	ctx, cancel := context.WithTimeout(context.Background(), b.patience)
	defer cancel()
	err := b.keys.Purge(ctx, named(key), jetstream.LastRevision(e.version))
	if errors.Is(err, jetstream.ErrKeyRevisionMismatch) {
		return ErrChanged
	}
	if err != nil {
		return away(err)
	}
	return nil
}

func (b *bucket) all(prefix string) (map[string]envelope, error) {
	records, _, err := b.scan(prefix, b.patience)
	return records, err
}

// scan returns the whole records whose keys begin with a prefix, and the number of damaged ones.
func (b *bucket) scan(prefix string, timeout time.Duration) (records map[string]envelope, damaged int, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	watcher, err := b.keys.Watch(ctx, named(prefix)+">", jetstream.IgnoreDeletes())
	if err != nil {
		return nil, 0, away(err)
	}
	defer func() { _ = watcher.Stop() }()
	records = map[string]envelope{}
	for {
		select {
		case entry := <-watcher.Updates():
			if entry == nil { // these were all
				return records, damaged, nil
			}
			key := strings.Replace(entry.Key(), ".", "/", 1)
			if e, ok := b.unsealed(key, entry); ok {
				records[key] = e
			} else {
				damaged++
			}
		case <-ctx.Done():
			return nil, 0, away(ctx.Err())
		}
	}
}

func (b *bucket) watch(key string, changed func(envelope)) (stop func()) {
	ctx, stop := context.WithCancel(context.Background())
	go func() {
		newest := uint64(0)
		for ctx.Err() == nil {
			b.follow(ctx, b.watcher(ctx, key), func(entry jetstream.KeyValueEntry) {
				if entry.Revision() <= newest { // each watcher begins with what there is
					return
				}
				newest = entry.Revision()
				if e, ok := b.unsealed(key, entry); ok {
					changed(e)
				}
			})
		}
	}()
	return stop
}

// follow hears a watcher until ctx ends or the connection is another one: the server may
// have forgotten the watcher, which would find that out by itself, but late.
func (b *bucket) follow(ctx context.Context, watcher jetstream.KeyWatcher, changed func(jetstream.KeyValueEntry)) {
	if watcher == nil {
		return
	}
	defer func() { _ = watcher.Stop() }()
	again := b.reconnected.next()
	for {
		select {
		case entry, open := <-watcher.Updates():
			if !open {
				return
			}
			if entry != nil { // nil: these were all that there are
				changed(entry)
			}
		case <-again:
			return
		case <-ctx.Done():
			return
		}
	}
}

// watcher makes a watcher that ends with ctx, as soon as there is a server that can. One
// that is about to be ready may not answer at all.
func (b *bucket) watcher(ctx context.Context, key string) jetstream.KeyWatcher {
	for ctx.Err() == nil {
		each, cancel := context.WithCancel(ctx)
		late := time.AfterFunc(b.patience, cancel)
		watcher, err := b.keys.Watch(each, named(key), jetstream.IgnoreDeletes())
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

// signal is something that happens again and again.
type signal struct {
	mu   sync.Mutex
	wait chan struct{}
}

// next is closed when it happens next.
func (s *signal) next() <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.wait == nil {
		s.wait = make(chan struct{})
	}
	return s.wait
}

func (s *signal) happens() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.wait != nil {
		close(s.wait)
		s.wait = nil
	}
}

// subject is where servers talk about a key.
func (b *bucket) subject(key string) string { return b.name + ".told." + named(key) }

func (b *bucket) tell(key string, text []byte) error {
	if err := b.conn.Publish(b.subject(key), text); err != nil {
		return away(err)
	}
	return nil
}

func (b *bucket) hear(key string, heard func(text []byte)) (stop func()) {
	s, err := b.conn.Subscribe(b.subject(key), func(m *nats.Msg) { heard(m.Data) })
	if err != nil { // the store is closed
		return func() {}
	}
	return func() { _ = s.Unsubscribe() }
}

func (b *bucket) shared() bool { return true }

func (b *bucket) err() error {
	if !b.conn.IsConnected() {
		return ErrAway
	}
	return nil
}

func (b *bucket) trouble() error {
	if err := b.err(); err != nil || !b.noFileSpace.Load() {
		return err
	}
	return ErrNoSpace
}

func (b *bucket) close() error {
	b.isClosing.Store(true)
	b.conn.Close()
	return nil
}

// away is what comes of an error of NATS: whatever it is, another try may do.
func away(err error) error { return fmt.Errorf("%w: %w", ErrAway, err) }
