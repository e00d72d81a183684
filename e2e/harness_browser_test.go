//go:build browser

// Package e2e_test drives the built program with a real browser, with and
// without scripts.
//
// A test takes a server from common or startViz and then a tab from newTab, in this order,
// so that the tab closes first, and reads as what a person does: open, click,
// text. Each of them waits until the page is idle. Each step has its own deadline, and
// its failure names the step, the selector and the page. At its end the tab fails a test for anything
// that the page wrote to the console as an error, for a request that failed, and
// for a request to another server.
package e2e_test

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
)

// plainHost is a name of this machine that browsers do not trust as they do
// 127.0.0.1: over plain http its pages have no clipboard, and a form from them
// is known by its origin alone.
const plainHost = "viz.test"

// scratch is a folder for the built program, removed after the tests.
var scratch string

func TestMain(m *testing.M) {
	if os.Getenv(fakeServer) != "" {
		serveFake()
		return
	}
	flag.Parse()
	if name := missingProgram(); name != "" && runsAllTests() {
		fmt.Fprintf(os.Stderr, "The browser tests need %s: install it, or run ./check, which does so on Debian.\n", name)
		os.Exit(1)
	}
	if !tests(m) {
		os.Exit(1)
	}
	// The exit code is that of m.Run as long as TestMain returns.
}

// missingProgram returns the name of a program that the tests need and cannot find, or "".
func missingProgram() string {
	if _, err := findBrowser("CHROMIUM", wholeNames); err != nil {
		return "Chromium"
	}
	if _, err := exec.LookPath("npm"); err != nil {
		return "Node.js with npm"
	}
	return ""
}

// runsAllTests reports whether go test was started without -run.
func runsAllTests() bool { return flag.Lookup("test.run").Value.String() == "" }

// tests runs all of them, and reports whether what they have in common ended in order.
func tests(m *testing.M) bool {
	var err error
	if scratch, err = os.MkdirTemp("", "viz-e2e-"); err != nil {
		panic(err)
	}
	defer os.RemoveAll(scratch)
	defer func() {
		for _, b := range []*browser{shells[scriptOn], shells[scriptOff], paintingShells[scriptOn], paintingShells[scriptOff], whole} {
			b.stop()
		}
	}()
	m.Run()
	return plainHouse.end()
}

// scripting tells whether a browser runs the scripts of pages.
type scripting bool

const (
	scriptOn  scripting = true
	scriptOff scripting = false
)

func (s scripting) String() string {
	if s {
		return "script on"
	}
	return "script off"
}

// eachScripting runs a test with scripts and without.
func eachScripting(t *testing.T, test func(*testing.T, scripting)) {
	t.Helper()
	for _, s := range []scripting{scriptOn, scriptOff} {
		t.Run(s.String(), func(t *testing.T) { test(t, s) })
	}
}

// The browser processes of the package. Each starts when the first test needs it,
// since starting one costs seconds.
var (
	// shells are Chromium without what is around a page. Where there is none, they are
	// whole browsers, in which a test takes three times the work.
	shells = map[scripting]*browser{
		scriptOn:  {names: shellNames, flags: append(slices.Clip(quickLoads), paintNothing)},
		scriptOff: {names: shellNames, flags: append(slices.Clip(withoutScripts), drawOnMainThread)},
	}
	// paintingShells also paint their pages, for screenshots and benchmarks.
	paintingShells = map[scripting]*browser{
		scriptOn:  {names: shellNames, flags: quickLoads},
		scriptOff: {names: shellNames, flags: withoutScripts},
	}
	// whole is what people have. It keeps pages that somebody has left, for the way back,
	// which the shells do not.
	whole = &browser{names: wholeNames}
)

var (
	// quickLoads lets a tab keep its frame and its compositor from page to page, and starts no GPU process.
	quickLoads = []chromedp.ExecAllocatorOption{
		chromedp.Flag("disable-features", "Translate,BlinkGenPropertyTrees,RenderDocument"), // the first two are chromedp's
		chromedp.Flag("disable-gpu", true),
		chromedp.Flag("in-process-gpu", true),
	}
	withoutScripts = append(slices.Clip(quickLoads), chromedp.Flag("blink-settings", "scriptEnabled=false"))
	// drawOnMainThread speeds up the sweeps of layouts. They load hundreds of pages, and a compositor's thread would
	// draw each of them several times. A browser with this flag never finishes a screenshot.
	drawOnMainThread = chromedp.Flag("disable-threaded-compositing", true)
	// paintNothing leaves the compositor no memory for pixels. Layout, frames and hit tests stay as they are.
	paintNothing = chromedp.Flag("force-gpu-mem-available-mb", "1")
)

var (
	wholeNames = []string{"chromium", "chromium-browser", "google-chrome"}
	shellNames = append([]string{"chromium-headless-shell", "chrome-headless-shell"}, wholeNames...)
)

// browser is a browser process that tests share.
type browser struct {
	names []string // of the program, the best first
	flags []chromedp.ExecAllocatorOption

	once  sync.Once
	ctx   context.Context
	close context.CancelFunc
	err   error
}

// context starts the browser if it does not run and returns its context.
func (b *browser) context(t testing.TB) context.Context {
	t.Helper()
	b.once.Do(b.start)
	if b.err != nil {
		t.Fatal(b.err)
	}
	return b.ctx
}

func (b *browser) start() {
	path, err := findBrowser("CHROMIUM", b.names)
	if err != nil {
		b.err = err
		return
	}
	options := slices.Concat(chromedp.DefaultExecAllocatorOptions[:], b.flags, []chromedp.ExecAllocatorOption{
		chromedp.ExecPath(path),
		// The only pages are our own, and in many containers the sandbox
		// cannot start.
		chromedp.NoSandbox,
		// A click that falls into a running animation may hit what is moving.
		chromedp.Flag("force-prefers-reduced-motion", true),
		chromedp.Flag("host-resolver-rules", "MAP "+plainHost+" 127.0.0.1"),
	})
	root, cancel := context.WithCancel(context.Background())
	allocator, wait := chromedp.NewExecAllocator(root, options...)
	b.ctx, _ = chromedp.NewContext(allocator)
	b.close = func() { cancel(); wait() }

	// The browser lives as long as the context of its first command, so a
	// deadline for the start cannot be a context with a deadline.
	late := time.AfterFunc(startTimeout, cancel)
	defer late.Stop()
	if err := chromedp.Do(b.ctx); err != nil {
		b.err = fmt.Errorf("starting %s: %w", path, err)
	}
}

// stop ends the browser if it was started.
func (b *browser) stop() {
	if b.close != nil {
		b.close()
	}
}

// findBrowser returns the path of the browser that an environment variable names, or else of one from PATH.
func findBrowser(variable string, names []string) (string, error) {
	if name := os.Getenv(variable); name != "" {
		names = []string{name}
	}
	for _, name := range names {
		if path, err := exec.LookPath(name); err == nil {
			return path, nil
		}
	}
	return "", fmt.Errorf("found none of %v: run ./check browser, which installs it on Debian", names)
}
