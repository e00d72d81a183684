package commentary_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/render/commentary"
	"interleave/engine/render/curve"
)

// counters has the cell that each report declares as its counter.
var counters = map[string]string{"hdds-16810": "container/bcsid", "hdds-16832": "applied"}

// The ends of the two tickets, to which the main button leads.
const (
	cured16832 = "hdds-16832?v=a.add-always.b.add-always.c.add-always&a=99&p=report"
	cured16810 = "hdds-16810?v=d1.adopt-any.d1-raise.tree-first.d2.adopt-any.d2-raise.tree-first.d3.adopt-any.d3-raise.tree-first" +
		".d1-start.4.d3-start.1.commands.3.failures.2&e=st2-1-3.f2-1.fr2-1-0.rp2-1-1.wt2.f2-3.rp2-3-0.wt2.ra2.sc2.st3-1-2.fr3-1-i.f3-2" +
		".rp3-2-1.wt3.sc3.st1-2-3.f1-2.f1-3.sc1.st1-2-3.st2-1-3.st3-1-2.f1-2.f1-3.f2-1.f3-1.rp2-1-0.rp3-1-0.wt2.ra2.wt3.ra3.sc1.f2-3" +
		".f3-2.sc2.sc3.st1-2-3.st2-1-3.st3-1-2.f1-2.f1-3.f2-1.f3-1.ra2.ra3.sc1.f2-3.f3-2.sc2.sc3&x=continues.patched-b"
)

func tellPrepared(t *testing.T, link string) commentary.Commentary {
	n := tell(analysis.ReplayOnly(), parse(t, link))
	n.IsOwn = false
	return n
}

func mainNames(c curve.Curve) (names []string) {
	for _, line := range c.Lines {
		if !line.IsThin {
			names = append(names, line.Name)
		}
	}
	return names
}

func TestCurvesOfTheTickets(t *testing.T) {
	for _, c := range []struct {
		link         string
		main         []string
		ends, dashed float64
		keeps        []string // the names of key events that stay
	}{
		{link: cured16832, main: []string{"om1"}, ends: 9, dashed: 4, keeps: []string{"Starts alone", "Adds om2", "Installs checkpoint"}},
		{link: cured16810, main: []string{"d2", "d3"}, ends: 4, dashed: 2, keeps: []string{"BCSID stays 1", "BCSID 2 → 4"}},
	} {
		n := tellPrepared(t, c.link)
		drawn, kept, ok := n.Curve()
		if !ok || drawn.Dashed == nil {
			t.Fatalf("%s: got the curve %+v, want one with a dashed line", c.link, drawn)
		}
		if got := mainNames(drawn); !slices.Equal(got, c.main) {
			t.Errorf("%s: %v stand out, want %v", c.link, got, c.main)
		}
		if drawn.Joined.Value != c.ends {
			t.Errorf("%s: the lines join at %v, want %v", c.link, drawn.Joined.Value, c.ends)
		}
		if drawn.Dashed.Value != c.dashed {
			t.Errorf("%s: the dashed line is at %v, want %v", c.link, drawn.Dashed.Value, c.dashed)
		}
		for _, name := range c.keeps {
			if !slices.ContainsFunc(kept, func(step int) bool { return n.Result.Extended.Trace.KeyEvent(step).Name == name }) {
				t.Errorf("%s keeps the steps %v, want %q among them", c.link, kept, name)
			}
		}
		for n.Step = range drawn.Last {
			if _, got, _ := n.Curve(); !slices.Equal(got, kept) {
				t.Fatalf("%s keeps %v at step %d, want %v as at its end", c.link, got, n.Step, kept)
			}
		}
	}
}

func TestNoDashedLineWithoutAValidOrder(t *testing.T) {
	n := tellPrepared(t, cured16810)
	n.Verdict.Boxes[1].HasValidOrder = false
	if drawn, _, ok := n.Curve(); !ok || drawn.Dashed != nil {
		t.Errorf("got the curve %+v, want one without a dashed line", drawn)
	}
}

func TestOnlyTwoReportsDeclareACounter(t *testing.T) {
	for _, s := range reports() {
		got := ""
		if counter := analysis.Extend(nil, s.Default(), nil).Counter(); counter != nil {
			got = counter.Declared.Key
		}
		if got != counters[s.ID] {
			t.Errorf("%s declares the counter %q, want %q", s.ID, got, counters[s.ID])
		}
	}
}

func TestCurvesFollowTheReplay(t *testing.T) { testCurves(t, 15) }

// testCurves checks the story of each preset, in its own versions and patched, and of seeded random runs. It takes each
// run as it is, and as a reader's own that has been taken to the end of its tail.
func testCurves(t *testing.T, randomRuns int) {
	for id, key := range counters {
		s := engine.Find(reports(), id)
		var runs []address.Address
		for _, p := range s.Presets {
			at := parse(t, id+"?p="+p.Name)
			patched, _ := compare.WithRole(at.Setup, engine.SetupPatched)
			runs = append(runs, at, at.WithSetup(patched))
		}
		random := rand.New(rand.NewPCG(5, 6))
		for range randomRuns {
			runs = append(runs, randomMixedRun(s, random))
		}
		counts := map[bool]int{}
		for _, at := range runs {
			n := tell(analysis.ReplayOnly(), at)
			f := n.Result.Extended
			counts[checkCurve(t, n, key)]++
			own := tell(analysis.ReplayOnly(), f.AddressAt(at, f.Trace.Len()))
			own.IsOwn = true
			counts[checkCurve(t, own, key)]++
		}
		if counts[true] < 5 || counts[false] < 5 {
			t.Errorf("%s has %d stories with a curve and %d without, want several of both", id, counts[true], counts[false])
		}
	}
}

// replayCounter returns the value of a cell at each step of a fresh replay, by the titles of the nodes that have it.
func replayCounter(f *analysis.ExtendedRun, key string) map[string][]string {
	values := map[string][]string{}
	replay := engine.Replay(f.Setup.Machine(), f.Schedule)
	for step := range replay.Steps {
		for c := range replay.View(step).Cells() {
			if c.Row() == key {
				values[c.Panel.Title] = append(values[c.Panel.Title], strings.Replace(c.Value, engine.Nothing, "none", 1))
			}
		}
	}
	return values
}

// checkCurve compares the curve of a story with a replay, and reports whether there is one.
func checkCurve(t *testing.T, n commentary.Commentary, key string) bool {
	t.Helper()
	f := n.Result.Extended
	link := n.Result.Address.String()
	last := f.Trace.Len()
	if n.IsOwn {
		last = f.StepsBeforeTail
	}
	drawn, _, ok := n.Curve()
	if ok && (!f.HasConverged(last) || f.Landmarks.Failure >= 0) {
		t.Errorf("%s has a curve, but has not converged", link)
	}
	if !ok && !f.HasConverged(last) {
		return false
	}
	values := replayCounter(f, key)
	if !ok {
		if hasParted(values) {
			t.Errorf("%s has converged from %v, but has no curve", link, values)
		}
		return false
	}
	for _, line := range drawn.Lines {
		for step, want := range values[line.Name] {
			if got := line.At(step).String(); got != want {
				t.Fatalf("%s: the line of %s has %s at step %d, want %s", link, line.Name, got, step, want)
			}
			if isGreen := drawn.Joined.From <= step && step <= last; isGreen && want != curve.Format(drawn.Joined.Value) {
				t.Fatalf("%s: the green line has %v at step %d, but %s has %s", link, drawn.Joined.Value, step, line.Name, want)
			}
		}
	}
	for _, n.Step = range []int{0, f.Convergence() - 1, last} {
		if got, want := hasGreenEnd(t, n), f.HasConverged(n.Step); got != want {
			t.Errorf("%s has a green end at step %d: %v, want %v", link, n.Step, got, want)
		}
	}
	checkDashed(t, n, drawn, key)
	return true
}

// hasParted reports whether two nodes that end with the same number had different values before.
func hasParted(values map[string][]string) bool {
	for _, a := range values {
		for _, b := range values {
			end := a[len(a)-1]
			if end != "none" && end == b[len(b)-1] && !slices.Equal(a, b) {
				return true
			}
		}
	}
	return false
}

func hasGreenEnd(t *testing.T, n commentary.Commentary) bool {
	var page strings.Builder
	link := func(int, string, templ.Attributes) templ.Component { return templ.NopComponent }
	if err := n.Render(commentary.Controls{Step: link}).Render(t.Context(), &page); err != nil {
		t.Fatal(err)
	}
	return strings.Contains(page.String(), `<path class="joined"`)
}

// checkDashed checks that each replica that the dashed line names ends at that line, in a replay of the box that it names.
func checkDashed(t *testing.T, n commentary.Commentary, drawn curve.Curve, key string) {
	t.Helper()
	if drawn.Dashed == nil {
		return
	}
	box := n.Verdict.Boxes[0]
	if strings.Contains(drawn.Dashed.Label[0], "patch alone") {
		box = n.Verdict.Boxes[1]
	}
	values := replayCounter(box.Result.Extended, key)
	for _, name := range mainNames(drawn) {
		if got, want := fmt.Sprint(drawn.Dashed.Value), values[name][len(values[name])-1]; got != want {
			t.Errorf("%s: the dashed line has %s end at %s, but its replay ends at %s", n.Result.Address, name, got, want)
		}
	}
	if drawn.Dashed.Value >= drawn.Joined.Value {
		t.Errorf("%s: the dashed line is at %v, want it below %v", n.Result.Address, drawn.Dashed.Value, drawn.Joined.Value)
	}
}
