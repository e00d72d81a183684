//go:build browser

package e2e_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	cdpio "github.com/chromedp/cdproto/io"
	"github.com/chromedp/cdproto/tracing"
	"github.com/chromedp/chromedp"
)

// BenchmarkClickWork measures what a click on Next costs the browser: the elements that it restyles, and the CPU
// time of the page's main thread. Readers get motion unless they ask for less. It measures this tree, and beside it
// the programs that VIZ_COMPARE lists, in the format of PATH. Run it with -benchtime=2x.
func BenchmarkClickWork(b *testing.B) {
	for _, motion := range []string{"motion", "still"} {
		for _, id := range ticketIDs {
			for _, program := range comparedPrograms(b) {
				b.Run(motion+"/"+id+"/"+filepath.Base(program), func(b *testing.B) {
					measureClickWork(b, program, id, motion == "motion")
				})
			}
		}
	}
}

// ticketIDs are the reports on which the benchmarks click.
var ticketIDs = []string{"hdds-17458", "hdds-17579", "hdds-16832", "hdds-16804", "hdds-16810"}

// comparedPrograms returns the programs that VIZ_COMPARE lists, and then this tree's.
func comparedPrograms(b *testing.B) []string {
	own, err := plainBinary()
	if err != nil {
		b.Fatal(err)
	}
	return append(filepath.SplitList(os.Getenv("VIZ_COMPARE")), own)
}

func measureClickWork(b *testing.B, program, id string, hasMotion bool) {
	const clicks = 11
	base := startServer(b, exec.Command(program, "serve", "--addr", "127.0.0.1:0", "--data", b.TempDir()))
	tb := newTab(b, scriptOn)
	tb.size(1440, 900)
	tb.motion(hasMotion)
	var work browserWork
	for b.Loop() {
		tb.open(base + "/s/" + id + "?k=0&p=report")
		tb.wait("html[data-live]")
		clickForward(tb, 1) // the first step also warms the page up
		work.add(traceBrowser(tb, func() { clickForward(tb, clicks) }))
	}
	if work.restyled == 0 || work.microseconds == 0 {
		b.Fatalf("the trace shows no work: %+v", work)
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(work.restyled/float64(b.N*clicks), "restyled/click")
	b.ReportMetric(work.microseconds/1000/float64(b.N*clicks), "cpu-ms/click")
}

// clickForward clicks Next several times, each time until the step is painted and the page is idle. It waits inside the
// page, because polling would add to the work of the main thread.
func clickForward(tb *tab, clicks int) {
	awaitMillis(tb, fmt.Sprintf(`(async () => {
		for (let i = 0; i < %d; i++) {
			const stepped = new Promise(r => new MutationObserver((_, o) => { o.disconnect(); r(); })
				.observe(document.getElementById("view"), {attributeFilter: ["data-step"]}));
			document.getElementById("go-forward").click();
			await stepped;
			await new Promise(r => requestAnimationFrame(() => requestAnimationFrame(r)));
			const root = document.documentElement;
			while (root.dataset.busy) await new Promise(r => new MutationObserver((_, o) => { o.disconnect(); r(); })
				.observe(root, {attributeFilter: ["data-busy"]}));
		}
		return performance.now();
	})()`, clicks))
}

// A traceEvent is a span of one of Chromium's threads. Its times are CPU time, in microseconds.
type traceEvent struct {
	Name     string
	PID, TID int
	Start    float64 `json:"tts"`
	Duration float64 `json:"tdur"`
	Args     struct{ ElementCount float64 }
}

// browserWork is what the main thread of a page has done.
type browserWork struct{ restyled, microseconds float64 }

// add adds the work of the thread that restyles elements in a trace.
func (w *browserWork) add(events []traceEvent) {
	var main traceEvent
	for _, e := range events {
		if e.Name == "UpdateLayoutTree" {
			w.restyled += e.Args.ElementCount
			if e.Start > 0 { // some events have no CPU time
				main = e
			}
		}
	}
	first, last := main.Start, main.Start
	for _, e := range events {
		if e.PID == main.PID && e.TID == main.TID && e.Start > 0 {
			first, last = min(first, e.Start), max(last, e.Start+e.Duration)
		}
	}
	w.microseconds += last - first
}

// traceBrowser returns what Chromium has done during a call.
func traceBrowser(tb *tab, call func()) (events []traceEvent) {
	tb.step("start a trace", func(ctx context.Context) error {
		_, err := chromedp.Call(ctx, tracing.Start, tracing.StartParams{
			TransferMode: tracing.StartTransferModeReturnAsStream,
			TraceConfig:  &tracing.TraceConfig{IncludedCategories: []string{"devtools.timeline"}, ExcludedCategories: []string{"*"}},
		})
		return err
	})
	call()
	tb.step("read the trace", func(ctx context.Context) error {
		completed := chromedp.Events(ctx, tracing.TracingComplete)
		if _, err := chromedp.Call(ctx, tracing.End, cdp.Empty{}); err != nil {
			return err
		}
		for trace, err := range completed {
			if err != nil || trace.DataLossOccurred {
				return errors.Join(errors.New("the trace is incomplete"), err)
			}
			events, err = readTraceEvents(ctx, trace.Stream)
			return err
		}
		return ctx.Err()
	})
	return events
}

func readTraceEvents(ctx context.Context, stream cdpio.StreamHandle) ([]traceEvent, error) {
	var text bytes.Buffer
	for isAtEnd := false; !isAtEnd; {
		part, err := chromedp.Call(ctx, cdpio.Read, cdpio.ReadParams{Handle: stream})
		if err != nil {
			return nil, err
		}
		text.Write(part.Data)
		isAtEnd = part.EOF
	}
	var trace struct{ TraceEvents []traceEvent }
	err := json.Unmarshal(text.Bytes(), &trace)
	return trace.TraceEvents, err
}
