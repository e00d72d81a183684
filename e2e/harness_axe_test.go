//go:build browser

package e2e_test

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

// runAxe lists what the page violates, in full: a rule may be violated in many
// places, and each has to be found.
const runAxe = `axe.run({
	runOnly: %s,
	resultTypes: ["violations"],
	preload: false, // style sheets and audio, for rules that are not run or have nothing here
}).then(r => r.violations.map(v => ({
	id: v.id, impact: v.impact, help: v.help, targets: v.nodes.map(n => n.target.join(" ")),
})))`

// axe fails the test for each accessibility rule that the page violates, as it is
// now: of all rules, or of those that are named. It needs a tab that runs
// scripts.
func axe(t testing.TB, tb *tab, rules ...string) {
	t.Helper()
	if len(rules) == 0 {
		rules = []string{"wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"}
	}
	only, err := json.Marshal(rules)
	if err != nil {
		t.Fatal(err)
	}
	if tb.scripts == scriptOff {
		t.Fatal("axe waits for timers, which never come in a tab without scripts: use a tab with them")
	}
	var violations []struct {
		ID, Impact, Help string
		Targets          []string
	}
	source := npmSource(t, axeScript)
	tb.step("axe", func(ctx context.Context) error {
		raw, err := runChecker(ctx, source, only)
		if err != nil && strings.Contains(err.Error(), "axe is not defined") {
			raw, err = runChecker(ctx, source, only) // the page has loaded itself again meanwhile
		}
		if err != nil {
			return err
		}
		return json.Unmarshal(raw, &violations)
	})
	for _, v := range violations {
		t.Errorf("axe, at %s: %s (%s): %s:\n\t%s", tb.location(), v.ID, v.Impact, v.Help, strings.Join(v.Targets, "\n\t"))
	}
}

// runChecker runs axe on the page that is open, and puts it there before.
func runChecker(ctx context.Context, source string, rules []byte) ([]byte, error) {
	// A script that the browser is told to evaluate is not subject to the
	// content security policy of the page. A page that is there still has it.
	there, err := script[bool](ctx, "!!window.axe")
	if err == nil && !there {
		_, err = script[chromedp.Void](ctx, source+"\n;undefined")
	}
	if err != nil {
		return nil, err
	}
	return script[[]byte](ctx, fmt.Sprintf(runAxe, rules))
}
