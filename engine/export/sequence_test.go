package export_test

import (
	"context"
	"os"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/render/diagram"
)

// A saved page draws its steps as a sequence, which must not change how they look.
func TestSequenceDrawsAsSingleSteps(t *testing.T) {
	render := func(c templ.Component) string {
		var markup strings.Builder
		if err := c.Render(context.Background(), &markup); err != nil {
			t.Fatal(err)
		}
		return markup.String()
	}
	counterexample, err := os.ReadFile("../recorded/testdata/commit-shipped.out")
	if err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{string(counterexample), logOf(40, uniqueLine), relayLog(3, 20)} {
		a := openedRun(t, text)
		trace := engine.Replay(a.Setup.Machine(), a.Schedule)
		sequence := diagram.NewSequence(a.Scenario, trace, render)
		for i := range 2 * (trace.Len() + 1) {
			step := i
			if i > trace.Len() { // then out of order
				step = i * 7 % (trace.Len() + 1)
			}
			got := render(sequence.At(step).Render(diagram.Options{}))
			want := render(diagram.New(a.Scenario, trace, step, max(0, step-1)).Render(diagram.Options{}))
			if got != want {
				t.Fatalf("step %d of %s is\n%s\nwant\n%s", step, a.Scenario.Title, got, want)
			}
		}
	}
}
