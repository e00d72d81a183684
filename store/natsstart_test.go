//go:build long

package store_test

import (
	"fmt"
	"log/slog"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/nats-io/nats.go/jetstream"

	"interleave/store"
	"interleave/store/storetest"
)

// TestServersStartTogether starts three servers on a new bucket. Each must read what all have stored.
// The later ones lag by more in each round, so they meet the first at each stage of making the bucket.
func TestServersStartTogether(t *testing.T) {
	t.Parallel()
	t.Run("one NATS", func(t *testing.T) { testStartTogether(t, storetest.Start(t).URL, 1) })
	t.Run("cluster", func(t *testing.T) { testStartTogether(t, storetest.Cluster(t, 3)[0].URL, 3) })
}

func testStartTogether(t *testing.T, url string, replicas int) {
	const lagPerRound = 100 * time.Microsecond
	rounds := 30
	if testing.Short() {
		rounds = 5
	}
	js := jetStream(t, url)
	for round := range rounds {
		bucket := fmt.Sprint("round", round)
		t.Run(bucket, func(t *testing.T) {
			servers := connectTogether(t, fmt.Sprintf("%s?bucket=%s&replicas=%d", url, bucket, replicas), time.Duration(round)*lagPerRound)
			for i, writer := range servers {
				link := store.Link{Address: fmt.Sprint("/s/", i)}
				id := put(t, writer, link)
				for _, reader := range servers {
					wantLink(t, reader, id, link, nil)
				}
			}
			if streamConfig(t, js, bucket).AllowDirect {
				t.Error("replicas may answer reads, though they can lag")
			}
		})
		must(t, js.DeleteKeyValue(t.Context(), bucket)) // each reserves disk space
	}
}

// connectTogether opens three stores concurrently, each a lag after the one before.
func connectTogether(t *testing.T, address string, lag time.Duration) []*store.Store {
	t.Helper()
	servers := make([]*store.Store, 3)
	errs := make([]error, 3)
	var started sync.WaitGroup
	for i := range servers {
		started.Go(func() {
			<-time.After(time.Duration(i) * lag)
			servers[i], errs[i] = store.Connect(address, slog.New(slog.DiscardHandler))
			if errs[i] == nil {
				t.Cleanup(func() { _ = servers[i].Close() })
			}
		})
	}
	started.Wait()
	for _, err := range errs {
		must(t, err)
	}
	return servers
}

// TestBucketIsAsTheClientMakesIt compares a new bucket with one of nats.go, which earlier releases used.
func TestBucketIsAsTheClientMakesIt(t *testing.T) {
	url := storetest.Start(t).URL
	connect(t, url)
	js := jetStream(t, url)
	got := streamConfig(t, js, "interleave")
	must(t, js.DeleteKeyValue(t.Context(), "interleave"))
	_, err := js.CreateKeyValue(t.Context(), jetstream.KeyValueConfig{
		Bucket:      "interleave",
		Description: got.Description,
		MaxBytes:    got.MaxBytes,
	})
	must(t, err)
	want := streamConfig(t, js, "interleave")
	want.AllowDirect = false
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}

	// Running servers may rely on the direct reads of a bucket that exists.
	s := connect(t, url)
	link := store.Link{Address: "/s/1"}
	wantLink(t, s, put(t, s, link), link, nil)
	if !streamConfig(t, js, "interleave").AllowDirect {
		t.Error("a server has changed a bucket that it has not made")
	}
}

func streamConfig(t *testing.T, js jetstream.JetStream, bucket string) jetstream.StreamConfig {
	t.Helper()
	stream, err := js.Stream(t.Context(), "KV_"+bucket)
	must(t, err)
	return stream.CachedInfo().Config
}
