package export_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/export"
)

// countingSource counts the searches that it is asked for.
type countingSource struct {
	analysis.Backend
	searches *int
}

func (s countingSource) Decide(f *analysis.ExtendedRun) *analysis.ExtendedRun {
	*s.searches++
	return s.Backend.Decide(f)
}

func (s countingSource) LookAhead(l analysis.OutlookQuery) *analysis.OutlookResult {
	*s.searches++
	return s.Backend.LookAhead(l)
}

func TestSavingSearchesForEachVersionNotEachStep(t *testing.T) {
	format, _ := export.Find("html")
	source := countingSource{analysis.Searching(t.Context()), new(int)}
	write(t, format, export.Source{At: at(t, "hdds-17458", "p=report"), Searches: source})
	if *source.searches > 6 {
		t.Errorf("saving asks for %d searches, want at most 6", *source.searches)
	}
}

func TestUnknownEndingIsNotSavedAsGood(t *testing.T) {
	format, _ := export.Find("html")
	a := at(t, "hdds-16804", "p=report")
	for !analysis.Analyze(analysis.ReplayOnly(), a).RunEnding().IsPending {
		if len(a.Schedule) == 0 {
			t.Fatal("no beginning of the run needs a search")
		}
		a = address.Of(a.Scenario, a.Setup, a.Schedule[:len(a.Schedule)-1])
	}
	_, box, ok := strings.Cut(write(t, format, export.Source{At: a, Searches: analysis.ReplayOnly()}).Content, `value="unpatched"`)
	box, _, _ = strings.Cut(box, "</button>")
	if !ok || strings.Contains(box, string(analysis.Good)) {
		t.Errorf("the outcome box is %q (found: %v), want a box without a tick", box, ok)
	}
}

// TestOtherVersionHasItsOwnTail saves a patched run at the end of its tail, whose events the unpatched run lacks.
func TestOtherVersionHasItsOwnTail(t *testing.T) {
	unpatchedSteps := func(a address.Address) string {
		_, page, _ := strings.Cut(file(t, "html", a).Content, `data-version="unpatched"`)
		_, steps, _ := strings.Cut(page, `<details id="schedule">`)
		steps, _, _ = strings.Cut(steps, "</details>")
		return steps
	}
	a := at(t, "hdds-17458", "v=om1.wait.om2.wait&p=report")
	f := analysis.Analyze(nil, a).Extended
	atEnd := f.AddressAt(a, f.Trace.Len())
	if len(atEnd.Schedule) == len(a.Schedule) {
		t.Fatal("the patched run has no tail")
	}
	got := unpatchedSteps(atEnd)
	if want := unpatchedSteps(a); got != want || want == "" {
		t.Errorf("the unpatched run has the steps\n%s\nwant\n%s", got, want)
	}
}

func BenchmarkSaveLongestRun(b *testing.B) {
	for _, s := range shared() {
		a := at(b, s.ID, "p=report")
		a = address.Of(s, a.Setup, slices.Repeat(a.Schedule, address.MaxEvents)[:address.MaxEvents])
		b.Run(s.ID, func(b *testing.B) {
			for b.Loop() {
				b.ReportMetric(float64(len(file(b, "html", a).Content)), "bytes")
			}
		})
	}
}

func TestSavedValuesMarkTheViolation(t *testing.T) {
	violated := regexp.MustCompile(`<td data-n="(\d+)" data-violated><span[^>]*>([^<]*)`)
	if cells := violated.FindAllString(file(t, "html", at(t, "hdds-17458", "k=14&p=report")).Content, -1); cells != nil {
		t.Errorf("before the failure, the cells %q are marked, want none", cells)
	}
	page := file(t, "html", at(t, "hdds-17458", "k=15&p=report")).Content
	var numbers, texts []string
	for _, m := range violated.FindAllStringSubmatch(page, -1) {
		numbers = append(numbers, m[1])
		texts = append(texts, m[2])
	}
	if !slices.Contains(texts, "CONTAINS_SNAPSHOT") {
		t.Fatalf("the marked values are %q, want CONTAINS_SNAPSHOT among them", texts)
	}
	_, inData, _ := strings.Cut(page, `"x":[`)
	inData, _, _ = strings.Cut(inData, "]")
	if got := strings.Split(inData, ","); !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(numbers))) {
		t.Errorf("the script marks the cells %q, want %q", got, numbers)
	}
}
