package e2e_test

import (
	"context"
	"crypto/sha256"
	"embed"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"
)

// looks is a folder with a file for each look at a page that has passed. ./check names it.
var looks = os.Getenv("VIZ_LOOKS")

// seen reports whether this test has already passed for the page as it is now. Long looks at
// a page that does not change ask for it: in all sizes, or by axe. If the answer is no, the
// test looks, and if all of it passes, that counts for the next time.
//
// A page is the same when its document is. The names of its styles and scripts have their
// checksums. Another browser, or a change of any browser test, makes every page new.
func (tb *tab) seen() bool {
	tb.t.Helper()
	if looks == "" || os.Getenv("VIZ_SHOTS") != "" {
		return false
	}
	sum := sha256.Sum256(fmt.Append(nil, tb.t.Name(), testSum(), os.Getenv("VIZ_BROWSERS"), tb.settledPage()))
	file := filepath.Join(looks, fmt.Sprintf("%x", sum[:16]))
	if _, err := os.Stat(file); err == nil {
		return true
	}
	tb.watch.mu.Lock()
	defer tb.watch.mu.Unlock()
	tb.watch.looks = append(tb.watch.looks, file)
	return false
}

// keepLooks makes the files of looks that have passed.
func keepLooks(t testing.TB, files []string) {
	t.Helper()
	for _, file := range files {
		if err := os.WriteFile(file, nil, 0o644); err != nil {
			t.Error(err)
		}
	}
}

// pageNow is the document and what is open, without what differs from server to server or
// comes from a search that goes on.
const pageNow = `location.pathname + location.search + document.documentElement.outerHTML
	.replaceAll(location.host, "").replaceAll(":" + location.port, "").replace(/ data-build="\w*"/, "")
	.replace(/<span class="cell ghost">[^<]*<\/span>|<p id="distances"[^]*?<\/p>| · from an earlier search| \(from an earlier search\)/g, "") +
	[...document.querySelectorAll(":popover-open")].map((e) => e.id)`

// settledPage returns the document once nothing is loading and nothing has changed for a while.
func (tb *tab) settledPage() (page string) {
	tb.t.Helper()
	tb.step("waiting for the page to settle", func(ctx context.Context) error {
		same := time.Time{}
		return until(ctx, func() (string, error) {
			now, err := script[string](ctx, pageNow)
			if err != nil || now != page {
				page, same = now, time.Now()
				return "it changes", err
			}
			if tb.watch.busy() {
				same = time.Now()
				return "it waits for an answer", nil
			}
			if time.Since(same) < 100*time.Millisecond {
				return "it has just changed", nil
			}
			return "", nil
		})
	})
	return page
}

//go:embed *_test.go
var testFiles embed.FS

// testSum is the checksum of axe and all browser tests.
var testSum = sync.OnceValue(func() [sha256.Size]byte {
	all := []byte(axeSource)
	names, err := fs.Glob(testFiles, "*")
	if err != nil {
		panic(err) // the pattern is sound
	}
	for _, name := range names {
		text, err := testFiles.ReadFile(name)
		if err != nil {
			panic(err) // it is in this program
		}
		all = append(all, text...)
	}
	return sha256.Sum256(all)
})
