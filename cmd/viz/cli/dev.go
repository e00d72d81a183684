package cli

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"interleave/engine"
	"interleave/engine/walk"
	"interleave/static"
	"interleave/web"
)

// clone returns the folder whose files are served with --dev. It is empty without it.
func (o serveOptions) clone() (string, error) {
	if !o.dev {
		return "", nil
	}
	return moduleRoot()
}

// workshop serves stories, claims, styles and scripts as they are saved in a
// clone. The models are those of the program.
type workshop struct {
	root   string
	config web.Config
	site   atomic.Pointer[web.Site]

	mu    sync.Mutex
	stamp string // of the files that were read last
	ended bool
}

func newWorkshop(root string, config web.Config, site *web.Site) *workshop {
	w := &workshop{root: root, config: config}
	w.site.Store(site)
	return w
}

func (w *workshop) ServeHTTP(out http.ResponseWriter, r *http.Request) {
	w.site.Load().ServeHTTP(out, r)
}

// Shutdown ends the site, and keeps renew from making another one.
func (w *workshop) Shutdown(ctx context.Context) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.ended = true
	return w.site.Load().Shutdown(ctx)
}

// watch looks at the files until ctx ends.
func (w *workshop) watch(ctx context.Context) {
	tick := time.NewTicker(300 * time.Millisecond)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
			w.renew()
		}
	}
}

// renew replaces the site if a file has changed. If one cannot be read, it logs
// that once and keeps the site. Open pages connect to the new site, find another
// build, and reload.
func (w *workshop) renew() bool {
	scenarios := w.replaceSite()
	w.logMistakes(scenarios) // outside of the lock: this takes long, and Shutdown must not wait for it
	return scenarios != nil
}

// replaceSite returns the scenarios of the new site. It returns nil if the site stays.
func (w *workshop) replaceSite() []*engine.Scenario {
	w.mu.Lock()
	defer w.mu.Unlock()
	stamp := w.newStamp()
	if w.ended || stamp == w.stamp {
		return nil
	}
	w.stamp = stamp
	c := w.config
	c.Build += stamp
	files, err := static.From(os.DirFS(filepath.Join(w.root, "static")))
	if err == nil {
		c.Files = &files
		c.Scenarios, err = w.scenarios()
	}
	if err != nil {
		c.Log.Warn("the pages stay as they were", "err", err)
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), shutdownTimeout)
	defer cancel()
	if err := w.site.Swap(web.New(c)).Shutdown(ctx); err != nil {
		c.Log.Warn("live pages were cut off", "err", err)
	}
	return c.Scenarios
}

// newStamp is a hash of the names, sizes and times of the files.
func (w *workshop) newStamp() string {
	sum := sha256.New()
	for _, pattern := range []string{"scenarios/*/stories/*.txt", "scenarios/*/claims.txt", "static/*.*"} {
		files, _ := filepath.Glob(filepath.Join(w.root, pattern)) // the patterns are right
		for _, file := range files {
			if info, err := os.Stat(file); err == nil {
				fmt.Fprintln(sum, file, info.Size(), info.ModTime().UnixNano())
			}
		}
	}
	return fmt.Sprintf("%x", sum.Sum(nil)[:4])
}

// folder returns the folder of a report in the clone.
func (w *workshop) folder(s *engine.Scenario) string {
	return filepath.Join(w.root, "scenarios", strings.ReplaceAll(s.ID, "-", ""))
}

// scenarios returns the program's reports with the texts of the clone.
func (w *workshop) scenarios() ([]*engine.Scenario, error) {
	var all []*engine.Scenario
	for _, s := range w.config.Scenarios {
		dir := w.folder(s)
		if _, err := os.Stat(dir); err != nil { // the report is not in this clone
			all = append(all, s)
			continue
		}
		claims, err := os.ReadFile(filepath.Join(dir, "claims.txt"))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
		changed := *s
		changed.Stories, changed.Ledger, changed.Claims = os.DirFS(filepath.Join(dir, "stories")), string(claims), nil
		made, err := changed.Ready()
		if err != nil {
			return nil, err
		}
		all = append(all, made)
	}
	return all, nil
}

// logMistakes logs the mistakes of walkthroughs. The pages show them, too.
func (w *workshop) logMistakes(all []*engine.Scenario) {
	for _, s := range all {
		if !walk.Has(s) {
			continue
		}
		if _, err := walk.Read(s); err != nil {
			for line := range strings.SplitSeq(err.Error(), "\n") {
				w.config.Log.Warn("a walkthrough has a mistake", "at", filepath.Join(w.folder(s), "stories", line))
			}
		}
	}
}
