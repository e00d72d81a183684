package recorded_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/notes"
	"interleave/engine/recorded"
)

// offeredProcesses returns the titles of the other choices of processes that a page offers in sight.
func offeredProcesses(s *engine.Scenario) string {
	var titles []string
	for _, choice := range s.Settings[0].Choices[1:] {
		if choice.Note != "" {
			titles = append(titles, choice.Title+": "+choice.Note)
		}
	}
	return strings.Join(titles, "; ")
}

func TestGuessOfProcesses(t *testing.T) {
	const (
		servers = ": role = (s1 :> 0 @@ s2 :> 0); term = (s1 :> 0 @@ s2 :> 0); "
		clients = "client = (c :> [asked |-> 0, got |-> 0] @@ d :> [asked |-> 0, got |-> 0])"
		entry   = "[op |-> 1, acks |-> <<>>]"
	)
	for _, c := range []struct {
		name, input, nodes, offers string
		isReadAnew                 bool
	}{
		{
			name: "numbered records with logs", input: "misread/numbered-brokers.out",
			nodes: "1(broker) 2(broker) 3(broker) shared(leader)", isReadAnew: true,
		},
		{
			name: "keys that never act", input: "misread/keys-as-processes.out",
			nodes: "s1(role applied) s2(role applied) shared(answer)", offers: "the keys of answer: x, y", isReadAnew: true,
		},
		{
			name: "the fields of two records", input: "misread/fields-as-processes.out",
			nodes: "a(busy stored) b(busy stored) shared(lastRead lastWrite)", isReadAnew: true,
		},
		{
			name: "the same without any process", input: tlcTrace(": a = [epoch |-> 1, mark |-> 0]; b = [epoch |-> 1, mark |-> 0]", "Next: a = [epoch |-> 2, mark |-> 0]"),
			nodes: "shared(a b)", isReadAnew: true,
		},
		{
			name: "clients that act", input: tlcTrace(servers+clients, "Ask(c): role = (s1 :> 1 @@ s2 :> 0)", "Reply(s1, c): role = (s1 :> 2 @@ s2 :> 0)"),
			nodes: "s1(role term) s2(role term) c(client) d(client)",
		},
		{
			name: "a function on strings whose keys are arguments", input: tlcTrace(": n = [alice |-> 0, bob |-> 0]", `Pay("bob"): n = [alice |-> 0, bob |-> 1]`),
			nodes: "alice(n) bob(n)",
		},
		{
			name: "two functions on strings, and no arguments", input: tlcTrace(": m = [alice |-> 0, bob |-> 0]; n = [alice |-> 0, bob |-> 0]", "Next: m = [alice |-> 1, bob |-> 0]"),
			nodes: "alice(m n) bob(m n)",
		},
		{
			name: "a growing queue of records", input: tlcTrace(": q = <<"+entry+", "+entry+">>", "Next: q = <<[op |-> 1, acks |-> <<1>>], "+entry+", "+entry+">>"),
			nodes: "shared(q)",
		},
	} {
		s := openInput(t, c.input)
		if got := outline(sceneAt(t, replayed(s), 1)); got != c.nodes {
			t.Errorf("%s: the nodes are %s, want %s", c.name, got, c.nodes)
		}
		if got := offeredProcesses(s); got != c.offers {
			t.Errorf("%s: the page offers %q, want %q", c.name, got, c.offers)
		}
		if isReadAnew := s.Revision == 7; isReadAnew != c.isReadAnew {
			t.Errorf("%s has revision %d", c.name, s.Revision)
		}
	}
}

func TestServerTakesTheReadOfAKey(t *testing.T) {
	if got := recorded.Actor(replayed(opened(t, "misread/keys-as-processes.out")), 3); got != "s2" {
		t.Errorf("Read(s2, x) is a step of %q", got)
	}
}

func TestNotesOnTheEarlierGuessKeepTheirPlaces(t *testing.T) {
	for _, c := range []struct{ input, node, variable, want string }{
		{input: "misread/keys-as-processes.out", node: "x", variable: "answer", want: "shared"},
		{input: "misread/fields-as-processes.out", node: "epoch", variable: "lastRead", want: "shared"},
		{input: "misread/numbered-brokers.out", node: "shared", variable: "broker", want: "1 2 3"},
	} {
		note := notes.Note{Places: []notes.Place{{Node: c.node, Title: c.variable}}}
		places := note.PlacesIn(sceneAt(t, replayed(opened(t, c.input)), 1))
		if got := repeat(len(places), " ", func(i int) string { return places[i].Node }); got != c.want {
			t.Errorf("%s/%s leads to %q, want %q", c.node, c.variable, got, c.want)
		}
	}
}
