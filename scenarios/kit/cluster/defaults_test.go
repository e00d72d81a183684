package cluster_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

// The model of these tests has as few words as possible.
type (
	bareKind  int8
	bareEntry struct{ epoch, key int8 }
	bareLog   = cluster.List[bareEntry, [2]bareEntry]
	bareNote  struct {
		kind   bareKind
		log    bareLog
		isLast bool
	}
	bareNode struct {
		log  bareLog
		last bareEntry
	}
	bareSpec = cluster.Spec[bareNode, bareNote, bool]
	bareTurn = cluster.Turn[bareNode, bareNote, bool]
)

func (bareKind) String() string { return "sync" }

func bare(change func(*bareSpec)) engine.Scenario {
	spec := bareSpec{
		Nodes: kit.Replicas("n", 2),
		Steps: []cluster.Step[bareNode, bareNote, bool]{{Name: "catch-up", Key: "c", WithPeer: true, Do: func(t bareTurn) {
			t.Me.last = bareEntry{3, 4}
			t.Me.log.Add(t.Me.last)
			t.Send(t.Arg, bareNote{kind: 0, log: t.Me.log, isLast: false})
			t.Say("appends")
		}}},
		Receive: func(bareTurn, int8, bareNote) {},
		Show: func(t bareTurn, c *cluster.Card) {
			c.Slots("log", "Log", t.Me.log, scene.Disk)
			c.Value("last", "Last", t.Me.last)
		},
		Outside: []cluster.Outside[bareNode, bareNote, bool]{
			{Key: "client", Show: func(*cluster.State[bareNode, bareNote, bool], *cluster.Card) {}},
		},
	}
	change(&spec)
	return engine.Scenario{ID: "bare", Issue: "bare", Title: "Bare", Draft: true, Build: spec.Compile}
}

func replayBare(t *testing.T, change func(*bareSpec), events string) engine.Trace {
	t.Helper()
	s, err := bare(change).Ready()
	if err != nil {
		t.Fatal(err)
	}
	schedule, _ := s.Schedule(events)
	return engine.Replay(s.Default().Machine(), schedule)
}

func TestDerivedWords(t *testing.T) {
	run := replayBare(t, func(*bareSpec) {}, "c1-2.d2-1")
	drawing, _ := run.Scene(1)
	n1 := drawing.Nodes[1]
	inbox := drawing.Nodes[2].Places[2].Items[0]
	cell := func(key string) string {
		c, _ := run.View(1).Cell(key)
		return c.DisplayText()
	}
	next, _ := run.Next(0)
	const raw = "{0 {[{3 4} {0 0}] 1} false}"
	for _, c := range []struct{ got, want string }{
		{run.Words(1).Sentence, "n1: catch up n2, and appends"},
		{next[1].Event.Label, "n2: catch up n1"},
		{run.Words(2).Sentence, "n2 receives “sync” from n1"},
		{run.MessageEvents(1)[0].Label, "sync"},
		{n1.Places[0].Items[0].Text, "epoch 3, key 4"},
		{n1.Places[1].Items[0].Text, "epoch 3, key 4"},
		{inbox.Sub, "log [{epoch 3, key 4}], isLast no"},
		// Links hash the values of cells, so these stay raw.
		{cell("n1/log/0"), "{3 4}"},
		{cell("n1/last"), "{3 4}"},
		{cell("n2/inbox"), "n1: " + raw},
	} {
		if c.got != c.want {
			t.Errorf("got %q, want %q", c.got, c.want)
		}
	}
}

func TestStepWordsItsButton(t *testing.T) {
	for _, says := range []func(bareTurn) string{nil, func(bareTurn) string { return "catches up" }} {
		run := replayBare(t, func(s *bareSpec) {
			s.Steps[0].Brief = "send to {1}"
			s.Steps[0].Says = says
		}, "c2-1")
		if got := []string{run.Words(1).Brief, run.Event(1).Brief}; !slices.Equal(got, []string{"send to n1", "send to n1"}) {
			t.Errorf("the button says %q, want \"send to n1\" twice", got)
		}
	}
}

func TestComponentsComeFromTheCluster(t *testing.T) {
	for want, declared := range map[string][]engine.Component{
		"[{n1 n1} {n2 n2} {client client}]": nil,
		"[{n1 first}]":                      {{Key: "n1", Title: "first"}},
	} {
		s := bare(func(*bareSpec) {})
		s.Components = declared
		if got := fmt.Sprint(kit.Ready(s).Components); got != want {
			t.Errorf("the components are %s, want %s", got, want)
		}
	}
}

func TestMistakesNameTheirStep(t *testing.T) {
	for want, change := range map[string]func(*bareSpec){
		`catch-up has {2} in "to {2}"`: func(s *bareSpec) { s.Steps[0].Label = "to {2}" },
		`catch-up has {x} in "to {x}"`: func(s *bareSpec) { s.Steps[0].Brief = "to {x}" },
		"catch-up:n1:n2 and copy:n1:n2": func(s *bareSpec) {
			s.Steps = append(s.Steps, s.Steps[0])
			s.Steps[1].Name = "copy"
		},
	} {
		if _, err := bare(change).Ready(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the error is %v, want %s", err, want)
		}
	}
}

func TestOversights(t *testing.T) {
	inWindow := func(*cluster.State[bareNode, bareNote, bool], int8) bool { return true }
	for want, change := range map[string]func(*bareSpec){
		"": func(s *bareSpec) {
			s.Timeline.Names = map[string]string{"receive": "Receives"}
			s.Timeline.Values = []engine.MainValue{{Key: "log/0"}}
			s.Timeline.Window = "always"
			s.Timeline.InWindow = inWindow
			s.Timeline.Nodes = s.Nodes
		},
		`action "caught-up"`: func(s *bareSpec) { s.Timeline.Names = map[string]string{"caught-up": "Catches up"} },
		`cell "log"`:         func(s *bareSpec) { s.Timeline.Values = []engine.MainValue{{Key: "log"}} },
		"choose one": func(s *bareSpec) {
			s.Timeline.Values = []engine.MainValue{{Key: "log/0", Converges: true}, {Key: "log/0", Converges: true}}
		},
		"InWindow and Nodes": func(s *bareSpec) {
			s.Timeline.Window = "always"
			s.Timeline.InWindow = inWindow
		},
	} {
		s := kit.Ready(bare(change))
		if got := s.Oversights(); s.Mistakes != nil || len(got) != min(len(want), 1) || !strings.Contains(strings.Join(got, ""), want) {
			t.Errorf("the oversights are %q, want one with %q: %v", got, want, s.Mistakes)
		}
	}
	for name, want := range map[string]int{"fixed": 1, "patched": 0} {
		s := bare(func(*bareSpec) {})
		s.Switches = kit.Versions(kit.Replicas("n", 2), engine.Option{Key: "old"}, engine.Option{Key: "new"})
		s.Setups = []engine.NamedSetup{{Name: name, Set: "n*=new"}}
		if got := kit.Ready(s).Oversights(); len(got) != want {
			t.Errorf("with the setup %s, the oversights are %q, want %d of them", name, got, want)
		}
	}
}
