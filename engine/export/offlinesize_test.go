package export_test

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/export"
)

// uniqueLine is a line of a log in which no value comes back.
func uniqueLine(i int) string {
	return fmt.Sprintf(`{"time": %d, "node": "n%d", "event": "put", "f%d": %d}`, i, i%5, i%3, i)
}

func TestLargeSavedPageIsRefusedFromASample(t *testing.T) {
	const steps = 20_000
	a := openedRun(t, logOf(steps, uniqueLine)) // its page has over 10 MB
	described := 0
	watched := watchedMachine{a.Setup.Machine(), func() { described++ }}
	a.Scenario.Build = func(engine.Setup) engine.Machine { return watched }
	html, _ := export.Find("html")
	if _, err := html.Write(t.Context(), io.Discard, export.Source{At: a, MaxBytes: 4 << 20}); !errors.Is(err, export.ErrTooLarge) {
		t.Errorf("the error is %v, want ErrTooLarge", err)
	}
	if described > steps/10 {
		t.Errorf("%d steps are described before the refusal, want at most %d", described, steps/10)
	}
}

// The first steps of each of these logs, or a few random ones, suggest a much larger page than it has.
func TestSavedPageWithATenthToSpareIsNotRefused(t *testing.T) {
	const steps = 1500
	put := func(value int) string {
		return fmt.Sprintf(`{"node": "n%d", "event": "put", "key": "%s%d", "size": %[3]d}`, value%3, strings.Repeat("k", 40), value)
	}
	const idle = `{"node": "n0", "event": "idle"}`
	for name, line := range map[string]func(i int) string{
		"each value twice":  func(i int) string { return put(i % (steps / 2)) },
		"values in a cycle": func(i int) string { return put(i % 150) },
		"a busy beginning": func(i int) string {
			if i < steps/5 {
				return put(i)
			}
			return idle
		},
		"a few long lines": func(i int) string {
			if i%50 == 0 {
				return fmt.Sprintf(`{"node": "n1", "event": "dump", "text": "%d%s"}`, i, strings.Repeat("x", 20_000))
			}
			return idle
		},
	} {
		a := openedRun(t, logOf(steps, line))
		html, _ := export.Find("html")
		size := len(write(t, html, export.Source{At: a}).Content)
		if _, err := html.Write(t.Context(), io.Discard, export.Source{At: a, MaxBytes: size * 10 / 9}); err != nil {
			t.Errorf("%s: the page of %d bytes is refused: %v", name, size, err)
		}
	}
}
