//go:build long

package store_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"interleave/store"
	"interleave/store/storetest"
)

// TestTurnsWithoutLeader does so on three servers. Another one becomes the leader, since a
// cluster needs many seconds to notice that it has none, and the former leader is killed.
func TestTurnsWithoutLeader(t *testing.T) {
	t.Parallel()
	servers := storetest.Cluster(t, 3)
	urls := servers[0].URL + "," + servers[1].URL + "," + servers[2].URL
	var stores []*store.Store
	for range 4 {
		s := connect(t, urls+"?replicas=3")
		s.AnswerWithin(200 * time.Millisecond)
		stores = append(stores, s)
	}
	h := race(t, stores, 30, func() { servers[formerLeader(t, urls)].Stop() })
	t.Logf("%d turns were stored, %d refused, of %d nobody knows", h.ended[stored], h.ended[refused], h.ended[unknown])
}

// formerLeader has another server lead what the bucket stores, and returns the one that led.
func formerLeader(t *testing.T, urls string) int {
	t.Helper()
	conn, err := nats.Connect(urls)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	js, err := jetstream.New(conn)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
	defer cancel()
	stream, err := js.Stream(ctx, "KV_interleave")
	if err != nil {
		t.Fatal(err)
	}
	var n int
	if _, err := fmt.Sscanf(stream.CachedInfo().Cluster.Leader, "n%d", &n); err != nil {
		t.Fatalf("the cluster is %+v, want a leader called n and a number: %v", stream.CachedInfo().Cluster, err)
	}
	answer, err := conn.RequestWithContext(ctx, "$JS.API.STREAM.LEADER.STEPDOWN.KV_interleave", nil)
	if err != nil {
		t.Fatalf("asking the leader to step down: %v", err)
	}
	if !strings.Contains(string(answer.Data), `"success":true`) {
		t.Fatalf("the leader is asked to step down and answers %s, want success", answer.Data)
	}
	return n - 1
}
