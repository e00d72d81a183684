//go:build long

package store_test

import (
	"bytes"
	"crypto/rand"
	"fmt"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/nats-io/nats.go/jetstream"

	"interleave/store"
	"interleave/store/storetest"
)

// Each of three servers has its own NATS server. Every other file takes several chunks.
func TestStoredFileIsAtOnceReadableOnEveryServer(t *testing.T) {
	var servers []*store.Store
	cluster := storetest.Cluster(t, 3)
	for _, node := range cluster {
		servers = append(servers, connect(t, node.URL+"?replicas=3"))
	}
	for n := range 60 {
		id := fmt.Sprintf("%08x", n)
		content := make([]byte, 100+n%2*500_000)
		rand.Read(content)
		must(t, servers[n%3].SaveFiles(t.Context(), id, []store.File{{Name: "run.out", Content: content}}))
		var readers sync.WaitGroup
		for i, reader := range servers {
			readers.Go(func() {
				files, err := reader.Files(t.Context(), id)
				if err != nil {
					t.Errorf("server %d cannot read file %d: %v", i, n, err)
				} else if !bytes.Equal(files[0].Content, content) {
					t.Errorf("server %d reads another content for file %d", i, n)
				}
			})
		}
		readers.Wait()
	}
	if _, stream := fileStream(t, cluster[0].URL); stream.CachedInfo().Config.AllowDirect {
		t.Error("replicas may answer reads, though they can lag")
	}
}

// Earlier releases left it to nats.go to make the object store.
func TestObjectStoreIsAsTheClientMakesItWithoutDirectReads(t *testing.T) {
	url := storetest.Start(t).URL
	s := connect(t, url)
	wantSaved(t, s, "aaaaaaaa", someFiles)
	js, stream := fileStream(t, url)
	ours := stream.CachedInfo().Config
	must(t, js.DeleteStream(t.Context(), ours.Name))
	_, err := js.CreateObjectStore(t.Context(), jetstream.ObjectStoreConfig{
		Bucket:      "interleave-files",
		Description: ours.Description,
		MaxBytes:    ours.MaxBytes,
	})
	must(t, err)
	_, stream = fileStream(t, url)
	want := stream.CachedInfo().Config
	want.AllowDirect = false
	if diff := cmp.Diff(want, ours); diff != "" {
		t.Errorf("a new object store (-want +got):\n%s", diff)
	}

	wantSaved(t, s, "bbbbbbbb", someFiles)
	_, stream = fileStream(t, url)
	if diff := cmp.Diff(want, stream.CachedInfo().Config); diff != "" {
		t.Errorf("the object store of an earlier release, after an upload (-want +got):\n%s", diff)
	}
}
