//go:build !js

package store

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/url"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"golang.org/x/time/rate"
)

const (
	bucketName    = "interleave"
	answerTimeout = 3 * time.Second // in which NATS must answer

	// The tries to open the bucket take 16 seconds in all.
	firstOpenTimeout = 250 * time.Millisecond
	lastOpenTimeout  = 8 * time.Second

	reconnectWait = 250 * time.Millisecond
	pingInterval  = 3 * time.Second // after three unanswered pings, a server counts as unreachable
)

// Connect opens the store that servers share in NATS. The address lists one or more servers of a cluster, as
// in nats://USER:PASSWORD@HOST:PORT,HOST:PORT. The option ?bucket=NAME selects a bucket other than
// "interleave", and ?replicas=3 replicates a new bucket on three servers. Connect fails if no server answers.
// If the connection is lost later, the store reconnects.
func Connect(address string, log *slog.Logger) (*Store, error) {
	at, err := parseAddress(address)
	if err != nil {
		return nil, err
	}
	b := &natsRecords{
		log:        log,
		name:       at.bucket,
		replicas:   at.replicas,
		timeout:    answerTimeout,
		failureLog: rate.Sometimes{Interval: time.Minute},
	}
	outage := outageLog{log, map[string]bool{}}
	b.conn, err = nats.Connect(at.urlsWithCredentials(), nats.Name("interleave"), nats.Timeout(answerTimeout),
		nats.MaxReconnects(-1), nats.ReconnectWait(reconnectWait), nats.ReconnectJitter(100*time.Millisecond, 100*time.Millisecond),
		nats.ReconnectBufSize(-1),   // fail a write at once during an outage, instead of buffering it
		nats.IgnoreAuthErrorAbort(), // a login may be refused while the server's accounts change
		nats.PingInterval(pingInterval),
		nats.ClosedHandler(func(c *nats.Conn) {
			if !b.isClosing.Load() {
				log.Error("the connection to the shared store has ended: start this server again", "err", c.LastError())
			}
		}),
		nats.DisconnectErrHandler(func(_ *nats.Conn, err error) {
			if err != nil {
				outage.warn("the shared store is away: short links and rooms wait for it", err)
			}
		}),
		nats.ReconnectHandler(func(c *nats.Conn) {
			clear(outage.warned)
			log.Info("the shared store is back", "server", c.ConnectedAddr())
			b.reconnected.wakeAll()
		}),
		nats.ErrorHandler(func(_ *nats.Conn, _ *nats.Subscription, err error) { outage.warn("the shared store", err) }))
	if err != nil {
		return nil, explainConnectError(at, err)
	}
	if err := b.awaitBucket(); err != nil {
		b.isClosing.Store(true)
		b.conn.Close()
		if lacksSpace(err) {
			return nil, ErrNoSpace
		}
		return nil, fmt.Errorf("the bucket %s in NATS cannot be used: %w", at.bucket, err)
	}
	probeCtx, stopProbing := context.WithCancel(context.Background())
	b.stopProbing = stopProbing
	b.probing.Go(func() { b.probeReads(probeCtx) })
	return &Store{records: b, files: natsArchives{bucket: b, orphanAge: 2 * transferTimeout}, now: time.Now}, nil
}

// outageLog warns of each distinct error only once per outage, because the client retries several times a
// second. It needs no lock: NATS calls the handlers of a connection one at a time.
type outageLog struct {
	log    *slog.Logger
	warned map[string]bool
}

func (o outageLog) warn(message string, err error) {
	level := slog.LevelWarn
	if o.warned[err.Error()] {
		level = slog.LevelDebug
	}
	o.warned[err.Error()] = true
	o.log.Log(context.Background(), level, message, "err", err)
}

// explainConnectError turns a failure to connect into an error that tells what to do and reveals no
// secret.
func explainConnectError(address natsAddress, err error) error {
	if _, ok := errors.AsType[*url.Error](err); ok { // check this first: it is a net.Error too, and its text has the password
		return errAddress
	}
	var silent net.Error
	if errors.Is(err, nats.ErrNoServers) || errors.As(err, &silent) {
		return fmt.Errorf("no NATS server answers at %s: start it, or give another address", address)
	}
	return fmt.Errorf("the NATS server at %s refuses: %w", address, err)
}

// ErrNoSpace is the error when NATS cannot reserve the room for a bucket.
var ErrNoSpace = fmt.Errorf("NATS has too little space: it reserves %d MiB for links and %d MiB for opened files in advance, so raise its max_file_store, or the limit of its account, to %d MiB or more",
	maxLiveBytes>>20, objectBytes>>20, (maxLiveBytes+objectBytes)>>20)

// lacksSpace reports whether NATS has refused something for lack of storage. A cluster says so only
// in the description of a more general error.
func lacksSpace(err error) bool {
	const storageExceeded, accountExceeded = 10047, 10002
	refused, ok := errors.AsType[*jetstream.APIError](err)
	if !ok {
		return false
	}
	isOverLimit := refused.ErrorCode == storageExceeded || refused.ErrorCode == accountExceeded
	return isOverLimit || strings.Contains(refused.Description, "insufficient storage")
}

// awaitBucket opens the bucket. While another server is creating the bucket, a cluster may drop requests or
// not know the bucket yet. awaitBucket therefore retries, and doubles the timeout each time.
func (r *natsRecords) awaitBucket() (err error) {
	const temporarilyUnavailable = 10008
	for patience := firstOpenTimeout; patience <= lastOpenTimeout; patience *= 2 {
		ctx, cancel := context.WithTimeout(context.Background(), patience)
		if err = r.openBucket(ctx); err == nil {
			err = r.checkLeader(ctx)
		}
		refused, ok := errors.AsType[*jetstream.APIError](err)
		isUnavailable := ok && refused.ErrorCode == temporarilyUnavailable
		isTemporary := errors.Is(err, context.DeadlineExceeded) || errors.Is(err, jetstream.ErrBucketNotFound) || isUnavailable
		if !isTemporary {
			cancel()
			return err
		}
		<-ctx.Done()
		cancel()
	}
	return err
}

// checkLeader reads from the bucket to check that it has a leader. A cluster reports a new bucket as existing
// before the bucket has a leader.
func (r *natsRecords) checkLeader(ctx context.Context) error {
	if _, err := r.keys.Get(ctx, probeKey); !errors.Is(err, jetstream.ErrKeyNotFound) {
		return err
	}
	return nil
}

// openBucket finds or creates the bucket. It never changes an existing bucket, because other servers would go
// on using the settings that they read when they opened it.
func (r *natsRecords) openBucket(ctx context.Context) error {
	js, err := jetstream.New(r.conn)
	if err != nil {
		return err
	}
	r.js = js
	if r.keys, err = js.KeyValue(ctx, r.name); !errors.Is(err, jetstream.ErrBucketNotFound) {
		return err
	}
	if _, err := js.CreateStream(ctx, r.bucketStream()); err != nil && !errors.Is(err, jetstream.ErrStreamNameAlreadyInUse) {
		return err
	}
	r.keys, err = js.KeyValue(ctx, r.name)
	return err
}

// bucketStream returns the stream configuration of a new bucket. It is the configuration that CreateKeyValue
// uses, but without direct reads. So the leader answers every read, and each server sees the other servers'
// writes at once. CreateKeyValue always turns direct reads on, even in an existing bucket.
func (r *natsRecords) bucketStream() jetstream.StreamConfig {
	return jetstream.StreamConfig{
		Name:              "KV_" + r.name,
		Subjects:          []string{"$KV." + r.name + ".>"},
		Description:       "Short links and rooms of Interleave",
		MaxBytes:          maxLiveBytes,
		Replicas:          r.replicas,
		Discard:           jetstream.DiscardNew,
		Duplicates:        2 * time.Minute,
		MaxMsgsPerSubject: 1,
		MaxMsgs:           -1,
		MaxMsgSize:        -1,
		MaxConsumers:      -1,
		AllowRollup:       true,
		DenyDelete:        true,
	}
}

// CheckShared is like Check for the store in NATS that Connect has returned.
func (s *Store) CheckShared() (Report, error) {
	b, ok := s.records.(*natsRecords)
	if !ok {
		return Report{}, errors.New("the store is in a folder, and not shared")
	}
	records, damaged, err := b.readRecords("", transferTimeout)
	if err != nil {
		return Report{}, err
	}
	f := scanResult{newest: map[string]entry{}, damaged: damaged}
	for key, e := range records {
		f.newest[key] = entry{envelope: e}
	}
	r := f.countRecords(s.now())
	r.Files, r.DamagedFiles, err = countFiles(s.files)
	return r, err
}
