package checkcmd

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"interleave/engine"
	"interleave/engine/explore"
)

func TestProgressNamesViolatedProperties(t *testing.T) {
	var out strings.Builder
	p := &progressPrinter{out: &out, terminal: true, setup: "shipped", announced: map[string]bool{}}
	p.print(explore.Progress{Depth: 6, States: 2000, Left: -1, Bytes: 3 << 20, Elapsed: time.Second, Violated: "agreement"})
	if want := "shipped: ✕ agreement · depth 6 · 2,000 states · 3 MiB · "; !strings.Contains(out.String(), want) {
		t.Errorf("the terminal shows %q, want %q", &out, want)
	}
	out.Reset()
	p.terminal = false
	for _, violated := range []string{"agreement", "agreement", "no-crash, agreement"} {
		p.print(explore.Progress{Elapsed: announceViolatedAfter, Violated: violated})
	}
	announced := regexp.MustCompile(`(?m)^shipped: ✕ (\S+) .*\n`).ReplaceAllString(out.String(), "$1;")
	if want := "agreement;no-crash;"; announced != want {
		t.Errorf("a pipe gets %q, want one line for each of %q", &out, want)
	}
}

func TestSimulateProgress(t *testing.T) {
	got := formatProgress(explore.Progress{Runs: 5000, RunsLeft: 15000, Steps: 300_000, Elapsed: 2 * time.Second})
	if want := "5,000 of 20,000 random runs · about 6s to go · 150,000 steps/s"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestProgressNamesTheWidestField(t *testing.T) {
	var out strings.Builder
	p := &progressPrinter{out: &out, terminal: true}
	p.print(explore.Progress{Left: -1, Widest: engine.Spread{Field: "nodes[].requests", Values: 1500}})
	if want := "most values: nodes[].requests, 1,500"; !strings.Contains(out.String(), want) {
		t.Errorf("the terminal shows %q, want %q", &out, want)
	}
}
