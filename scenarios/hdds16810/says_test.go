package hdds16810_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/scenarios/hdds16810"
)

// TestRaiseIsSaidTruly checks the words for the raise of a container BCSID before, at and after it.
func TestRaiseIsSaidTruly(t *testing.T) {
	for _, c := range []struct {
		preset         string
		step           int
		cell, sentence string
	}{
		{"report", 11, "will rise to 4", "d3 raises its container BCSID to 4"},
		{"report", 12, "raised to 4", "d3 writes its Merkle tree"},
		{"patched", 11, "stays at 0: d2 reports only 0", "d3 writes its Merkle tree and keeps BCSID 0: d2 reports only 0"},
		{"control", 11, "stays at 0: a block is incomplete", "d3 writes its Merkle tree and keeps BCSID 0: a block is incomplete"},
	} {
		run := replay(t, c.preset)
		cell, _ := run.View(c.step).Cell("d3/task/raise")
		if next := run.Words(c.step + 1).Sentence; cell.DisplayText() != c.cell || next != c.sentence {
			t.Errorf("%s at %d: the cell says %q and the next event %q, want %q and %q", c.preset, c.step, cell.DisplayText(), next, c.cell, c.sentence)
		}
	}
}

// TestGapIsShown checks that the drawing has the chunks behind a gap, too.
func TestGapIsShown(t *testing.T) {
	drawing, _ := replay(t, "report").Scene(12)
	var chunks []string
	for _, item := range drawing.Node("d3").Place("Chunks on disk").Items {
		chunks = append(chunks, item.Text+" "+item.Sub)
	}
	got := strings.Join(chunks, ", ")
	if want := "1 intact, 2 missing, 3 intact, 4 intact"; got != want {
		t.Errorf("d3 is drawn with %q, want %q", got, want)
	}
}

// TestTitlesSayAllThatPropertiesRequire uses a run in which d3 never gets a chunk, although d1 and d2 are
// complete and SCM would close them. Each property that is violated there must demand the chunk in its title.
func TestTitlesSayAllThatPropertiesRequire(t *testing.T) {
	s := hdds16810.Scenario()
	setup, err := s.Setup("cap-b")
	if err != nil {
		t.Fatal(err)
	}
	schedule, _ := s.Schedule("st1-2-3.st2-1-3.st3-1-2.f1-2.f1-3.f2-1.rp2-1-0.rp2-1-1.ra2.sc1.fr3-1-i.f3-2.wt2.f2-3.sc2.sc3")
	run := engine.Replay(setup.Machine(), schedule).Finalized()
	violated := run.Violations(run.Len())
	if len(violated) != 3 {
		t.Fatalf("%d properties are violated, want the three about the end", len(violated))
	}
	for _, v := range violated {
		if !strings.HasPrefix(v.Title, "Every replica gets all chunks") {
			t.Errorf("%q is violated only because %s", v.Title, v.Reason)
		}
	}
	if cell, _ := run.View(run.Len()).Cell(violated[0].Cells[0]); cell.DisplayText() != "missing" {
		t.Errorf("the chunk that d3 never gets is %q, want missing", cell.DisplayText())
	}
}

// TestFailedPullIsSaid has a peer that loses its chunks after the trees were compared.
func TestFailedPullIsSaid(t *testing.T) {
	s := hdds16810.Scenario()
	a, err := address.Parse([]*engine.Scenario{s}, "/s/hdds-16810",
		"v=grain.chunk.damage.on.d1-start.4&e=st3-1-2.f3-1.dm1-10-x.rc3-1-00.rc3-1-01.pb3-1-0.rc3-1-10.pb3-1-1")
	if err != nil {
		t.Fatal(err)
	}
	run := engine.Replay(a.Setup.Machine(), a.Schedule)
	for step, want := range map[int]string{4: "d3 pulls", 6: "d3 stores", 7: "d3 fails", 8: "d3 gives up"} {
		if got := run.Words(step).Sentence; !run.Steps[step].Happened() || !strings.HasPrefix(got, want) {
			t.Errorf("step %d is %q (%s), want %q", step, got, run.Steps[step].Reason, want)
		}
	}
}
