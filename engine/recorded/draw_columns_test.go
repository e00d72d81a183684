package recorded_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"interleave/engine"
	"interleave/engine/scene/nested"
)

func lastColumns(t *testing.T, s *engine.Scenario) []nested.AlignedColumn {
	t.Helper()
	return sceneAt(t, replayed(s), len(s.Run)).Aligned
}

// outlineColumns lists columns with their slots and the shorter processes: "log≠ 1= 2≠ 3< [c]".
func outlineColumns(columns []nested.AlignedColumn) string {
	signs := [...]string{nested.Same: "=", nested.Shorter: "<", nested.Differs: "≠", nested.Unaligned: "?"}
	return repeat(len(columns), "; ", func(i int) string {
		c := columns[i]
		text := c.Path + signs[c.Relation]
		for _, slot := range c.Slots {
			if c.IsSequence {
				text += " " + slot.Name + signs[slot.Relation]
			}
		}
		if c.Shorter != nil {
			text += fmt.Sprint(" ", c.Shorter)
		}
		return text
	})
}

// logsOf returns a trace in which a has one value of log, and b takes several.
func logsOf(a string, b ...string) string {
	var states []string
	for _, state := range b {
		own, others, _ := strings.Cut(state, ";")
		states = append(states, strings.TrimSuffix("Go(b): log = (a :> "+a+" @@ b :> "+own+");"+others, ";"))
	}
	return tlcTrace(states...)
}

func TestRowsMarkTheEntryThatDiffers(t *testing.T) {
	columns := lastColumns(t, opened(t, "rows/logs.out", "rows/Ledger.tla"))
	got := outlineColumns(columns)
	if want := "log≠ 1= 2= 3= 4= 5= 6≠ [c]; sealed≠"; got != want {
		t.Fatalf("got %q, want %q", got, want)
	}
	epoch := nested.AlignedField{Name: "epoch", Text: "2", Differs: true}
	key := nested.AlignedField{Name: "key", Text: "kiwi", Differs: true}
	want := nested.AlignedValue{
		Summary: []nested.AlignedField{epoch, key},
		Fields:  []nested.AlignedField{epoch, {Name: "kind", Text: "PutKey"}, key},
	}
	if got := columns[0].Rows["b"][5]; !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestRowsClaimLittle(t *testing.T) {
	snapshot := func(n int) string { return fmt.Sprintf("; snapshot = (a :> 0 @@ b :> %d)", n) }
	many := func(log string) string {
		return "Go(p1): log = (" + repeat(13, " @@ ", func(i int) string { return fmt.Sprint("p", i, " :> ", log) }) + ")"
	}
	for _, c := range []struct{ name, input, want string }{
		{name: "a prefix", input: logsOf("<<7, 8>>", "<<>>", "<<7>>"), want: "log< 1= 2< [b]"},
		{name: "another order of fields", input: "misread/field-order.out", want: "log= 1="},
		{name: "compacted", input: "rows/compacted.out", want: "log? 1? 2? 3?"},
		{name: "a sliding window", input: logsOf("<<7, 8, 9>>", "<<>>", "<<7, 8, 9>>", "<<8, 9, 5>>"), want: "log? 1? 2? 3?"},
		{name: "emptied by a snapshot", input: logsOf("<<7>>", "<<7>>"+snapshot(0), "<<>>"+snapshot(1), "<<8>>"), want: "log? 1?"},
		{name: "emptied, and continued", input: logsOf("<<7, 8>>", "<<7>>", "<<>>", "<<8>>"), want: "log? 1? 2?"},
		{name: "truncated, and overwritten", input: logsOf("<<7, 8>>", "<<7>>", "<<>>", "<<9>>"), want: "log≠ 1≠ 2<"},
		{name: "a missed entry", input: logsOf("<<7, 8>>", "<<>>", "<<8>>"), want: "log≠ 1≠ 2<"},
		{name: "compacted with its positions", input: logsOf("<<7, 8>>", "<<7, 8>>", "(2 :> 8)"), want: "log≠ 1< 2="},
		{
			name: "slots in a record",
			input: logsOf(
				"[n |-> 2, at |-> (0 :> x @@ 1 :> y)]",
				"[n |-> 0, at |-> (0 :> Nil @@ 1 :> Nil)]",
				"[n |-> 1, at |-> (0 :> x @@ 1 :> Nil)]",
			),
			want: "log.at< 0= 1< [b]",
		},
		{name: "slots from 0", input: "rows/slots.out", want: "slotEpoch≠ 0= 1= 2≠ 3=; slotType= 0= 1= 2= 3="},
		{
			name:  "tuples in slots from 0",
			input: logsOf("(0 :> <<1, x>> @@ 1 :> <<1, y>>)", "(0 :> <<1, x>> @@ 1 :> <<0, x>>)", "(0 :> <<1, x>> @@ 1 :> <<2, z>>)"),
			want:  "log≠ 0= 1≠",
		},
		{
			name: "a slot for each process from 0",
			input: tlcTrace(
				": seen = (0 :> (0 :> 0 @@ 1 :> 0) @@ 1 :> (0 :> 0 @@ 1 :> 0)); n = (0 :> 0 @@ 1 :> 0)",
				"Go(1): seen = (0 :> (0 :> 0 @@ 1 :> 0) @@ 1 :> (0 :> 0 @@ 1 :> 1))",
			),
			want: "",
		},
		{name: "a tuple", input: logsOf("<<1, 0>>", "<<1, 0>>", "<<1, 1>>"), want: ""},
		{name: "a table with one key", input: logsOf("<<[n |-> 0]>>", "<<[n |-> 0]>>", "<<[n |-> 1]>>"), want: ""},
		{name: "no processes", input: tlcTrace(": log = <<>>", "Go: log = <<1>>"), want: ""},
		{name: "too many processes", input: tlcTrace(many("<<>>"), many("<<1>>")), want: ""},
		{name: "too long", input: logsOf("<<"+strings.Repeat("7, ", 5000)+"7>>", "<<>>", "<<7>>"), want: ""},
	} {
		if got := outlineColumns(lastColumns(t, openInput(t, c.input))); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
	got := outlineColumns(sceneAt(t, replayed(opened(t, "rows/compacted.out")), 0).Aligned)
	if want := "log= 1= 2= 3="; got != want {
		t.Errorf("before the compaction, the columns are %q, want %q", got, want)
	}
}

func TestRestOfARecordIsNotNamedLikeTheWhole(t *testing.T) {
	columns := lastColumns(t, opened(t, "rows/record.out", "rows/Shelf.tla"))
	got := outlineColumns(columns)
	if want := "log.entries≠ 1= 2≠; rest of log="; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestEntryShowsItsRareFields(t *testing.T) {
	const log = "<<[v |-> [conf |-> 1, old |-> {}]], [v |-> [conf |-> 2, old |-> {}, leave |-> TRUE]], [v |-> [put |-> 0]]>>"
	got := lastColumns(t, openText(t, logsOf(log, "<<>>", log)))[0].Rows["a"][1].Summary
	if want := []nested.AlignedField{{Name: "conf", Text: "2"}, {Name: "leave", Text: "TRUE"}}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestRowsOfAStateGraph(t *testing.T) {
	got := outlineColumns(lastColumns(t, opened(t, "commit-shipped.out", "commit-shipped.dot", "Commit.tla")))
	if want := "state≠"; got != want {
		t.Errorf("the columns are %q, want %q", got, want)
	}
}

// TestFirstDifferenceIsNeverHidden uses entries that are hard to tell apart in a few letters.
func TestFirstDifferenceIsNeverHidden(t *testing.T) {
	long := strings.Repeat("x", 60)
	entries := []string{
		`1`,
		`"1"`,
		`"` + long + `p"`,
		`"` + long + `q"`,
		`"` + long + `q` + long + `"`,
		`{"` + long + `", p}`,
		`{"` + long + `", q}`,
		`[p |-> 0]`,
		`[p |-> [q |-> 0]]`,
	}
	for n := range 16 {
		entries = append(entries, fmt.Sprintf("[p |-> %d, q |-> %d, r |-> %d, s |-> %d]", n&1, n&2, n&4, n&8))
	}
	rapid.Check(t, func(r *rapid.T) {
		some := rapid.SliceOfN(rapid.SampledFrom(entries), 0, 40)
		common := some.Draw(r, "common")
		pair := rapid.SliceOfNDistinct(rapid.SampledFrom(entries), 2, 2, rapid.ID).Draw(r, "pair")
		logs := map[string][]string{
			"a": slices.Concat(common, pair[:1], some.Draw(r, "a")),
			"b": slices.Concat(common, pair[1:], some.Draw(r, "b")),
		}
		text := func(node string) string { return "<<" + strings.Join(logs[node], ", ") + ">>" }
		columns := lastColumns(t, openText(t, logsOf(text("a"), "<<>>", text("b"))))
		if len(columns) != 1 {
			r.Fatalf("the columns are %q, want one column", outlineColumns(columns))
		}
		c := columns[0]
		first := c.Slots[slices.IndexFunc(c.Slots, func(s nested.AlignedSlot) bool { return s.Relation != nested.Same })]
		if first != (nested.AlignedSlot{Name: fmt.Sprint(len(common) + 1), Relation: nested.Differs, Essential: true}) {
			r.Fatalf("the columns are %q, want an essential first difference at entry %d", outlineColumns(columns), len(common)+1)
		}
		meanings := map[string]string{}
		for node, log := range logs {
			for at, entry := range log {
				i := slices.IndexFunc(c.Slots, func(s nested.AlignedSlot) bool { return s.Name == fmt.Sprint(at+1) })
				if i < 0 {
					continue
				}
				fields := c.Rows[node][i].Summary
				summary := repeat(len(fields), " ", func(f int) string { return fields[f].Name + " " + fields[f].Text })
				if other, ok := meanings[summary]; ok && other != entry {
					r.Fatalf("the summary %q stands for %s and %s, want different summaries", summary, entry, other)
				}
				meanings[summary] = entry
			}
		}
	})
}

// Each process of a PlusCal algorithm has its own calls, so their stacks are not expected to agree.
func TestCallStackIsNoReplicatedLog(t *testing.T) {
	const frames = `(a :> <<[pc |-> "Flush", %[1]s |-> "reserve"]>> @@ b :> <<[pc |-> "Scan", %[1]s |-> "reserve"]>>)`
	for field, wantsRows := range map[string]bool{"procedure": false, "owner": true} {
		trace := "State 1: <Initial predicate>\n/\\ pc = (a :> \"Begin\" @@ b :> \"Begin\")\n/\\ stack = (a :> <<>> @@ b :> <<>>)\n\n" +
			"State 2: <Begin(a) line 6, col 1 to line 6, col 40 of module Slots>\n/\\ pc = (a :> \"Wait\" @@ b :> \"Wait\")\n" +
			"/\\ stack = " + fmt.Sprintf(frames, field) + "\n"
		columns := lastColumns(t, openInput(t, trace))
		if got := len(columns) > 0; got != wantsRows {
			t.Errorf("a stack whose entries have pc and %s gets the rows %q, want rows: %t", field, outlineColumns(columns), wantsRows)
		}
	}
}
