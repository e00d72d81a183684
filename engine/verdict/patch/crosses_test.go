package patch_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/verdict"
	"interleave/engine/verdict/patch"
	"interleave/scenarios/hdds17458"
	"interleave/scenarios/hdds17579"
)

// A jointFailure is the failure of a row that the model cannot have without a more serious one, whose property the
// box therefore judges.
type jointFailure struct {
	rowProperty, boxProperty string
	boxSays                  string // the words of the box for the row's failure
	rowSays                  string // if the box has none: the words with which the row prepares the reader
}

var jointFailures = map[string]jointFailure{
	"hdds-16832":    {rowProperty: "catch-up", boxProperty: "no-unhandled-error", boxSays: "stays behind"},
	"hdds-16810":    {rowProperty: "closable", boxProperty: "bcsid-converges", boxSays: "never closes the container"},
	"kafka-kip-101": {rowProperty: "agreement", boxProperty: "durable", rowSays: "only after a record is lost"},
}

// checkCross plays the run of a ✕ to its end, and returns what is wrong with its box, or "".
func checkCross(t *testing.T, row patch.Row, cell patch.Cell) string {
	run := analysis.Analyze(analysis.Searching(t.Context()), cell.Run)
	box := verdict.OfEnding(run).Own()
	named := run.Extended.EndingProperty()
	joint := jointFailures[cell.Run.Scenario.ID]
	switch {
	case cell.IsLatent && box.Kind == verdict.Defect:
		return ""
	case cell.IsLatent, box.Kind != verdict.Fails:
		return fmt.Sprintf("the cell says %q, but the box %q", cell.Word(), box.Label)
	case named == cell.Property:
		return ""
	case cell.Property != joint.rowProperty || named != joint.boxProperty:
		return fmt.Sprintf("the box names %s (%q), want %s", named, box.Label, cell.Property)
	case !strings.Contains(box.String(), joint.boxSays):
		return fmt.Sprintf("the box says %q, want %q in it", box.String(), joint.boxSays)
	case !strings.Contains(row.Statement().Value("note"), joint.rowSays):
		return fmt.Sprintf("the row's note lacks %q", joint.rowSays)
	}
	return ""
}

// TestEachCrossViolatesAPropertyOfItsRow checks that the property of a cell belongs to its row.
func TestEachCrossEndsWithTheFailureOfItsRow(t *testing.T) {
	for _, s := range reports() {
		g := compare(s)
		for _, row := range g.Rows {
			for i, cell := range row.Cells {
				if !cell.Sign.IsFailure() {
					continue
				}
				if fault := checkCross(t, row, cell); fault != "" {
					t.Errorf("%s, %s, %s plays %s: %s", s.ID, row.Name, g.Columns[i].Title, cell.Run, fault)
				}
			}
		}
	}
}

// With plain keys, a write that is checked against stale state does no damage. It does if it needs a new bucket.
func TestCrossPrefersAFailureToALatentDefect(t *testing.T) {
	const bug = "fixes: reads; row stale reads; preset patched\n"
	for line, wantLatent := range map[string]bool{"rule write-admission": true, "preset admission": false} {
		s := withAnswer(hdds17579.Scenario(), bug+"fixes: writes; row early writes; search patched; "+line)
		rows := compare(s).Rows
		row := rows[slices.IndexFunc(rows, func(r patch.Row) bool { return r.Name == "early writes" })]
		if got := row.Unpatched().IsLatent; got != wantLatent {
			t.Errorf("with %q, the unpatched cell is latent: %t, want %t", line, got, wantLatent)
		}
		if fault := checkCross(t, row, row.Unpatched()); fault != "" {
			t.Errorf("with %q: %s", line, fault)
		}
	}
}

// The ticket states the limit for a read that arrives at a leader. The row that is new to it must play another order.
func TestNewFindingOnOneOMPlaysItsOwnOrder(t *testing.T) {
	s := report("hdds-17579")
	g := compare(s)
	for i, cell := range rowOf(t, g.Result, "limit-election").Cells {
		if events := s.Codes(cell.Run.Schedule); !strings.Contains(events, "rd1-f.el1") {
			t.Errorf("%s plays %s, want the read before the election", g.Columns[i].Title, events)
		}
	}
}

func TestConditionNamesTheColumnsThatNeedIt(t *testing.T) {
	for _, c := range []struct {
		id, preset string
		want       patch.Reach
	}{
		{id: "hdds-16804", preset: "limit", want: patch.OfFailure},
		{id: "hdds-16810", preset: "limit", want: patch.OfFailure},
		{id: "hdds-16810", preset: "limit-order", want: patch.OfWorsening},
		{id: "hdds-13086", preset: "limit", want: patch.OfWorsening},
		{id: "kafka-kip-101", preset: "limit-fallback", want: patch.OfPatchedFailure},
	} {
		row := rowOf(t, compare(report(c.id)).Result, c.preset)
		if row.Condition() == "" {
			t.Errorf("%s, %s has no condition", c.id, row.Name)
		}
		if got := row.ConditionReach(); got != c.want {
			t.Errorf("%s, %s: the condition begins with %q, want %q", c.id, row.Name, got, c.want)
		}
	}
}

func TestRunWithAnUnknownEventIsAMistake(t *testing.T) {
	for events, isMistake := range map[string]bool{"a1.a2": false, "a1.zz": true} {
		p := pointOf(t, hdds17458.Scenario(), "fixes: x; preset patched; run "+events)
		if got := p.Doubt != ""; got != isMistake {
			t.Errorf("run %s has the doubt %q, want one: %t", events, p.Doubt, isMistake)
		}
	}
}

// A finding's cluster may be smaller than the run's. It is still the nearest if it alone has the run's failure.
func TestHintPrefersTheFailureOfTheRun(t *testing.T) {
	s := report("hdds-17579")
	for _, c := range []struct{ choices, property, want string }{
		{choices: "patched reads=no-hint", property: "fresh-no-hint", want: "limit-no-hint"},
		{choices: "patched reads=no-hint third=full", property: "fresh-no-hint", want: "limit-no-hint"},
		{choices: "patched option=linearizable reads=allow-follower", property: "fresh-follower", want: "limit-follower"},
		{choices: "patched crash=on pause=on", property: "fresh-default", want: ""},
	} {
		if got := patch.Of(s).Nearest(setupOf(t, s, c.choices), c.property, stored).Preset; got != c.want {
			t.Errorf("%s, %s: the hint leads to %q, want %q", c.choices, c.property, got, c.want)
		}
	}
}

func setupOf(t *testing.T, s *engine.Scenario, choices string) engine.Setup {
	t.Helper()
	setup, err := s.Setup(choices)
	if err != nil {
		t.Fatal(err)
	}
	return setup
}

func TestWarningSaysIfTheTicketLacksTheRegression(t *testing.T) {
	for id, want := range map[string]bool{"hdds-17458": true, "hdds-16810": false} {
		warning := compare(report(id)).Warning()
		if got := strings.Contains(warning, "not the ticket"); got != want {
			t.Errorf("%s warns %q, want it to name the model's finding: %t", id, warning, want)
		}
	}
}
