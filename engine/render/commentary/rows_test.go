package commentary_test

import (
	"context"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"interleave/engine/analysis"
	"interleave/engine/render/commentary"
)

// routineSteps are ten steps of HDDS-17458, none of which is a key event.
var routineSteps = strings.Split("a1.a1.a2.a2.s1.f1.f1.s2.f2.f2", ".")

func ownRun(t *testing.T, length int, more string) commentary.Commentary {
	t.Helper()
	return tell(nil, parse(t, "hdds-17458?e="+strings.Join(routineSteps[:length], ".")+more))
}

// listedSteps returns the steps of the rows that the story of a page has.
func listedSteps(t *testing.T, n commentary.Commentary) (steps []int) {
	t.Helper()
	link := func(step int, class string, _ templ.Attributes) templ.Component {
		return templ.Raw("<" + class + " " + strconv.Itoa(step) + ">")
	}
	var page strings.Builder
	if err := n.Render(commentary.Controls{Step: link}).Render(context.Background(), &page); err != nil {
		t.Fatal(err)
	}
	for _, match := range regexp.MustCompile(`<beat (\d+)>`).FindAllStringSubmatch(page.String(), -1) {
		step, _ := strconv.Atoi(match[1])
		steps = append(steps, step)
	}
	return steps
}

func TestStoryListsAReadersLastSteps(t *testing.T) {
	for _, c := range []struct {
		name  string
		story commentary.Commentary
		want  []int
	}{
		{name: "the first clicks leave a trace", story: ownRun(t, 4, ""), want: []int{1, 2, 3, 4}},
		{name: "more clicks move no row", story: ownRun(t, 7, ""), want: []int{1, 2, 3, 4, 5, 6, 7}},
		{name: "old rows leave together", story: ownRun(t, 8, ""), want: []int{5, 6, 7, 8}},
		{name: "and then the rows stay again", story: ownRun(t, 10, ""), want: []int{5, 6, 7, 8, 9, 10}},
		{name: "Back changes no row", story: ownRun(t, 10, "&k=2"), want: []int{5, 6, 7, 8, 9, 10}},
		{name: "a skipped step has no row", story: ownRun(t, 1, ".f1.a1"), want: []int{1, 3}},
		{name: "a key event stays", story: tell(nil, parse(t, "hdds-17458?e=a1.a1.a1.a2.a2.s2.f2.f2")), want: []int{3, 5, 6, 7, 8}},
		{name: "a preset has only key events", story: tell(nil, parse(t, "hdds-17458?p=report")), want: []int{3, 7, 10, 11, 14, 15, 22, 26}},
	} {
		if got := listedSteps(t, c.story); !slices.Equal(got, c.want) {
			t.Errorf("%s: the story lists the steps %v, want %v", c.name, got, c.want)
		}
	}
}

// The first click after a preset adds one row, and does not unfold the preset's last steps.
func TestStoryOmitsTheRoutineOfAContinuedPreset(t *testing.T) {
	n := tell(nil, parse(t, "hdds-16832?v=crash.on&e=cx2&p=report"))
	n.IsOwn = true
	steps := listedSteps(t, n)
	if got, want := steps[len(steps)-2:], []int{52, 57}; !slices.Equal(got, want) {
		t.Errorf("the story ends with the steps %v, want the failure and the reader's crash: %v", got, want)
	}
}

// Whoever receives a run has not clicked its events, and gets the key events and the sender's last step.
func TestSharedStoryOmitsRoutineSteps(t *testing.T) {
	own := ownRun(t, 4, "")
	saved := commentary.NewSaved(analysis.Analyze(nil, own.Result.Address))
	if got := listedSteps(t, saved); got[0] != 4 {
		t.Errorf("the saved page lists the steps %v, want them to begin with 4", got)
	}
	if got := commentary.NewOutline(own.Result).Events; len(got) != 1 {
		t.Errorf("the text for a ticket has the events %q, want only the last", got)
	}
	if got := strings.Count(own.Text(), "applies entry"); got != 1 {
		t.Errorf("the terminal tells %d steps, want only the last:\n%s", got, own.Text())
	}
}
