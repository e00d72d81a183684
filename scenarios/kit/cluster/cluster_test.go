package cluster_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/engine/explore"
	"interleave/engine/scene"
	"interleave/engine/story"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

// In the model of these tests, n1 sends 1, 2 and 3 at the start. n2 notes what it gets.
type (
	listener struct {
		heard    cluster.List[int8, [4]int8]
		restarts int8
	}
	tally     struct{ all cluster.Set[int8, [3]int8] }
	talkSpec  = cluster.Spec[listener, int8, tally]
	talkStep  = cluster.Step[listener, int8, tally]
	talkState = cluster.State[listener, int8, tally]
	talkTurn  = cluster.Turn[listener, int8, tally]
)

var talkers = kit.Replicas("n", 3)

func talk(change func(*talkSpec)) engine.Scenario {
	spec := talkSpec{
		Nodes: talkers, Size: 2, LinkCapacity: 4,
		Init: func(t talkTurn) {
			for n := int8(1); n <= 3 && t.I == 0; n++ {
				t.Send(1, n)
			}
		},
		Receive:  func(t talkTurn, _ int8, n int8) { t.Me.heard.Add(n) },
		Survives: func(l listener) listener { return listener{heard: l.heard} },
		Restart:  func(t talkTurn) { t.Me.restarts++ },
		Rules: []engine.Property[talkState]{engine.Always("first", "1 comes first", func(s *talkState) engine.Reason {
			return kit.Require(s.Node(1).heard.At(0) <= 1, "n2 has missed 1 @ n2/heard/0")
		})},
		Show: func(t talkTurn, c *cluster.Card) {
			c.Slots("heard", "Heard", t.Me.heard, scene.Disk).Mark("count", "count", t.Me.heard.Len())
			c.Value("restarts", "Restarts", t.Me.restarts)
			if t.I == 1 {
				c.Blame("first", "count")
			}
		},
	}
	if change != nil {
		change(&spec)
	}
	return engine.Scenario{
		ID:         "talk",
		Issue:      "talk",
		Title:      "Three messages",
		Area:       "Network",
		Draft:      true,
		Components: kit.ComponentsOf(talkers),
		Build:      spec.Compile,
		Settings:   []engine.Switch{cluster.Crashes(0, 1), cluster.Losses(0, 1, 2), cluster.Duplicates(0, 1), cluster.Reorders(0, 1, 2)},
		Setups:     []engine.NamedSetup{{Name: "all", Set: "crashes=1 losses=1 duplicates=1 reorders=1"}},
	}
}

func talkSetup(t *testing.T, words string, change func(*talkSpec)) engine.Setup {
	t.Helper()
	u, err := kit.Ready(talk(change)).Setup(words)
	if err != nil {
		t.Fatal(err)
	}
	return u
}

func replay(u engine.Setup, codes string) engine.Trace {
	schedule, _ := u.Scenario().Schedule(codes)
	return engine.Replay(u.Machine(), schedule)
}

// heard returns all that n2 can have received once no message is in flight. It asks the guards alone.
func heard(m engine.Machine) string {
	ends := map[string]bool{}
	seen := map[engine.State]bool{}
	for queue := []engine.State{m.Start()}; len(queue) > 0; queue = queue[1:] {
		if s := queue[0].(talkState); s.InFlight(0, 1) == 0 {
			ends[strings.ReplaceAll(s.Node(1).heard.String(), ", ", "")] = true
		}
		_, next := engine.Probes(m, queue[0])
		for _, s := range next {
			if !seen[s] {
				queue = append(queue, s)
				seen[s] = true
			}
		}
	}
	return strings.Join(slices.Sorted(maps.Keys(ends)), " ")
}

func TestFaultsWithinBounds(t *testing.T) {
	for _, c := range []struct {
		setup       string
		connections bool
		want        string
	}{
		{"", false, "123"},
		{"losses=1", false, "12 123 13 23"},
		{"losses=2", false, "1 12 123 13 2 23 3"},
		{"duplicates=1", false, "1123 1223 123 1233"},
		{"reorders=1", false, "123 132 213 312"},
		{"reorders=2", false, "123 132 213 231 312 321"},
		{"crashes=1", false, "1 12 123 13 23 3 empty"},
		{"crashes=1", true, "1 12 123 empty"},
	} {
		u := talkSetup(t, c.setup, func(s *talkSpec) { s.Connections = c.connections })
		if got := heard(u.Machine()); got != c.want {
			t.Errorf("%q, connections %v: n2 can hear %s, want %s", c.setup, c.connections, got, c.want)
		}
	}
}

// TestLintAndScenes also compares the filter with the guards, for each fault.
func TestLintAndScenes(t *testing.T) {
	enginetest.Lint(t, kit.Ready(talk(nil)))
	enginetest.Scenes(t, kit.Ready(talk(nil)), nil)
}

func TestOnlyDeclaredFaultsHaveEvents(t *testing.T) {
	s := talk(nil)
	s.Settings = nil
	s.Setups = nil
	for _, e := range kit.Ready(s).Events() {
		if e.Action != "receive" {
			t.Errorf("without settings there is %s", e.Event)
		}
	}
}

func TestCrashKeepsWhatSurvives(t *testing.T) {
	u := talkSetup(t, "crashes=1", func(s *talkSpec) {
		s.Init = func(t talkTurn) {
			t.Me.restarts = 5
			t.Broadcast(7)
		}
	})
	run := replay(u, "d2-1.x2.d2-1.r2.x1")
	s := run.Steps[5].State.(talkState)
	n2 := s.Node(1)
	if got := n2.heard.String(); got != "7" {
		t.Errorf("after its restart n2 has heard %q, want 7", got)
	}
	if n2.restarts != 1 {
		t.Errorf("after its restart n2 counts %d restarts, want 1", n2.restarts)
	}
	if s.IsDown(1) {
		t.Error("after its restart n2 is down, want it running")
	}
	if got := s.InFlight(1, 0); got != 1 {
		t.Errorf("after the restart InFlight(1, 0) = %d, want 1", got)
	}
	refusal := run.Steps[3].Reason
	if want := "it is down"; refusal != want {
		t.Errorf("a node that is down refuses a message with %q, want %q", refusal, want)
	}
	secondCrash := run.Steps[5].Reason
	if want := "this setup allows no more crashes"; secondCrash != want {
		t.Errorf("a second crash is refused with %q, want %q", secondCrash, want)
	}
}

func TestTransitsFollowEachMessage(t *testing.T) {
	u := talkSetup(t, "all", func(s *talkSpec) {
		s.Init = nil
		s.Connections = true
		s.Steps = []talkStep{{
			Name:  "send",
			Key:   "s",
			Label: "{0} sends {1}",
			With:  []engine.Arg{{Name: "4", Short: "4", N: 4}, {Name: "5", Short: "5", N: 5}},
			Do:    func(t talkTurn) { t.Broadcast(t.Arg) },
		}}
	})
	run := replay(u, "s1-4.s1-5.o2-1-2.u2-1.d2-1.l2-1.x2.s1-4")
	var got []string
	for n := 1; n <= run.Len(); n++ {
		for _, transit := range run.Steps[n].Effects.Transits {
			got = append(got, fmt.Sprintf("%d %s %s", n, transit.Text, transit.Phase))
		}
	}
	want := []string{"1 4 sent", "2 5 sent", "4 5 duplicated", "5 5 received", "6 5 lost", "7 4 lost", "8 4 sent", "8 4 lost"}
	if !slices.Equal(got, want) {
		t.Errorf("the transits (step, message, phase) are %q, want %q", got, want)
	}
	sentence := run.Words(2).Sentence
	if want := "n1 sends 5"; sentence != want {
		t.Errorf("step 2 reads %q, want %q", sentence, want)
	}
}

func TestStoryTellsWhenAMessageWasSent(t *testing.T) {
	u := talkSetup(t, "", func(s *talkSpec) {
		s.Init = nil
		s.Steps = []talkStep{{Name: "send", Key: "s", Label: "{0} sends", Do: func(t talkTurn) { t.Broadcast(1) }}}
	})
	story, err := story.Parse("sent", "# A message\n\n> run s1\n\n> run -v d2-1\n\n> run -v at 2\n")
	if err != nil {
		t.Fatal(err)
	}
	scenes, err := u.Scenario().Play(story)
	if err != nil {
		t.Fatal(err)
	}
	if stepped, jumped := scenes[1].Output, scenes[2].Output; stepped != jumped || !strings.Contains(stepped, "sent in step 1") {
		t.Errorf("the step prints\n%s\nand a jump to it\n%s\nwant the same text, with \"sent in step 1\"", stepped, jumped)
	}
}

func TestOneCallMakesCellAndPlace(t *testing.T) {
	run := replay(talkSetup(t, "losses=1", nil), "l2-1.d2-1")
	for key, want := range map[string]string{
		"n2/heard/0": "2",
		"n2/heard/1": "empty",
		"n2/count":   "1",
		"n2/inbox":   "n1: 3",
		"n1/inbox":   "empty",
		"n2/running": "yes",
	} {
		if cell, _ := run.View(2).Cell(key); cell.Value != want {
			t.Errorf("%s is %q, want %q", key, cell.Value, want)
		}
	}
	drawing, _ := run.Scene(2)
	heard := drawing.Node("n2").Place("Heard")
	inbox := drawing.Node("n2").Place("On its way here")
	if got := heard.Items[0].Flag; got != scene.Harm {
		t.Errorf("the first item that n2 has heard has the flag %v, want Harm", got)
	}
	if got := heard.Items[1].Flag; got != scene.NoFlag {
		t.Errorf("the second item that n2 has heard has the flag %v, want NoFlag", got)
	}
	if got := heard.Marks[0].Flag; got != scene.Cause {
		t.Errorf("the mark on what n2 has heard has the flag %v, want Cause", got)
	}
	if len(inbox.Items) != 1 {
		t.Fatalf("n2's inbox has %d items, want 1", len(inbox.Items))
	}
	if got := inbox.Items[0].From; got != "n1" {
		t.Errorf("the message in n2's inbox is from %q, want n1", got)
	}
}

func TestMistakesAreNamed(t *testing.T) {
	receive := func(f func(talkTurn, int8)) func(*talkSpec) {
		return func(s *talkSpec) { s.Receive = func(t talkTurn, _, n int8) { f(t, n) } }
	}
	step := func(step talkStep) func(*talkSpec) { return func(s *talkSpec) { s.Steps = []talkStep{step} } }
	flood := func(t talkTurn) { t.Broadcast(1) }
	for want, change := range map[string]func(*talkSpec){
		"d2-1 after the events d2-1.d2-1: n2.heard is full with 4 of 4 items": receive(func(t talkTurn, n int8) {
			t.Me.heard.Add(n)
			t.Me.heard.Add(n)
		}),
		"Shared.all is full with 3 of 3 items": receive(func(t talkTurn, n int8) {
			t.Shared.all.Add(n)
			t.Shared.all.Add(-n)
		}),
		"a [1]int8 is full": receive(func(talkTurn, int8) {
			var l cluster.List[int8, [1]int8]
			l.Add(1)
			l.Add(2)
		}),
		"n2 sends to node 2: it has links only to the others of 0 to 1": receive(func(t talkTurn, n int8) { t.Send(2, n) }),
		"the link from n1 to n2 is full with 4 of 4 messages":           step(talkStep{Name: "flood", Key: "f", Do: flood}),
		"the link from n1 to n2 is full with 2 of 2 messages":           func(s *talkSpec) { s.LinkCapacity = 0 },
		"has no room, since 16 messages are in flight": func(s *talkSpec) {
			s.Size = 3
			s.LinkCapacity = 16
			s.Steps = []talkStep{{Name: "flood", Key: "f", On: talkers[:1], Do: flood}}
		},
		`the step flood has the key "x"`:                     step(talkStep{Name: "flood", Key: "x", Do: flood}),
		"two actions are called crash":                       step(talkStep{Name: "crash", Key: "c", Do: flood}),
		"the step idle needs an effect":                      step(talkStep{Name: "idle", Key: "i"}),
		"the Spec needs a Survives":                          func(s *talkSpec) { s.Survives = nil },
		"the Spec needs a Receive":                           func(s *talkSpec) { s.Receive = nil },
		"the Spec needs a Show":                              func(s *talkSpec) { s.Show = nil },
		"Spec.Size is 4, but Spec.Nodes has 3":               func(s *talkSpec) { s.Size = 4 },
		`"recieve", and there is none: it is one of receive`: func(s *talkSpec) { s.Functions = map[string]string{"recieve": "onMessage"} },
		`Blame names the cell "a", and n1 shows none: it is one of inbox`: func(s *talkSpec) {
			s.Show = func(_ talkTurn, c *cluster.Card) { c.Blame("first", "a") }
		},
	} {
		f := engine.CatchPanic(func() {
			m := kit.Ready(talk(change)).Default().Machine()
			engine.Replay(m, nil).Scene(0)
			if f := explore.Search(t.Context(), m, explore.Options{}).Panic; f != nil {
				panic(f)
			}
		})
		if f == nil || !strings.Contains(f.Error(), want) {
			t.Errorf("got %v, want %s", f, want)
		}
	}
}

func TestStepWithPeer(t *testing.T) {
	u := talkSetup(t, "", func(s *talkSpec) {
		s.Steps = []talkStep{{Name: "greet", Key: "g", Label: "{0} greets {1}", WithPeer: true, Do: func(t talkTurn) { t.Send(t.Arg, 9) }}}
	})
	var codes []string
	for _, e := range u.Machine().Events() {
		if e.Action == "greet" && e.Absent == "" {
			codes = append(codes, e.Code)
		}
	}
	if want := []string{"g1-2", "g2-1"}; !slices.Equal(codes, want) {
		t.Errorf("two of three nodes have the events %q, want %q", codes, want)
	}
}

func TestMessagesOfInitAreInFlight(t *testing.T) {
	run := replay(talkSetup(t, "", nil), "d2-1")
	if before, after := run.InFlight(0), run.InFlight(1); len(before) != 3 || len(after) != 2 || after[0].Text != "2" {
		t.Errorf("in flight are %v, and then %v; want 3 messages, and then 2 beginning with \"2\"", before, after)
	}
}

func TestOnlyReceiversHaveAnInbox(t *testing.T) {
	drawing, _ := replay(talkSetup(t, "", nil), "d2-1.d2-1.d2-1").Scene(3)
	for node, want := range map[string]bool{"n1": false, "n2": true} {
		if got := drawing.Node(node).Place("On its way here").Title != ""; got != want {
			t.Errorf("%s has an inbox: %v, want %v", node, got, want)
		}
	}
}

func TestSlotsOutsideAreOneValue(t *testing.T) {
	u := talkSetup(t, "", func(s *talkSpec) {
		s.Outside = []cluster.Outside[listener, int8, tally]{{Key: "client", Show: func(s *talkState, c *cluster.Card) {
			c.Slots("heard", "Heard", s.Node(1).heard, scene.Disk).Mark("count", "count", s.Node(1).heard.Len())
		}}}
	})
	drawing, _ := replay(u, "d2-1.d2-1").Scene(2)
	if place := drawing.Node("client").Place("Heard"); place.Shape != scene.Value || place.Items[0].Text != "1, 2; count 2" {
		t.Errorf("the client has %+v, want the value \"1, 2; count 2\"", place)
	}
	enginetest.Scenes(t, u.Scenario(), nil)
}
