package recorded_test

import (
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/recorded"
)

func TestNameAndBoxBeginWithWhatMatters(t *testing.T) {
	for _, c := range []struct {
		name      string
		files     []string
		step      int
		want      string
		wantFirst string // the path of the first line in the box of changes
	}{
		{
			name:      "at the failure, the field that the property reads",
			files:     []string{"misread/kitchen-field.out", "misread/Kitchen.tla"},
			step:      2,
			want:      "k2: k1 and k2 removed from rota.cooking",
			wantFirst: "rota[k2].cooking",
		},
		{
			name:      "several kinds of message",
			files:     []string{"misread/kitchen-mail.out"},
			step:      1,
			want:      "k1 sends Order and Ack",
			wantFirst: "messages",
		},
		{
			name:      "a duplicated message before a record of counters",
			files:     []string{"misread/kitchen-mail.out"},
			step:      2,
			want:      "Ack from k1 to k2 duplicated",
			wantFirst: "messages",
		},
		{
			name:      "a queued message before a record of counters",
			files:     []string{"misread/kitchen-outbox.out"},
			step:      1,
			want:      "Ack from k1 to k2 added to pendingMessages",
			wantFirst: "pendingMessages",
		},
		{
			name:      "a change of role before what the property reads",
			files:     []string{"misread/election.out", "misread/Election.tla"},
			step:      1,
			want:      "s1: state → Leader",
			wantFirst: "state[s1]",
		},
		{
			name:      "but not at the failure",
			files:     []string{"misread/election.out", "misread/Election.tla"},
			step:      2,
			want:      "s2: matchIndex → 3",
			wantFirst: "matchIndex[s2]",
		},
		{
			name:      "the state of a process before its own counter",
			files:     []string{"garden/Garden.out"},
			step:      2,
			want:      "bed1: pumpHealth → repairing",
			wantFirst: "pumpHealth[bed1]",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			run := replayed(opened(t, c.files...))
			if got := run.Words(c.step).Sentence; got != c.want {
				t.Errorf("step %d is called %q, want %q", c.step, got, c.want)
			}
			drawn, _ := run.Scene(c.step)
			if got := drawn.Edits[0].Path; got != c.wantFirst {
				t.Errorf("the changes of step %d begin with %q, want %q", c.step, got, c.wantFirst)
			}
		})
	}
}

// The file's order does not decide between the counter of a process and another value.
func TestOwnCounterYields(t *testing.T) {
	const (
		idle  = `pc = (a :> "on" @@ b :> "on"); `
		zero  = "tries = (a :> 0 @@ b :> 0); "
		one   = "tries = (a :> 1 @@ b :> 0); "
		fine  = `health = (a :> "fine" @@ b :> "fine")`
		leaks = `health = (a :> "leaks" @@ b :> "fine")`
	)
	for _, c := range []struct {
		name          string
		before, after string
		invariant     string
		want          string
	}{
		{
			name:   "to a field of the same record",
			before: `node = (a :> [tries |-> 0, health |-> "fine"] @@ b :> [tries |-> 0, health |-> "fine"])`,
			after:  `node = (a :> [tries |-> 1, health |-> "leaks"] @@ b :> [tries |-> 0, health |-> "fine"])`,
			want:   "a: node.health → leaks",
		},
		{
			name:   "to a number that a collection gains",
			before: zero + "log = (a :> <<>> @@ b :> <<>>)",
			after:  one + "log = (a :> <<7>> @@ b :> <<>>)",
			want:   "a: log[1] → 7",
		},
		{name: "not to a shared value", before: zero + `sky = "clear"`, after: one + `sky = "grey"`, want: "a: tries → 1"},
		{name: "not to a shared counter", before: "clock = 0; " + zero + fine, after: "clock = 1; " + one + fine, want: "a: tries → 1"},
		{name: "if the property reads both", before: zero + fine, after: one + leaks, invariant: "tries /\\ health", want: "a: health → leaks"},
		{
			name:      "to a counter that the property reads",
			before:    zero + "term = (a :> 1 @@ b :> 1)",
			after:     one + "term = (a :> 2 @@ b :> 1)",
			invariant: "term",
			want:      "a: term → 2",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := openStep(t, idle+c.before, idle+c.after, c.invariant)
			if got := replayed(s).Words(1).Sentence; got != c.want {
				t.Errorf("the step is called %q, want %q", got, c.want)
			}
		})
	}
}

func TestShortenedKeysStayApart(t *testing.T) {
	drawn, _ := replayed(opened(t, "misread/kitchen-keys.itf.json")).Scene(2)
	var got []string
	for _, e := range drawn.Edits {
		got = append(got, e.Path)
	}
	want := []string{"stock[…, dish: ⟨rice, beans⟩]", "stock[…, dish: ⟨rice, eggs⟩]", "day"}
	if !slices.Equal(got, want) {
		t.Errorf("the changes have the paths %q, want %q", got, want)
	}
}

func TestWhichNumbersNameAStep(t *testing.T) {
	const (
		idle   = `pc = (a :> "on" @@ b :> "on"); `
		rich   = "balance = (a :> 10 @@ b :> 10)"
		poorer = "balance = (a :> 3 @@ b :> 10)"
	)
	for _, c := range []struct {
		name          string
		before, after string
		invariant     string
		wantFirst     string // the path of the first line in the box of changes
		want          string
	}{
		{
			name:      "a number that the property reads, before a flag",
			before:    "dirty = (a :> FALSE @@ b :> FALSE); " + rich,
			after:     "dirty = (a :> TRUE @@ b :> FALSE); " + poorer,
			invariant: "balance",
			wantFirst: "balance[a]",
			want:      "a: balance → 3",
		},
		{
			name:      "a number that the property reads, before a set",
			before:    "seen = (a :> {} @@ b :> {}); " + rich,
			after:     `seen = (a :> {"t2"} @@ b :> {}); ` + poorer,
			invariant: "balance",
			wantFirst: "balance[a]",
			want:      "a: balance → 3",
		},
		{
			name:      "a field that the property reads, before a flag of the same record",
			before:    "till = [open |-> FALSE, cash |-> 10]",
			after:     "till = [open |-> TRUE, cash |-> 3]",
			invariant: "till.cash",
			wantFirst: "till.cash",
			want:      "till.cash → 3",
		},
		{
			name:      "a counter in a shared record yields to a state",
			before:    `modem = [ticks |-> 1, link |-> [state |-> "idle", retries |-> 0]]`,
			after:     `modem = [ticks |-> 2, link |-> [state |-> "dialing", retries |-> 0]]`,
			wantFirst: "modem.link.state",
			want:      "modem.link.state → dialing",
		},
		{
			name:      "a number in a shared table is no counter",
			before:    "acked = (<<1, 1>> :> 0 @@ <<1, 2>> :> 0); queue = <<3>>",
			after:     "acked = (<<1, 1>> :> 0 @@ <<1, 2>> :> 3); queue = <<>>",
			wantFirst: "acked[1, 2]",
			want:      "acked[1, 2] → 3",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			run := replayed(openStep(t, idle+c.before, idle+c.after, c.invariant))
			if got := run.Words(1).Sentence; got != c.want {
				t.Errorf("the step is called %q, want %q", got, c.want)
			}
			drawn, _ := run.Scene(1)
			if got := drawn.Edits[0].Path; got != c.wantFirst {
				t.Errorf("the changes begin with %q, want %q", got, c.wantFirst)
			}
		})
	}
}

// openStep opens a trace whose first step is not its failure, with a specification that defines the invariant.
func openStep(t *testing.T, before, after, invariant string) *engine.Scenario {
	t.Helper()
	trace := tlcTrace(": "+before, "Next: "+after, "Next: "+after)
	spec := "---- MODULE M ----\nSafe == " + invariant + "\n====\n"
	s, err := recorded.Open([]recorded.File{{Content: []byte(trace)}, {Content: []byte(spec)}})
	if err != nil {
		t.Fatal(err)
	}
	return s
}
