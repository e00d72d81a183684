//go:build browser

package e2e_test

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/performance"
	"github.com/chromedp/chromedp"
)

// A pageCost requests a page, and returns the seconds of CPU time since the start of the program that serves it.
type pageCost func(path string) float64

// BenchmarkFirstPage measures the CPU time of a program's start together with the first Run page of a report, and
// then that of another step and of the patched run. It measures this tree, the programs that VIZ_COMPARE lists, and the
// engines of the sites that VIZ_SITES lists, in turns. Run it on Linux, with -benchtime=1x.
func BenchmarkFirstPage(b *testing.B) {
	for _, id := range ticketIDs {
		for _, program := range comparedPrograms(b) {
			b.Run(id+"/"+filepath.Base(program), func(b *testing.B) { reportFirstPages(b, id, coldServer(b, program)) })
		}
		for _, dir := range filepath.SplitList(os.Getenv("VIZ_SITES")) {
			b.Run(id+"/"+filepath.Base(dir), func(b *testing.B) { reportFirstPages(b, id, coldEngine(b, dir)) })
		}
	}
}

func reportFirstPages(b *testing.B, id string, cost pageCost) {
	first := cost("/s/" + id + "?p=report")
	step := cost("/s/" + id + "?k=3&p=report")
	patched := cost("/s/" + id + "?p=patched")
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(first, "cpu-s-first")
	b.ReportMetric(step-first, "cpu-s-step")
	b.ReportMetric(patched-step, "cpu-s-patched")
}

// coldServer starts a program's server.
func coldServer(b *testing.B, program string) pageCost {
	cmd := exec.Command(program, "serve", "--addr", "127.0.0.1:0", "--data", b.TempDir())
	base := startServer(b, cmd)
	return func(path string) float64 {
		response, err := http.Get(base + path)
		if err != nil {
			b.Fatal(err)
		}
		defer response.Body.Close()
		if _, err := io.Copy(io.Discard, response.Body); err != nil {
			b.Fatalf("reading the body of %s: %v", path, err)
		}
		if response.StatusCode != http.StatusOK {
			b.Fatalf("%s answers %s, want 200 OK", path, response.Status)
		}
		return processSeconds(b, cmd.Process.Pid)
	}
}

// processSeconds returns the CPU time of a running process.
func processSeconds(b *testing.B, pid int) float64 {
	const userField, ticksPerSecond = 13, 100 // see proc_pid_stat(5)
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		b.Fatal(err)
	}
	var user, system float64
	if _, err := fmt.Sscan(strings.Join(strings.Fields(string(stat))[userField:], " "), &user, &system); err != nil {
		b.Fatal(err)
	}
	return (user + system) / ticksPerSecond
}

// coldEngine downloads a site's engine and stops its worker. The first request then unpacks, compiles and starts it.
func coldEngine(b *testing.B, dir string) pageCost {
	const megabits = 1000
	base, _ := slowHost(b, dir, megabits)
	tb := newTab(b, scriptOn)
	tb.open(at(base, "p=report"))
	tb.wait("html[data-live]")
	tb.open(base + "/worker.js") // it has no script that would start the worker again
	tb.stopWorker()
	before := rendererSeconds(tb)
	return func(path string) float64 {
		awaitMillis(tb, fmt.Sprintf(`fetch(%q).then(r => r.ok ? r.text() : Promise.reject(r.status)).then(() => performance.now())`, base+path))
		return rendererSeconds(tb) - before
	}
}

// rendererSeconds returns the CPU time of a tab's process, which also runs its service worker.
func rendererSeconds(tb *tab) (seconds float64) {
	tb.step("read the CPU time", func(ctx context.Context) error {
		if _, err := chromedp.Call(ctx, performance.Enable, performance.EnableParams{}); err != nil {
			return err
		}
		result, err := chromedp.Call(ctx, performance.GetMetrics, cdp.Empty{})
		for _, metric := range result.Metrics {
			if metric.Name == "ProcessTime" {
				seconds = metric.Value
			}
		}
		return err
	})
	return seconds
}
