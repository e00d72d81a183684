package servecmd

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/engine"
	"interleave/engine/teach/walkthrough"
	"interleave/static"
	"interleave/web"
)

// devRoot returns the root folder of the Go module from which --dev reads stories, claims and assets:
// the clone of Interleave, or a module that uses it. It returns "" without --dev.
func (o serveOptions) devRoot() (string, error) {
	if !o.dev {
		return "", nil
	}
	m, err := app.FindModule()
	return m.Root, err
}

// devServer serves stories, claims, styles and scripts from a clone, and reloads them when they
// change. The models stay those compiled into the program.
type devServer struct {
	root   string
	config web.Config
	site   atomic.Pointer[web.Site]

	sourcesHash string // of the scripts and style sheets at the last call of rebundle

	mu         sync.Mutex
	assets     *static.Assets // the last ones that were bundled; nil: the embedded ones
	assetsHash string         // of their sources
	filesHash  string         // of the texts and the assets at the last reload
	closed     bool
}

func newDevServer(root string, config web.Config, site *web.Site) *devServer {
	d := &devServer{root: root, config: config}
	d.site.Store(site)
	return d
}

func (d *devServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	d.site.Load().ServeHTTP(w, r)
}

// WriteMetrics writes the metrics of the current site. They begin at zero with each reload.
func (d *devServer) WriteMetrics(w io.Writer) { d.site.Load().WriteMetrics(w) }

// Shutdown stops the current site and prevents further reloads.
func (d *devServer) Shutdown(ctx context.Context) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.closed = true
	return d.site.Load().Shutdown(ctx)
}

// watch polls the files until ctx is cancelled. Texts do not wait for the bundler, which Go may first have to build.
func (d *devServer) watch(ctx context.Context) {
	var wg sync.WaitGroup
	wg.Go(func() { poll(ctx, func() { d.rebundle(ctx) }) })
	poll(ctx, func() { d.reload() })
	wg.Wait()
}

func poll(ctx context.Context, check func()) {
	tick := time.NewTicker(300 * time.Millisecond)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
			check()
		}
	}
}

// reload replaces the site if a file has changed, and reports whether it did. If a file is
// invalid, it logs that once and keeps the site. Open pages reconnect, see a new build and reload
// themselves.
func (d *devServer) reload() bool {
	scenarios := d.replaceSite()
	d.logWalkthroughErrors(scenarios) // outside of the lock: this takes long, and Shutdown must not wait for it
	return scenarios != nil
}

// replaceSite builds a new site if a watched file has changed, shuts the old one down, and returns
// the new scenarios. It returns nil if it keeps the current site.
func (d *devServer) replaceSite() []*engine.Scenario {
	d.mu.Lock()
	defer d.mu.Unlock()
	hash := d.hashFiles(textPatterns) + d.assetsHash
	if d.closed || hash == d.filesHash {
		return nil
	}
	d.filesHash = hash
	c := d.config
	c.Files = d.assets
	c.Build += hash
	var err error
	if c.Scenarios, err = d.loadScenarios(); err != nil {
		c.Log.Warn("the pages stay as they were", "err", err)
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), shutdownTimeout)
	defer cancel()
	if err := d.site.Swap(web.New(c)).Shutdown(ctx); err != nil {
		c.Log.Warn("live pages were cut off", "err", err)
	}
	return c.Scenarios
}

// textPatterns match the stories, lectures, claims and answers, below the root.
var textPatterns = []string{"scenarios/*/stories/*.txt", "scenarios/*/stories/lectures", "scenarios/*/claims.txt", "scenarios/*/answer.txt"}

// hashFiles returns a hash of the names, sizes and modification times of the files in or below those that match.
func (d *devServer) hashFiles(patterns []string) string {
	sum := sha256.New()
	add := func(file string, _ fs.DirEntry, _ error) error {
		if info, err := os.Stat(file); err == nil && !info.IsDir() { // a file may be gone already
			fmt.Fprintln(sum, file, info.Size(), info.ModTime().UnixNano())
		}
		return nil
	}
	for _, pattern := range patterns {
		matches, _ := filepath.Glob(filepath.Join(d.root, pattern)) // the patterns are valid
		for _, match := range matches {
			_ = filepath.WalkDir(match, add) // add returns no error
		}
	}
	return fmt.Sprintf("%x", sum.Sum(nil)[:4])
}

// scenarioDir returns the folder of a report in the clone.
func (d *devServer) scenarioDir(s *engine.Scenario) string {
	return filepath.Join(d.root, "scenarios", strings.ReplaceAll(s.ID, "-", ""))
}

// loadScenarios returns the program's scenarios with their stories, claims and answers read from disk.
func (d *devServer) loadScenarios() ([]*engine.Scenario, error) {
	var all []*engine.Scenario
	for _, s := range d.config.Scenarios {
		dir := d.scenarioDir(s)
		if _, err := os.Stat(dir); err != nil { // the report is not in this clone
			all = append(all, s)
			continue
		}
		claims, err := os.ReadFile(filepath.Join(dir, "claims.txt"))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
		changed := *s
		if answer, err := os.ReadFile(filepath.Join(dir, "answer.txt")); err == nil {
			changed.AnswerText = string(answer)
		}
		changed.Stories = os.DirFS(filepath.Join(dir, "stories"))
		changed.TestedLectures = nil // no test has seen the edits
		changed.ClaimsText = string(claims)
		changed.Claims = nil
		ready, err := changed.Ready()
		if err != nil {
			return nil, err
		}
		all = append(all, ready)
	}
	return all, nil
}

// logWalkthroughErrors logs the errors in each walkthrough and lecture. The pages show them too.
func (d *devServer) logWalkthroughErrors(all []*engine.Scenario) {
	for _, s := range all {
		if walkthrough.Has(s) {
			_, err := walkthrough.Read(s)
			d.logMistakes("a walkthrough has a mistake", s, err)
		}
	}
	for _, lecture := range walkthrough.Lectures(all) {
		d.logMistakes("a lecture has a mistake", lecture.Host, lecture.Check())
	}
}

// logMistakes logs each line of err, which begins with a file among the stories of s. err may be nil.
func (d *devServer) logMistakes(message string, s *engine.Scenario, err error) {
	if err == nil {
		return
	}
	for line := range strings.SplitSeq(err.Error(), "\n") {
		d.config.Log.Warn(message, "at", filepath.Join(d.scenarioDir(s), "stories", line))
	}
}
