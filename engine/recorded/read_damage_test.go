package recorded_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine/recorded"
)

// randomOutput returns the lines of a whole output of TLC, and the positions of its headings.
func randomOutput(rng *rand.Rand) (lines []string, headings []int) {
	variables := 1 + rng.IntN(4)
	isDiff := rng.IntN(3) == 0
	values := make([]int, variables)
	ending := rng.IntN(4)
	findings := []string{
		"Invariant Safe is violated.",
		"Deadlock reached.",
		"Temporal properties were violated.",
		"Temporal property Live was violated.",
	}
	finding := findings[ending]
	lines = []string{"TLC2 Version 2.19", "Computing initial states...", "Error: " + finding, "Error: The behavior up to this point is:"}
	states := 2 + rng.IntN(4)
	for n := range states {
		action := "<Initial predicate>"
		changed := rng.IntN(variables)
		values[changed]++
		if n > 0 {
			action = fmt.Sprintf("<Add(%d) line 3, col 1 to line 3, col 9 of module M>", changed)
		}
		headings = append(headings, len(lines))
		lines = append(lines, fmt.Sprintf("State %d: %s", n+1, action))
		for v, count := range values {
			sign := `/\ `
			if variables == 1 {
				sign = ""
			}
			if isDiff && n > 0 && v != changed {
				continue
			}
			if v%2 == 0 {
				lines = append(lines, fmt.Sprintf("%sv%d = %d", sign, v, count))
			} else {
				lines = append(lines, fmt.Sprintf("%sv%d = [ count |-> %d,", sign, v, count), `  note |-> "State 9: }" ]`)
			}
		}
		lines = append(lines, "")
	}
	switch ending {
	case 2:
		headings = append(headings, len(lines))
		lines = append(lines, fmt.Sprintf("State %d: Stuttering", states+1))
	case 3:
		headings = append(headings, len(lines))
		lines = append(lines, "Back to state 1: <Reset line 4, col 1 to line 4, col 9 of module M>")
	}
	return append(lines, "9 states generated, 9 distinct states found, 0 states left on queue.", "Finished in 01s"), headings
}

// describe returns all that a trace says, except for its warnings.
func describe(t *recorded.Trace) string { return fmt.Sprint(t.Sentence(), t.States, t.Ends, t.Loop) }

// checkRightOrWarned fails if a damaged text opens without a warning, and differs from the whole one.
func checkRightOrWarned(t *testing.T, whole *recorded.Trace, lines []string) {
	t.Helper()
	text := strings.Join(lines, "\n") + "\n"
	got, err := recorded.Read(t.Context(), []byte(text))
	if err == nil && len(got.Warnings) == 0 && describe(got) != describe(whole) {
		t.Fatalf("no warning for\n%s\nwhich is read as %s\nand not as %s", text, describe(got), describe(whole))
	}
}

func TestDamagedOutputIsReadRightOrWarns(t *testing.T) {
	for seed := range uint64(100) {
		lines, headings := randomOutput(rand.New(rand.NewPCG(seed, 0)))
		whole, err := recorded.Read(t.Context(), []byte(strings.Join(lines, "\n")))
		if err != nil || len(whole.Warnings) > 0 {
			t.Fatalf("seed %d: the undamaged output gives %+v and the error %v, want no error or warning", seed, whole, err)
		}
		for n := range lines {
			checkRightOrWarned(t, whole, lines[:n])
			if n > headings[0] {
				checkRightOrWarned(t, whole, lines[n:])
			}
		}
		for _, n := range headings {
			checkRightOrWarned(t, whole, slices.Delete(slices.Clone(lines), n, n+1))
		}
	}
}

func TestLostHeadingKeepsTheState(t *testing.T) {
	lines := strings.Split(string(file(t, "commit-shipped.out").Content), "\n")
	want := valuesAt(t, opened(t, "commit-shipped.out"), 7)
	for n, line := range lines {
		if !strings.HasPrefix(line, "State ") {
			continue
		}
		s := openText(t, strings.Join(slices.Delete(slices.Clone(lines), n, n+1), "\n"))
		if s.Title != "Invariant Agreement is violated in step 7." || valuesAt(t, s, 7) != want {
			t.Errorf("without %q: %s", line, s.Title)
		}
		checkWarnings(t, s, line[:len("State 1")]+" has no heading")
	}
}

func TestOtherFormatsAreReadRightOrWarn(t *testing.T) {
	for _, name := range []string{
		"commit-shipped.tool", "commit-shipped.json", "forms/dfid.out", "forms/quint-console.txt", "forms/toolbox-copy.txt",
		"forms/apalache-violation.tla", "forms/simulated.tla", "forms/apalache-loop.itf.json",
	} {
		text := file(t, name).Content
		whole, err := recorded.Read(t.Context(), text)
		if err != nil {
			t.Fatal(err)
		}
		lines := strings.Split(string(text), "\n")
		for n := range lines {
			if !strings.Contains(lines[n], "❌") { // the verdict is whole without the property's name
				checkRightOrWarned(t, whole, lines[:n])
			}
			if aloneHeading.MatchString(lines[n]) {
				checkRightOrWarned(t, whole, slices.Delete(slices.Clone(lines), n, n+1))
			}
		}
	}
}

var aloneHeading = regexp.MustCompile(`^(\[State \d+\]|State\d+ ==|STATE_\d+ ==|State \d+:|\d+: <.*>)\s*$`)
