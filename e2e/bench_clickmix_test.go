//go:build browser

package e2e_test

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"testing"
)

// BenchmarkClickMix measures the server's CPU time for what a reader does, on a server that has just started. The
// reader steps through each ticket's run. At every fifth step, they take an event of their own and switch a node's
// patch, and return after each. It measures this tree, and beside it the programs that VIZ_COMPARE lists. Run it on
// Linux, with -benchtime=1x.
func BenchmarkClickMix(b *testing.B) {
	for _, program := range comparedPrograms(b) {
		b.Run(filepath.Base(program), func(b *testing.B) {
			cmd := exec.Command(program, "serve", "--addr", "127.0.0.1:0", "--data", b.TempDir())
			base := startServer(b, cmd)
			m := clickMix{
				tab:           newTab(b, scriptOn),
				serverSeconds: func() float64 { return processSeconds(b, cmd.Process.Pid) },
				seconds:       map[string]float64{},
				clicks:        map[string]float64{},
			}
			m.size(1440, 900)
			for _, id := range ticketIDs {
				m.walk(base + "/s/" + id + "?p=report&k=")
			}
			total := 0.0
			for kind, seconds := range m.seconds {
				total += seconds
				b.ReportMetric(1000*seconds/m.clicks[kind], "cpu-ms/"+kind)
				b.ReportMetric(m.clicks[kind], kind+"-clicks")
			}
			b.ReportMetric(total, "cpu-s")
			b.ReportMetric(0, "ns/op")
		})
	}
}

// clickMix counts a tab's clicks, and the server's time for them, by their kind.
type clickMix struct {
	*tab
	serverSeconds   func() float64
	seconds, clicks map[string]float64
}

// walk takes the reader through a run, whose address lacks only the number of a step.
func (m clickMix) walk(run string) {
	const (
		ownEvent    = ".stage .event-slot > a.event:not([data-ahead], .fault)"
		patchSwitch = ".stage button.switch"
	)
	openLive(m.tab, run+"0")
	length := eval[int](m.tab, `Number(document.getElementById("view").dataset.length)`)
	for step := 1; step <= length; step++ {
		m.measure("next", "#go-forward")
		if step%5 != 0 {
			continue
		}
		for _, detour := range []struct{ kind, selector string }{{"event", ownEvent}, {"switch", patchSwitch}} {
			if m.exists(detour.selector) {
				m.measure(detour.kind, detour.selector)
				openLive(m.tab, fmt.Sprint(run, step))
			}
		}
	}
}

// measure clicks a control, and waits until the next page has the results of its searches.
func (m clickMix) measure(kind, selector string) {
	const shownRun = `document.getElementById("view").dataset.run ?? location.href`
	m.wait("#view")
	run := eval[string](m.tab, shownRun)
	before := m.serverSeconds()
	eval[bool](m.tab, fmt.Sprintf("(document.querySelector(%q).click(), true)", selector))
	m.awaits("another step", func() bool { return eval[string](m.tab, shownRun) != run })
	m.wait("#view:not([data-pending])")
	m.seconds[kind] += m.serverSeconds() - before
	m.clicks[kind]++
}
