package walkthrough_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine/address"
	"interleave/engine/scene"
)

const experiments = `## Find it

Try.

> preset report at 14

{{draws DeleteBucket returns, Double buffer, Table cache}}
{{experiment When?}}
{{column early | at once | a2.i2}}
{{column late | after the eviction | s2.f2.f2.f2 / e2.e2.e2.a2}}
{{row old | Unpatched | shipped}}
{{try old early point | 15 | ✕ refuses | om2/answer/4=CONTAINS_SNAPSHOT | om2 refuses | The marker.}}
{{try old late | 22 | ✓ deletes | om2/answer/4=OK | om2 deletes | No marker.}}

> show om2/answer/4

## Mend it

Again.

{{experiment When?}}
{{row new | Patched | om2=wait}}
{{try new early point | 16 | ○ waits | om2/answer/4=WAITING | om2 waits | For the flush.}}

> show om2/answer/4
`

func TestExperiment(t *testing.T) {
	w, err := read(experiments)
	if err != nil {
		t.Fatal(err)
	}
	first := w.Chapters[0].Experiment
	second := w.Chapters[1].Experiment
	if late := first.Trial("oldlate"); late.From != 18 || late.Address.Step != 22 || late.IsKnown {
		t.Errorf("the late cell plays from %d to %d; it is known: %v; want 18, 22 and false", late.From, late.Address.Step, late.IsKnown)
	}
	if first.Trial(address.Revealed).Key != "oldearly" || first.Trial("newearly") != nil {
		t.Error("the first experiment has another point, or a cell of the second")
	}
	if !slices.Equal(second.Columns, []string{"at once"}) || !slices.Equal(second.Rows, []string{"Unpatched", "Patched"}) {
		t.Errorf("the second grid has the columns %q and the rows %q, want [at once] and [Unpatched Patched]", second.Columns, second.Rows)
	}
	if known := second.Trial("oldearly"); !known.IsKnown || known.IsPoint || second.Trial("oldlate") != nil {
		t.Errorf("the second grid has the earlier cell %+v, or one without a column", known)
	}
	if waits := second.Trial("newearly").Address; waits.Step != 15 || !waits.Setup.Is("om2", "wait") {
		t.Errorf("the patched cell is %s: the event that cannot happen yet must be left out", waits)
	}
}

func TestExperimentMustAgreeWithModel(t *testing.T) {
	for _, c := range []struct{ from, to, says string }{
		{"✕ refuses", "✓ refuses", "the cell has ✓, but the model says"},
		{"✓ deletes", "✕ deletes", "the cell has ✕, but the model says"},
		{"om2/answer/4=OK", "om2/answer/4=WAITING", `om2/answer/4 is "OK" there`},
		{"old late | 22", "old late | 18", "can rest at the steps 19 to 22"},
		{"old late | 22", "old later | 22", "both declared above"},
		{"old early point", "old early", "must be the point"},
		{"old late |", "old early |", "or taken"},
		{"a2.i2", "a2.zz9", "has no event"},
		{"## Mend it\n", "## Mend it\n{{chapter mend summary}}\n", "has no other turn"},
	} {
		if _, err := read(strings.Replace(experiments, c.from, c.to, 1)); err == nil || !strings.Contains(err.Error(), c.says) {
			t.Errorf("with %q the error is %v, want %q", c.to, err, c.says)
		}
	}
}

// TestArrangementLasts checks the order of the places in a later chapter, and that no arrow leads to a new neighbour.
func TestArrangementLasts(t *testing.T) {
	w, err := read(experiments)
	if err != nil {
		t.Fatal(err)
	}
	narrated := w.Chapters[1].Shown
	drawing, _ := narrated.Trace().Scene(narrated.Address.Step)
	var titles []string
	places := narrated.Drawn(drawing.Node("om2"))
	for _, p := range places {
		titles = append(titles, p.Title)
	}
	if want := []string{"DeleteBucket returns", "Double buffer", "Table cache"}; !slices.Equal(titles, want) {
		t.Errorf("the places are %q, want %q", titles, want)
	}
	if slices.ContainsFunc(places, func(p scene.Place) bool { return p.Flows }) {
		t.Error("an arrow leads from the double buffer to the cache")
	}
}

func TestFaultyExperimentIsTheOnlyMistake(t *testing.T) {
	_, err := read(strings.Replace(experiments, "old late | 22", "old late | 4", 1))
	if err == nil || strings.Contains(err.Error(), "both declared above") {
		t.Errorf("the experiment that continues it must not be blamed, but the error is: %v", err)
	}
}
