package recorded_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/engine/scene/nested"
)

func sceneAt(t *testing.T, run engine.Trace, step int) scene.Scene {
	t.Helper()
	s, ok := run.Scene(step)
	if !ok {
		t.Fatal("the file has no scene")
	}
	return s
}

// outline lists the nodes of a scene with their places: "n1(x y) shared(z)".
func outline(s scene.Scene) string {
	return repeat(len(s.Nodes), " ", func(i int) string {
		node := s.Nodes[i]
		return node.Key + "(" + repeat(len(node.Places), " ", func(p int) string { return node.Places[p].Title }) + ")"
	})
}

// openInput opens a file of testdata by its name, or a text of several lines.
func openInput(t *testing.T, input string) *engine.Scenario {
	t.Helper()
	if strings.Contains(input, "\n") {
		return openText(t, input)
	}
	return opened(t, input)
}

func TestProcesses(t *testing.T) {
	const wrapped = `{"vars":["sys"],"states":[
		{"sys":{"nodes":{"#map":[["a",{"n":0}],["b",{"n":0}]]},"round":0}},{"sys":{"nodes":{"#map":[["a",{"n":1}],["b",{"n":0}]]},"round":0}}]}`
	for _, c := range []struct{ name, input, want string }{
		{"variables of some processes", "drawn/shop.out", "b1(pc bag cash) b2(pc bag cash) till(pc)"},
		{"records", "drawn/gates.out", "shared(front back)"},
		{"one map in ITF", "drawn/till-plain.itf.json", "left(desks) right(desks)"},
		{"a sender without variables", "commit-shipped.out", "n1(state inbox) n2(state inbox) coordinator() shared(asked coord)"},
		{"a state graph", "commit-patched.dot", "n1(state inbox) n2(state inbox) coordinator() shared(asked coord)"},
		{"a system in one record", wrapped, "a(sys.nodes) b(sys.nodes) shared(sys.round)"},
		{"clients beside servers, and values that are neither", tlcTrace(
			": term = (s1 :> 0 @@ s2 :> 0); up = (s1 :> 0 @@ s2 :> 0); asks = (c1 :> 0 @@ c2 :> 0); acked = (v1 :> 0 @@ v2 :> 0)",
			"Ask(c1): asks = (c1 :> 1 @@ c2 :> 0)", "Ack(s1,v1): acked = (v1 :> 1 @@ v2 :> 0)",
		), "s1(term up) s2(term up) c1(asks) c2(asks) shared(acked)"},
		{"a tuple beside numbered processes", tlcTrace(
			`: pc = <<"a", "a", "a">>; own = <<0, 0>>; pair = <<0, 0>>`, `a: pc = <<"a", "b", "a">>; own = <<0, 1>>; pair = <<1, 0>>`,
		), "1(pc own) 2(pc own) 3(pc) shared(pair)"},
	} {
		run := replayed(openInput(t, c.input))
		for step := range run.Steps {
			if got := outline(sceneAt(t, run, step)); got != c.want {
				t.Errorf("%s, step %d:\n got %s\nwant %s", c.name, step, got, c.want)
			}
		}
	}
}

// TestBetterCellsKeepCodesAndKeys has files whose cells were not those of their drawing in revision 1.
// The fields of a record were misread as processes. The other keys stay as aliases.
func TestBetterCellsKeepCodesAndKeys(t *testing.T) {
	for name, want := range map[string]string{
		"drawn/shop.out":            "b1/bag b1/cash b1/pc b2/bag b2/cash b2/pc till/pc shared/bag shared/cash s1.s2",
		"drawn/gates.out":           "shared/back shared/front s1.s1",
		"drawn/till-plain.itf.json": "left/desks right/desks shared/desks s1.s1",
		"misread/pairs.out":         "shared/wanted shared/shown s1.s2",
		"misread/nested.itf.json":   "n1/world.nodes n2/world.nodes n3/world.nodes shared/world.tick shared/world s1.s1",
	} {
		s := opened(t, name)
		values := replayed(s).View(0).WithAliases().Values()
		if got := repeat(len(values), " ", func(i int) string { return values[i].Key }) + " " + s.Codes(s.Run); got != want || s.Revision != 3 {
			t.Errorf("%s has %s in revision %d, want %s", name, got, s.Revision, want)
		}
	}
}

func TestReaderChoosesProcesses(t *testing.T) {
	s := opened(t, "drawn/shop.out")
	for words, want := range map[string]string{
		"lanes=none":                 "shared(bag cash pc)",
		"lanes=by2-cash":             "b1(bag cash) b2(bag cash) shared(pc)",
		"hide1-bag=on lanes=by3-pc":  "b1(pc cash) b2(pc cash) till(pc)",
		"hide1-bag=on hide2-cash=on": "b1(pc) b2(pc) till(pc)",
	} {
		setup, err := s.Setup(words)
		if err != nil {
			t.Fatal(err)
		}
		if got := outline(sceneAt(t, engine.Replay(setup.Machine(), s.Run), 1)); got != want {
			t.Errorf("%s: got %s, want %s", words, got, want)
		}
	}
}

func TestActors(t *testing.T) {
	for input, want := range map[string]string{
		"drawn/till-plain.itf.json": "right left",
		"commit-shipped.out":        "n1 n2 shared coordinator shared n1 n2",
		tlcTrace(`: pc = [boss |-> "Fire", w |-> "Work"]; job = [w |-> 1]`, `Fire: job = [w |-> 0]`): "boss",
	} {
		run := replayed(openInput(t, input))
		if got := repeat(run.Len(), " ", func(i int) string { return run.Event(i + 1).Component }); got != want {
			t.Errorf("got %s, want %s, in %s", got, want, input)
		}
	}
}

func TestEdits(t *testing.T) {
	for _, c := range []struct{ before, after, want string }{
		{`(k :> <<[term |-> 1], [term |-> 1]>>)`, `(k :> <<[term |-> 1], [term |-> 2]>>)`, "x[k][2].term: 1 → 2"},
		{`<<a, b, c>>`, `<<b, c>>`, "x[1]: a → "},
		{`<<a, b>>`, `<<a>>`, "x[2]: b → "},
		{`<<0, 1>>`, `<<1, 1>>`, "x[1]: 0 → 1"},
		{`{1, 2}`, `{3, 2}`, "x:  → 3; x: 1 → "},
		{`<<>>`, `(<<a, b>> :> {})`, "x[a, b]:  → {}"},
		{`<<7>>`, `(1 :> 7 @@ 3 :> 8)`, "x[3]:  → 8"},
		{`Nil`, `[ok |-> TRUE]`, "x: Nil → [ok: TRUE]"},
		{`1`, `"1"`, `x: 1 → "1"`},
	} {
		edits := sceneAt(t, replayed(openText(t, tlcTrace(": x = "+c.before, "Step: x = "+c.after))), 1).Edits
		got := repeat(len(edits), "; ", func(i int) string { return edits[i].Path + ": " + edits[i].Before + " → " + edits[i].After })
		if got != c.want {
			t.Errorf("%s to %s: got %q, want %q", c.before, c.after, got, c.want)
		}
	}
}

func TestSlotsFoldAndOpenAtTheChange(t *testing.T) {
	run := replayed(opened(t, "drawn/ledger.out"))
	for step := range run.Steps {
		book := sceneAt(t, run, step).Node("k1").Place("book").Tree
		if book.Layout != nested.Sequence {
			t.Fatalf("step %d has the layout %v, want a sequence", step, book.Layout)
		}
		if len(book.Members) != step {
			t.Fatalf("step %d has %d entries, want %d", step, len(book.Members), step)
		}
		if want := max(0, 4-step); book.Free != want {
			t.Fatalf("step %d has %d free slots, want %d", step, book.Free, want)
		}
		for i, entry := range book.Members {
			if isNew := i == step-1; !entry.Folds || entry.Open != isNew || (entry.Change == nested.Added) != isNew {
				t.Errorf("step %d, entry %d is %+v, want it to fold, and to be open and added only if it is new", step, i+1, entry)
			}
		}
	}
}

func TestChangeInALongSequenceIsShown(t *testing.T) {
	list := func(changed int) string {
		return "Step: x = <<" + repeat(500, ", ", func(i int) string { return fmt.Sprint(i == changed) }) + ">>"
	}
	x := sceneAt(t, replayed(openText(t, tlcTrace(list(-1), list(250)))), 1).Nodes[0].Place("x").Tree
	i := slices.IndexFunc(x.Members, func(m nested.Tree) bool { return m.Change == nested.Replaced })
	if i < 0 {
		t.Fatalf("none of the %d members shown is marked as replaced, want one", len(x.Members))
	}
	if got := x.Members[i].Key; got != "251" {
		t.Errorf("the replaced member has the key %q, want 251", got)
	}
	if skipped := x.Members[0].Skipped; skipped+len(x.Members)+x.More != 500 {
		t.Errorf("%d members are skipped, %d shown and %d follow, want 500 in all", skipped, len(x.Members), x.More)
	}
	if len(x.Members) > 50 {
		t.Errorf("%d members are shown, want at most 50", len(x.Members))
	}
}

func TestLastChange(t *testing.T) {
	trace := opened(t, "commit-shipped.out")
	graph := opened(t, "commit-shipped.out", "commit-shipped.dot")
	late := engine.Replay(trace.Default().Machine(), slices.Concat(trace.Run[6:], trace.Run)) // its first event does not happen
	for name, c := range map[string]struct {
		run   engine.Trace
		delay int
	}{"trace": {replayed(trace), 0}, "graph": {replayed(graph), 0}, "other events": {late, 1}} {
		s := sceneAt(t, c.run, 6+c.delay)
		coord := s.Node("shared").Place("coord").Tree
		got := []int{s.Node("n1").Place("state").Tree.Since, s.Node("n2").Place("state").Tree.Since, coord.Since, coord.Members[0].Since}
		if want := []int{6 + c.delay, 2 + c.delay, 5 + c.delay, 3 + c.delay}; !slices.Equal(got, want) {
			t.Errorf("%s: the last changes are in steps %v, want %v", name, got, want)
		}
		if since := s.Node("shared").Place("asked").Tree.Since; since != 0 {
			t.Errorf("%s: asked last changed in step %d, want 0", name, since)
		}
	}
}

func TestManyProcessesShowTheOneThatActs(t *testing.T) {
	s := sceneAt(t, replayed(openText(t, shapes["processes of a log"](100))), 60)
	if got := s.Node("shared").Role; got != "processes 49 to 72 of 100 are drawn" || s.Node("r59").Place("ts").Tree.Text != "59" {
		t.Errorf("the scene says %q and has %s, want processes 49 to 72 of 100, and ts = 59 at r59", got, outline(s))
	}
}

// anyValue returns values in TLC's notation, made of few names so that they often look like
// processes and messages.
func anyValue(depth int) *rapid.Generator[string] {
	atom := rapid.SampledFrom([]string{"a", "b", "1", "2", `"a"`, "<<>>", "{}"})
	if depth == 0 {
		return atom
	}
	inner := anyValue(depth - 1)
	forms := rapid.SampledFrom([]string{
		"{%s, %s}",
		"<<%s, %s>>",
		"<<%s>>%.0s",
		"(a :> %s @@ b :> %s)",
		"[from |-> %s, to |-> %s]",
		"(%s :> 1 @@ %s :> 0)",
		"[a |-> %s, b |-> %s]",
	})
	return rapid.OneOf(atom, rapid.Custom(func(t *rapid.T) string {
		return fmt.Sprintf(forms.Draw(t, "form"), inner.Draw(t, "first"), inner.Draw(t, "second"))
	}))
}

// TestAnyTraceIsDrawn checks that nodes and places stay in every step, whatever the values are.
func TestAnyTraceIsDrawn(t *testing.T) {
	values := anyValue(3)
	rapid.Check(t, func(r *rapid.T) {
		var states []string
		for range 3 {
			states = append(states, fmt.Sprintf("Recv(a): msgs = %s; pc = (a :> %s @@ b :> 0); inbox = (a :> %s @@ b :> %s)",
				values.Draw(r, "msgs"), values.Draw(r, "pc"), values.Draw(r, "a"), values.Draw(r, "b")))
		}
		run := replayed(openText(t, tlcTrace(states...)))
		first, _ := run.Scene(0)
		for step := 1; step <= run.Len(); step++ {
			now, _ := run.Scene(step)
			if outline(now) != outline(first) {
				r.Fatalf("step %d has the nodes %s, want %s as at the start", step, outline(now), outline(first))
			}
		}
	})
}

func TestTupleKeyStandsApartFromItsValue(t *testing.T) {
	s := openText(t, tlcTrace(": t = (<<1, 2>> :> 7 @@ <<2, 1>> :> 3)", "Double: t = (<<1, 2>> :> 14 @@ <<2, 1>> :> 3)"))
	if want := `<span class="field">1, 2:</span>`; !strings.Contains(exported(t, "html", s), want) {
		t.Errorf("the page lacks %s", want)
	}
}
