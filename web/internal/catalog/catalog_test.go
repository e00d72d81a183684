package catalog

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/store"
)

// logFile returns a small log. Those of all digits cost the same.
func logFile(digit int) []recorded.File {
	const lines = `{"node":"n1","event":"a","x":%d}` + "\n" + `{"node":"n2","event":"b"}` + "\n"
	return []recorded.File{{Name: "run.ndjson", Content: fmt.Appendf(nil, lines, digit)}}
}

func logMemory(t *testing.T) recorded.Memory {
	t.Helper()
	m, err := recorded.EstimateMemory(t.Context(), logFile(0), DefaultMaxBytes)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// tightCatalog returns a catalog that can read one log, but not while it caches another.
func tightCatalog(t *testing.T, withStore bool) *Catalog {
	t.Helper()
	config := Config{Log: slog.New(slog.DiscardHandler), MaxBytes: logMemory(t).Reading}
	if withStore {
		var err error
		if config.Store, err = store.Open(t.TempDir(), config.Log); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = config.Store.Close() })
	}
	c := New(nil, config)
	t.Cleanup(c.Close)
	return c
}

func upload(ctx context.Context, c *Catalog, digit int) (*engine.Scenario, error) {
	return c.Upload(ctx, func() ([]recorded.File, error) { return logFile(digit), nil })
}

// mustUpload returns the ID of an uploaded log.
func mustUpload(t *testing.T, c *Catalog, digit int) string {
	t.Helper()
	sc, err := upload(t.Context(), c, digit)
	if err != nil {
		t.Fatal(err)
	}
	return sc.ID
}

func mustHold(t *testing.T, c *Catalog, id string) (release func()) {
	t.Helper()
	release, err := c.Hold(t.Context(), id)
	if err != nil {
		t.Fatal(err)
	}
	return release
}

func inMemory(c *Catalog, id string) bool { return len(c.Candidates(id)) == 1 }

func TestReadingEvicts(t *testing.T) {
	c := tightCatalog(t, true)
	var forgotten []string
	c.OnEvict(func(sc *engine.Scenario) { forgotten = append(forgotten, sc.ID) })
	first := mustUpload(t, c, 1)
	second := mustUpload(t, c, 2)
	if inMemory(c, first) {
		t.Error("after the second upload the first file is still in memory, want it evicted")
	}
	if len(forgotten) != 1 || forgotten[0] != first {
		t.Errorf("OnEvict was called for %q, want only the first file, %q", forgotten, first)
	}
	got := c.MemoryInUse()
	if want := logMemory(t).Kept; got != want {
		t.Errorf("MemoryInUse() = %d, want %d, the size of one file", got, want)
	}
	defer mustHold(t, c, first)()
	if !inMemory(c, first) || inMemory(c, second) {
		t.Error("the first file has not come back from the store in place of the second")
	}
}

func TestUploadWaitsForMemory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := tightCatalog(t, false)
		release := mustHold(t, c, mustUpload(t, c, 1))
		began := time.Now()
		if _, err := upload(t.Context(), c, 2); !errors.Is(err, ErrBusy) || time.Since(began) != MaxWait {
			t.Errorf("after %v the upload returns %v, want %v after %v", time.Since(began), err, ErrBusy, MaxWait)
		}
		leaving, leave := context.WithCancel(t.Context())
		results := make(chan error)
		for _, ctx := range []context.Context{leaving, t.Context()} {
			go func() {
				_, err := upload(ctx, c, 2)
				results <- err
			}()
			synctest.Wait()
		}
		leave()
		if err := <-results; !errors.Is(err, context.Canceled) {
			t.Errorf("the upload of a visitor who has left ends with %v", err)
		}
		release()
		if err := <-results; err != nil {
			t.Errorf("the waiting upload ends with %v", err)
		}
	})
}

func TestFailedReadingFreesItsMemory(t *testing.T) {
	c := tightCatalog(t, true)
	ctx, cancel := context.WithCancel(t.Context())
	_, err := c.Upload(ctx, func() ([]recorded.File, error) {
		cancel()
		return logFile(1), nil
	})
	saved, _ := c.config.Store.KeptFiles()
	if !errors.Is(err, context.Canceled) || c.MemoryInUse() != 0 || len(saved) > 0 {
		t.Errorf("the error is %v, %d bytes are in use, and the store has %v; want %v and nothing left",
			err, c.MemoryInUse(), saved, context.Canceled)
	}
}

func TestOnlyUploadsCanBeTooLarge(t *testing.T) {
	roomy := tightCatalog(t, true)
	id := mustUpload(t, roomy, 1)
	config := roomy.config
	config.MaxBytes = 1
	c := New(nil, config)
	defer c.Close()
	if _, err := upload(t.Context(), c, 1); !errors.As(err, new(*TooLargeError)) {
		t.Errorf("the upload ends with %v", err)
	}
	mustHold(t, c, id)()
	if !inMemory(c, id) {
		t.Error("a stored file does not open")
	}
	if _, err := c.Open(t.Context(), logFile(2)); err != nil {
		t.Errorf("a file of the server's own user: %v", err)
	}
}

// TestSparseTraceIsCharged uploads a small file whose states each get a thousand variables.
func TestSparseTraceIsCharged(t *testing.T) {
	var b strings.Builder
	b.WriteString("Error: Invariant Safe is violated.\nError: The behavior up to this point is:\nState 1: <Initial predicate>\n")
	for n := range 1000 {
		fmt.Fprintf(&b, "/\\ v%d = 0\n", n)
	}
	for n := range 200 {
		fmt.Fprintf(&b, "\nState %d: <Step line 1, col 1 to line 1, col 9 of module M>\n/\\ v%d = 1\n", n+2, n)
	}
	fetch := func() ([]recorded.File, error) { return []recorded.File{{Content: []byte(b.String())}}, nil }
	small := New(nil, Config{MaxBytes: 16 << 20})
	large := New(nil, Config{})
	if _, err := small.Upload(t.Context(), fetch); !errors.As(err, new(*TooLargeError)) || small.MemoryInUse() != 0 {
		t.Errorf("a small server answers %v, and has %d bytes in use; want a TooLargeError and 0", err, small.MemoryInUse())
	}
	if _, err := large.Upload(t.Context(), fetch); err != nil || large.MemoryInUse() < 16<<20 {
		t.Errorf("a large server answers %v, and has %d bytes in use; want no error and at least 16 MiB", err, large.MemoryInUse())
	}
}

func TestTwoLargestGraphsFit(t *testing.T) {
	const edge = "1 -> 2 [label=\"A\"];\n"
	text := []byte("strict digraph DiskGraph {\n" + strings.Repeat(edge, recorded.MaxText/len(edge)-2))
	if m, _ := recorded.EstimateMemory(t.Context(), []recorded.File{{Content: text}}, DefaultMaxBytes); 2*m.Reading > DefaultMaxBytes {
		t.Errorf("a graph of %d MiB needs %d MiB, want at most half of %d MiB", len(text)>>20, m.Reading>>20, DefaultMaxBytes>>20)
	}
}

func TestFewPagesOfMediumFilesAreBuiltAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := New(nil, Config{})
		medium := mustUpload(t, c, 1)
		c.uploads.entries[medium].bytes = mediumUploadBytes
		for i := range maxMediumPages + 1 {
			if _, err := c.AwaitPageTurn(t.Context(), medium); errors.Is(err, ErrBusy) != (i == maxMediumPages) {
				t.Errorf("page %d gets the error %v, want ErrBusy only for page %d", i+1, err, maxMediumPages+1)
			}
		}
	})
}

func TestPagesOfLargeFilesTakeTurns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := New(nil, Config{})
		small := mustUpload(t, c, 1)
		large := mustUpload(t, c, 2)
		c.uploads.entries[large].bytes = largeUploadBytes
		for link, want := range map[string]bool{small: false, large: true} {
			if got := c.BuildsOnePageAtATime(link); got != want {
				t.Errorf("BuildsOnePageAtATime(%q) = %t, want %t", link, got, want)
			}
		}
		leave, err := c.AwaitPageTurn(t.Context(), large)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := c.AwaitPageTurn(t.Context(), small); err != nil {
			t.Errorf("a page of a small file: %v", err)
		}
		if _, err := c.AwaitPageTurn(t.Context(), large); !errors.Is(err, ErrBusy) {
			t.Errorf("a second page of a large file: %v", err)
		}
		leave()
		if _, err := c.AwaitPageTurn(t.Context(), large); err != nil {
			t.Errorf("the next page: %v", err)
		}
	})
}

func TestRemovedAndIdleFilesLeaveMemory(t *testing.T) {
	config := tightCatalog(t, true).config // the store has a goroutine that outlives it
	synctest.Test(t, func(t *testing.T) {
		c := New(nil, config)
		defer c.Close()
		id := mustUpload(t, c, 1)
		if err := c.config.Store.RemoveFiles(id[len(recorded.Prefix):]); err != nil {
			t.Fatal(err)
		}
		time.Sleep(removalCheckInterval) // on the clock of synctest
		mustHold(t, c, id)()
		if inMemory(c, id) {
			t.Error("a removed file still opens")
		}
		id = mustUpload(t, c, 2)
		time.Sleep(2 * idleTimeout)
		if inMemory(c, id) || c.MemoryInUse() != 0 {
			t.Errorf("an idle file is in memory: %v, and %d bytes are in use; want it evicted", inMemory(c, id), c.MemoryInUse())
		}
	})
}

func TestAdviceFitsABrowser(t *testing.T) {
	for _, inBrowser := range []bool{false, true} {
		c := New(nil, Config{MaxBytes: 1, InBrowser: inBrowser})
		defer c.Close()
		if _, err := upload(t.Context(), c, 1); err == nil || strings.Contains(err.Error(), "--file-memory") == inBrowser {
			t.Errorf("in a browser: %v, the error is %v; want an error that names --file-memory only outside a browser", inBrowser, err)
		}
	}
}
