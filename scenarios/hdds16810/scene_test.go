package hdds16810_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/engine/render/diagram"
	"interleave/engine/scene"
	"interleave/scenarios/hdds16810"
)

func TestScenes(t *testing.T) {
	s := *hdds16810.Scenario()
	s.Setups = append(slices.Clone(s.Setups),
		engine.NamedSetup{Name: "everything", Set: all + "upgrade=cap"},
		engine.NamedSetup{Name: "rounds", Set: "grain=round failures=2 damage=on"},
		engine.NamedSetup{Name: "chunks", Set: "d*=release grain=chunk layout=suite"},
		engine.NamedSetup{Name: "adopt-lockstep", Set: "d*=adopt-any lockstep=on grain=round"})
	enginetest.Scenes(t, &s, agreesWithCells)
}

// agreesWithCells compares each datanode's BCSIDs, chunks and peers with its cells.
func agreesWithCells(_ engine.Setup, view engine.View, drawing scene.Scene) error {
	value := func(key string) string {
		cell, _ := view.Cell(key)
		return strings.NewReplacer("absent", "–", "-", "–").Replace(cell.Value)
	}
	looks := map[string]scene.Look{"good": scene.Disk, "corrupt": scene.Corrupt, "missing": scene.Deleted, "–": scene.Absent}
	for _, node := range drawing.Nodes {
		if node.Size == scene.Outside {
			continue
		}
		bcsid := value(node.Key + "/container/bcsid")
		chunks := node.Place("Chunks on disk")
		if got := node.Place("Container BCSID").Items[0].Text; got != bcsid || chunks.Marks[0].Label != "BCSID "+bcsid {
			return fmt.Errorf("%s is drawn with BCSID %s and the mark %q, but has %s", node.Key, got, chunks.Marks[0].Label, bcsid)
		}
		for i, item := range chunks.Items {
			if key := fmt.Sprintf("%s/chunk/b%dc%d", node.Key, i/2, i%2); item.Look != looks[value(key)] {
				return fmt.Errorf("%s is %s, but is drawn as %+v", key, value(key), item)
			}
		}
		for i, item := range node.Place("Block BCSIDs").Items {
			if key := fmt.Sprintf("%s/block/b%d", node.Key, i); item.Text != value(key) {
				return fmt.Errorf("%s is %s, but is drawn as %+v", key, value(key), item)
			}
		}
		var peers []string
		for _, item := range slices.Concat(node.Place("Reconciling with").Items, node.Place("Peers to ask").Items) {
			if item.ID != "" {
				peers = append(peers, item.Text[:2])
			}
		}
		if want := strings.TrimSuffix(value(node.Key+"/task/peers"), "empty"); strings.Join(peers, " ") != want {
			return fmt.Errorf("%s is drawn with the peers %v, but has %q", node.Key, peers, want)
		}
	}
	return nil
}

// replay runs a preset to its end.
func replay(t *testing.T, preset string) engine.Trace {
	t.Helper()
	setup, schedule, err := hdds16810.Scenario().Preset(preset)
	if err != nil {
		t.Fatal(err)
	}
	return engine.Replay(setup.Machine(), schedule).Finalized()
}

func TestSceneMarksFailure(t *testing.T) {
	for preset, want := range map[string][]string{
		"report": {"scm Would close: d3", "d3 Chunks on disk: 2, missing", "d3 Chunks on disk: BCSID 4", "d3 Container BCSID: 4"},
		"release": {
			"scm Would close: d2",
			"client Reads block 0 from: d1 d2",
			"d2 Chunks on disk: 2, missing",
			"d2 Chunks on disk: BCSID 4",
			"d2 Container BCSID: 4",
		},
		"limit":   {"scm Would close: none", "d2 Chunks on disk: BCSID 2", "d3 Chunks on disk: BCSID 2", "d3 Container BCSID: 2"},
		"patched": nil,
	} {
		run := replay(t, preset)
		drawing, _ := run.Scene(run.Len())
		if got := enginetest.Flagged(drawing, scene.Harm); !slices.Equal(got, want) {
			t.Errorf("%s: the failure is %q, want %q", preset, got, want)
		}
	}
}

// TestSceneMarksCause checks each way in which a container BCSID becomes too high or stays too low.
func TestSceneMarksCause(t *testing.T) {
	const block1 = " Block BCSIDs: 4, block 1"
	for _, c := range []struct {
		preset, set, events string
		victim, origin      string
		cause               []string
	}{
		{preset: "report", victim: "d3", origin: "copied from block 1 of d2", cause: []string{"d2" + block1}},
		{preset: "release", victim: "d2", origin: "raised with block 0", cause: []string{"d2 Block BCSIDs: 2, block 0"}},
		{preset: "missing", victim: "d3", origin: "the tree of d1 omitted chunk 2", cause: []string{"d1 Merkle tree: lists chunks 1, 3, 4"}},
		{preset: "gone", victim: "d2", origin: "the tree of d1 omitted chunk 1", cause: []string{"d1 Merkle tree: lists chunks 3, 4"}},
		{preset: "limit-tree-race", victim: "d3", origin: "the tree of d2 omitted chunk 1", cause: []string{"d2 Merkle tree: lists chunks 3, 4"}},
		{preset: "over-claim-adopt", victim: "d2", origin: "taken over from d3", cause: []string{"d2" + block1, "d3 Container BCSID: 4"}},
		{preset: "closed", victim: "d4", origin: "copied from d3", cause: []string{"d3" + block1, "d3 Container BCSID: 4"}},
		{preset: "limit", victim: "d3", origin: "the patch capped it at d2's 2", cause: []string{"d2" + block1, "d2 Container BCSID: 2"}},
		{preset: "limit-order", victim: "d3", origin: "block 1’s raise was capped", cause: []string{"d2" + block1, "d3" + block1}},
		{set: "grain=round", events: "rn2-1.rn3-2", victim: "d3", origin: "copied from block 1 of d2", cause: []string{"d2" + block1}},
	} {
		var run engine.Trace
		if s := hdds16810.Scenario(); c.preset != "" {
			run = replay(t, c.preset)
		} else if setup, err := s.Setup(c.set); err != nil {
			t.Fatal(err)
		} else {
			schedule, _ := s.Schedule(c.events)
			run = engine.Replay(setup.Machine(), schedule)
		}
		drawing, _ := run.Scene(run.Len())
		cause := enginetest.Flagged(drawing, scene.Cause)
		origin := drawing.Node(c.victim).Place("Container BCSID").Hint
		if !slices.Equal(cause, c.cause) || origin != c.origin {
			t.Errorf("%s%s: the cause is %q and %q, want %q and %q", c.preset, c.set, cause, origin, c.cause, c.origin)
		}
	}
}

// TestBadgesFollowTheStory uses runs that leave two replicas behind. Their stories explain that d2 has capped d3.
func TestBadgesFollowTheStory(t *testing.T) {
	for preset, want := range map[string][]string{
		"limit-order": {"d3 Block BCSIDs", "d3 Container BCSID"},
		"limit":       {"d2 Container BCSID", "d3 Container BCSID"},
	} {
		run := replay(t, preset)
		replicas, columns := diagram.New(hdds16810.Scenario(), run, run.Len(), run.Len()-1).Table()
		var badged []string
		for _, c := range columns {
			for row, place := range c.Places {
				if slices.ContainsFunc(place.Items, func(item scene.Item) bool { return item.Flag != scene.NoFlag }) {
					badged = append(badged, replicas[row].Key+" "+c.Title)
				}
			}
		}
		if !slices.Equal(badged, want) {
			t.Errorf("%s has its badges on %q, want %q", preset, badged, want)
		}
	}
}

func TestSceneDrawsSourceOfFalseClaim(t *testing.T) {
	run := replay(t, "report")
	if before, _ := run.Scene(11); before.Arrows != nil {
		t.Errorf("before the raise, the arrows are %v, want none", before.Arrows)
	}
	drawing, _ := run.Scene(12)
	from := drawing.Node("d2").Place("Block BCSIDs").Items[1]
	to := drawing.Node("d3").Place("Container BCSID").Items[0]
	if want := []scene.Arrow{{From: from.ID, To: to.ID, Fails: true}}; from.ID == "" || !slices.Equal(drawing.Arrows, want) {
		t.Errorf("the arrows are %v, want %v", drawing.Arrows, want)
	}
}

// A lost call is an arrow of its own step. It is no message, since programs read those.
func TestSceneDrawsLostCall(t *testing.T) {
	run := replay(t, "b")
	for step, want := range map[int][]scene.Arrow{
		2:  nil,
		3:  {{From: "d2", To: "d1", Text: "call lost", Lost: true}},
		4:  nil,
		12: {{From: "d3", To: "d1", Text: "call lost", Lost: true}},
	} {
		if drawing, _ := run.Scene(step); !slices.Equal(drawing.Arrows, want) {
			t.Errorf("step %d has the arrows %v, want %v", step, drawing.Arrows, want)
		}
	}
	if messages := run.MessageEvents(3); len(messages) > 0 {
		t.Errorf("the lost call has the messages %v, want none", messages)
	}
}

// TestSceneTellsDoneFromNotStarted takes the two orders of the walkthrough, which end with the same values.
func TestSceneTellsDoneFromNotStarted(t *testing.T) {
	const d2Repairs = "st2-1-3.f2-1.fr2-1-0.rp2-1-1.wt2.f2-3.rp2-3-0"
	setup, _, _ := hdds16810.Scenario().Preset("closed")
	for events, want := range map[string]string{d2Repairs: "not started", "st3-1-2.fr3-1-i.f3-2." + d2Repairs: "done"} {
		schedule, _ := setup.Scenario().Schedule(events)
		drawing, _ := engine.Replay(setup.Machine(), schedule).Scene(len(schedule))
		d3 := drawing.Node("d3")
		if got := slices.Concat(d3.Place("Peers to ask").Items, d3.Place("Reconciling with").Items); len(got) != 1 || got[0].Text != want {
			t.Errorf("after %s d3 shows %+v, want %q", events, got, want)
		}
	}
}

func TestSceneSaysWhatThePatchAchieves(t *testing.T) {
	run := replay(t, "patched")
	drawing, _ := run.Scene(run.Len())
	if want := "d2 and d3 lack chunk 2, and their container BCSIDs do not claim it."; drawing.Outlook != want {
		t.Errorf("the outlook is %q, want %q", drawing.Outlook, want)
	}
	d2 := drawing.Node("d2").Place("Container BCSID").Hint
	d3 := drawing.Node("d3").Place("Container BCSID").Hint
	if strings.Contains(d2, "capped") || d3 != "capped by d2" {
		t.Errorf("the BCSID hints are %q on d2 and %q on d3, want no cap on d2 and \"capped by d2\" on d3", d2, d3)
	}
	asked, _ := run.Scene(9)
	if got := asked.Node("d3").Place("Reconciling with").Items[0].Text; got != "d2 · BCSID 0" {
		t.Errorf("d3 reconciles with %q, want d2 and the BCSID that it has sent", got)
	}
}

func TestReplicaDifference(t *testing.T) {
	for _, c := range []struct {
		run  engine.Trace
		want string
	}{
		{replay(t, "patched"), "chunk 2 is corrupt on d1 and missing on d2"},
		{replay(t, "limit"), "d1 has container BCSID 4, and d2 has 2"},
		{replay(t, "limit-adopt"), ""},
	} {
		if got := c.run.ReplicaDifference(c.run.Len()); got != c.want {
			t.Errorf("the replicas differ in %q, want %q", got, c.want)
		}
	}
}

// TestFailingCloseIsMarked checks that the mark is on the close of the incomplete replica, while that
// of the complete one is still on its way.
func TestFailingCloseIsMarked(t *testing.T) {
	s := hdds16810.Scenario()
	task, _ := s.Challenge("lesson")
	events, _ := s.Schedule(task.Start + "." + task.Solution)
	drawing, _ := engine.Replay(task.Setup.Machine(), events).Scene(len(events))
	if item := drawing.Node("scm").Place("Force close").Items[0]; item.Text != "d3 closed" || item.Flag != scene.Harm {
		t.Errorf("SCM shows %+v, want \"d3 closed\" with the flag Harm", item)
	}
}

// all is the whole environment.
const all = "commands=2 failures=2 scm=on spare=on damage=on scanner=on "

// The preset "converges" has a container in which a BCSID means something else than in the ticket's.
func TestOtherContainerIsIntroduced(t *testing.T) {
	for _, test := range []struct {
		preset string
		step   int
		want   bool
	}{
		{preset: "converges", step: 0, want: true},
		{preset: "converges", step: 1, want: false},
		{preset: "patched", step: 0, want: false},
	} {
		setup, events, _ := hdds16810.Scenario().Preset(test.preset)
		drawing, _ := engine.Replay(setup.Machine(), events).Scene(test.step)
		if got := strings.Contains(drawing.Outlook, "another container"); got != test.want {
			t.Errorf("%s at step %d says %q; names another container: %v, want %v", test.preset, test.step, drawing.Outlook, got, test.want)
		}
	}
}
