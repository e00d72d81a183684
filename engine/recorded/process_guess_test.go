package recorded_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/engine/teach/notes"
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
		revision                   int
	}{
		{
			name:     "numbered records with logs",
			input:    "misread/numbered-brokers.out",
			nodes:    "1(broker) 2(broker) 3(broker) shared(leader)",
			offers:   "no processes: if 1, 2, 3 are only data",
			revision: 7,
		},
		{
			name:     "keys that never act",
			input:    "misread/keys-as-processes.out",
			nodes:    "s1(role applied) s2(role applied) shared(answer)",
			offers:   "the keys of answer: x, y",
			revision: 7,
		},
		{
			name:     "the fields of two records",
			input:    "misread/fields-as-processes.out",
			nodes:    "a(busy stored) b(busy stored) shared(lastRead lastWrite)",
			revision: 7,
			offers:   "the keys of lastWrite: epoch, offset; the keys of lastRead: epoch, offset",
		},
		{
			name: "the same without any process",
			input: tlcTrace(
				": a = [epoch |-> 1, mark |-> 0]; b = [epoch |-> 1, mark |-> 0]",
				"Next: a = [epoch |-> 2, mark |-> 0]",
			),
			nodes:    "shared(a b)",
			offers:   "the keys of a: epoch, mark; the keys of b: epoch, mark",
			revision: 7,
		},
		{
			name: "clients that act",
			input: tlcTrace(
				servers+clients,
				"Ask(c): role = (s1 :> 1 @@ s2 :> 0)",
				"Reply(s1, c): role = (s1 :> 2 @@ s2 :> 0)",
			),
			nodes: "s1(role term) s2(role term) c(client) d(client)",
		},
		{
			name:  "a function on strings whose keys are arguments",
			input: tlcTrace(": n = [alice |-> 0, bob |-> 0]", `Pay("bob"): n = [alice |-> 0, bob |-> 1]`),
			nodes: "alice(n) bob(n)",
		},
		{
			name: "two functions on strings, and no arguments",
			input: tlcTrace(
				": m = [alice |-> 0, bob |-> 0]; n = [alice |-> 0, bob |-> 0]",
				"Next: m = [alice |-> 1, bob |-> 0]",
			),
			nodes:  "alice(m n) bob(m n)",
			offers: "no processes: if alice, bob are only data",
		},
		{
			name:  "a growing queue of records",
			input: tlcTrace(": q = <<"+entry+", "+entry+">>", "Next: q = <<[op |-> 1, acks |-> <<1>>], "+entry+", "+entry+">>"),
			nodes: "shared(q)",
		},
		{
			name:     "functions on strings beside one map",
			input:    "misread/primary-backup.out",
			revision: 8,
			nodes:    "primary(up log) backup(up log) shared(acked)",
			offers:   "no processes: if primary, backup are only data; the keys of acked: k1, k2",
		},
		{
			name:     "clients that are only answered",
			input:    "misread/named-clients.out",
			revision: 8,
			nodes:    "s1(role applied) s2(role applied) alice(cache) bob(cache)",
			offers:   "the keys of role: s1, s2",
		},
		{
			name:     "the segments of one log",
			input:    "misread/log-segments.out",
			revision: 8,
			nodes:    "shared(next segments)",
			offers:   "the keys of segments: 1, 2",
		},
		{
			name:   "fields with unusual names",
			input:  "misread/unusual-fields.out",
			nodes:  "segment(saved sent) byte(saved sent)",
			offers: "no processes: if segment, byte are only data",
		},
		{
			name:     "a node that joins",
			input:    "misread/joining-node.out",
			revision: 8,
			nodes:    "om1(role log) om2(role log) om3(role log)",
			offers:   "no processes: if om1, om2, om3 are only data",
		},
		{
			name:     "a node that leaves",
			input:    tlcTrace(servers+"n = 0", "Remove(s2): role = (s1 :> 0); term = (s1 :> 0)"),
			revision: 8,
			nodes:    "s1(role term) s2(role term) shared(n)",
			offers:   "no processes: if s1, s2 are only data",
		},
		{
			name: "a store that fills",
			input: tlcTrace(
				": data = <<>>; age = <<>>",
				"Put(x): data = (x :> 1); age = (x :> 0)",
				"Put(y): data = (x :> 1 @@ y :> 1); age = (x :> 1 @@ y :> 0)",
			),
			nodes:  "shared(age data)",
			offers: "the keys of data: x, y",
		},
		{
			name: "a store that grows",
			input: tlcTrace(
				": data = (k1 :> 0 @@ k2 :> 0); age = (k1 :> 0 @@ k2 :> 0)",
				"Put(k3): data = (k1 :> 0 @@ k2 :> 0 @@ k3 :> 0); age = (k1 :> 0 @@ k2 :> 0 @@ k3 :> 0)",
			),
			nodes: "shared(age data)",
		},
	} {
		s := openInput(t, c.input)
		if got := outline(sceneAt(t, replayed(s), 1)); got != c.nodes {
			t.Errorf("%s: the nodes are %s, want %s", c.name, got, c.nodes)
		}
		if got := offeredProcesses(s); got != c.offers {
			t.Errorf("%s: the page offers %q, want %q", c.name, got, c.offers)
		}
		if s.Revision != c.revision && max(s.Revision, c.revision) >= 7 {
			t.Errorf("%s has revision %d, want %d (revisions below 7 count as equal)", c.name, s.Revision, c.revision)
		}
	}
}

func TestServerTakesTheReadOfAKey(t *testing.T) {
	got := recorded.Actor(replayed(opened(t, "misread/keys-as-processes.out")), 3)
	if want := "s2"; got != want {
		t.Errorf("Read(s2, x) is a step of %q, want %q", got, want)
	}
}

func TestNotesOnTheEarlierGuessKeepTheirPlaces(t *testing.T) {
	for _, c := range []struct{ input, node, variable, want string }{
		{input: "misread/keys-as-processes.out", node: "x", variable: "answer", want: "shared"},
		{input: "misread/fields-as-processes.out", node: "epoch", variable: "lastRead", want: "shared"},
		{input: "misread/numbered-brokers.out", node: "shared", variable: "broker", want: "1 2 3"},
		{input: "misread/primary-backup.out", node: "k1", variable: "acked", want: "shared"},
		{input: "misread/primary-backup.out", node: "shared", variable: "log", want: "primary backup"},
		{input: "misread/log-segments.out", node: "2", variable: "segments", want: "shared"},
		{input: "misread/joining-node.out", node: "shared", variable: "role", want: "om1 om2 om3"},
	} {
		note := notes.Note{Places: []notes.Place{{Node: c.node, Title: c.variable}}}
		places := note.PlacesIn(sceneAt(t, replayed(opened(t, c.input)), 1))
		if got := repeat(len(places), " ", func(i int) string { return places[i].Node }); got != c.want {
			t.Errorf("%s/%s leads to %q, want %q", c.node, c.variable, got, c.want)
		}
	}
}

func TestReaderChoosesAnyKeys(t *testing.T) {
	const wrapped = `{"vars":["sys"],"states":[{"sys":{"nodes":{"#map":[["a",0],["b",0]]},"disks":{"#map":[["c",0],["d",0]]}}}]}` + "\n"
	for _, c := range []struct{ name, input, choice, nodes string }{
		{name: "a node that joins", input: "misread/joining-node.out", choice: "by2-log", nodes: "om1(role log) om2(role log) om3(role log)"},
		{name: "none, although one joins", input: "misread/joining-node.out", choice: "none", nodes: "shared(log role)"},
		{name: "an empty cluster", input: tlcTrace(": up = <<>>", "Next: up = (a :> 1 @@ b :> 1)"), choice: "by1-up", nodes: "a(up) b(up)"},
		{name: "numbered nodes", input: tlcTrace(": up = <<1>>", "Next: up = <<1, 0>>"), choice: "by1-up", nodes: "1(up) 2(up)"},
		{name: "a field of a wrapper", input: wrapped, choice: "by3-sysdisks", nodes: "c(sys.disks) d(sys.disks) shared(sys.nodes)"},
	} {
		s := openInput(t, c.input)
		setup, err := s.Setup("lanes=" + c.choice)
		if err != nil {
			t.Errorf("%s: choosing lanes=%s failed: %v", c.name, c.choice, err)
			continue
		}
		if got := outline(sceneAt(t, engine.Replay(setup.Machine(), s.Run), len(s.Run))); got != c.nodes {
			t.Errorf("%s: the nodes are %s, want %s", c.name, got, c.nodes)
		}
	}
}

func TestCellsOfEarlierGuessesKeepTheirKeys(t *testing.T) {
	for input, keys := range map[string]string{
		"primary-backup.out":     "primary/up shared/acked shared/up k1/acked",
		"named-clients.out":      "alice/cache shared/cache",
		"log-segments.out":       "shared/segments 2/segments",
		"joining-node.out":       "om3/role shared/role",
		"state-of-constants.tla": "a/choice shared/choice",
		"keys-as-processes.out":  "shared/answer x/answer",
	} {
		view := replayed(opened(t, "misread/"+input)).View(1)
		for key := range strings.FieldsSeq(keys) {
			if _, ok := view.Cell(key); !ok {
				t.Errorf("%s has no cell %s", input, key)
			}
		}
	}
}

func TestGuessSaysWhichProcessesItAdds(t *testing.T) {
	for input, want := range map[string]string{
		"misread/named-clients.out":     "the keys of role, and also alice, bob",
		"misread/keys-as-processes.out": "the keys of role",
		"misread/joining-node.out":      "the keys of role",
	} {
		if got := openInput(t, input).Settings[0].Choices[0].Note; got != want {
			t.Errorf("%s: the guess is described as %q, want %q", input, got, want)
		}
	}
}
