package recorded_test

import (
	"fmt"
	"testing"

	"interleave/engine"
	"interleave/engine/scene/nested"
)

// flights lists the messages of a run: "a>b ping 1-3" was received in step 3, "1x3" lost
// there, and "1?3" discarded.
func flights(run engine.Trace) string {
	all := run.Flights()
	return repeat(len(all), "; ", func(i int) string {
		f := all[i]
		end := map[engine.Phase]string{
			engine.Received:  fmt.Sprint("-", f.End),
			engine.Delivered: fmt.Sprint("-", f.End),
			engine.Lost:      fmt.Sprint("x", f.End),
			engine.Discarded: fmt.Sprint("?", f.End),
		}[f.Phase]
		return fmt.Sprintf("%s>%s %s %d%s", f.From, f.To, f.Label, f.Start, end)
	})
}

func TestFlights(t *testing.T) {
	const (
		start  = ": n = (a :> 0 @@ b :> 0 @@ c :> 0); "
		aMoves = "n = (a :> 1 @@ b :> 0 @@ c :> 0); "
		bMoves = "n = (a :> 1 @@ b :> 1 @@ c :> 0)"
		ping   = `[type |-> "ping", src |-> a, dst |-> b]`
		pong   = `[type |-> "pong", src |-> a, dst |-> b]`
		logged = `{"node":"%s","event":"e","m":{"type":"beat","from":"a","to":"b"}}` + "\n"
	)
	for _, c := range []struct{ name, input, want string }{
		{name: "bag", input: "drawn/bag.out", want: "east>west card 1-2; west>east card 3-4"},
		{name: "queue for each pair", input: "drawn/pipes.out", want: "1>2 hello 1; 2>1 hello 2"},
		{name: "queue for each receiver", input: "commit-shipped.out", want: "coordinator>n1 commit 4-6"},
		{
			name: "set, reordered",
			input: tlcTrace(
				start+"s = {}",
				"S(a): s = {"+ping+"}",
				"S(a): s = {"+ping+", "+pong+"}",
				"Recv: s = {"+ping+"}",
				"Recv: s = {}",
			),
			want: "a>b ping 1-4; a>b pong 2-3",
		},
		{
			name: "copies",
			input: tlcTrace(
				start+"s = <<>>",
				"S(a): s = ("+ping+" :> 1)",
				"Duplicate: s = ("+ping+" :> 2)",
				"Recv: s = ("+ping+" :> 1)",
			),
			want: "a>b ping 1-3; a>b ping 1",
		},
		{name: "dropped", input: tlcTrace(start+"s = {}", "S(a): s = {"+ping+"}", "Drop(b): s = {}"), want: "a>b ping 1x2"},
		{
			name:  "gone, and nobody says why",
			input: tlcTrace(start+"s = {}", "Next: s = {"+ping+"}", "Next: s = {}"),
			want:  "a>b ping 1?2",
		},
		{
			name:  "broadcast",
			input: tlcTrace(start+"msgs = {}", "Next: "+aMoves+`msgs = {[type |-> "1a"]}`, "Next: "+bMoves),
			want:  "a> 1a 1",
		},
		{
			name:  "broadcast that an action names",
			input: tlcTrace(start+"msgs = {}", "Next: "+aMoves+`msgs = {[type |-> "1a"]}`, `On(b,[type |-> "1a"]): `+bMoves),
			want:  "a>b 1a 1-2",
		},
		{
			name:  "several receivers",
			input: tlcTrace(start+"s = {}", `S(a): s = {[type |-> "hi", to |-> {b, c}]}`),
			want:  "a>b hi 1; a>c hi 1",
		},
		{
			name: "receiver first",
			input: tlcTrace(
				start+"chan = (a :> (b :> <<>>) @@ b :> (a :> <<>>))",
				"S(a): chan = (a :> (b :> <<>>) @@ b :> (a :> <<7>>))",
			),
			want: "a>b 7 1",
		},
		{
			name: "pairs as keys",
			input: tlcTrace(
				start+"chan = (<<a, b>> :> <<>>)",
				"S(a): chan = (<<a, b>> :> <<7>>)",
				"R(b): chan = (<<a, b>> :> <<>>)",
			),
			want: "a>b 7 1-2",
		},
		{
			name: "through two channels",
			input: tlcTrace(
				start+"out = {}; s = {}",
				"S(a): out = {"+ping+"}",
				"Ready(a): out = {}; s = {"+ping+"}",
				"Recv: s = {}",
			),
			want: "a>b ping 2-3",
		},
		{
			name: "a log is no mailbox",
			input: tlcTrace(
				start+"log = (a :> <<>> @@ b :> <<>>)",
				`Copy(a): log = (a :> <<>> @@ b :> <<[type |-> "entry"]>>)`,
			),
			want: "",
		},
		{
			name:  "a round of broadcasts",
			input: "misread/broadcast.out",
			want:  "p1>p1 amount: 4 1-2; p2>p1 amount: 7 1-2; p1>p2 amount: 4 1-2; p1>p3 amount: 4 1-2; p2>p2 amount: 7 1-2; p2>p3 amount: 7 1-2",
		},
		{
			name: "a round that takes in one of two",
			input: tlcTrace(
				start+"msgs = {}",
				`Next: msgs = {[src |-> a, v |-> 5], [src |-> b, v |-> 6]}`,
				"Next: n = (a :> 0 @@ b :> 5 @@ c :> 5); msgs = {}",
			),
			want: "a>b v: 5 1-2; b> v: 6 1?2; a>c v: 5 1-2",
		},
		{
			name:  "a round for all receivers",
			input: tlcTrace(start+"s = {}", "S(a): s = {"+ping+"}", "Next: "+bMoves+"; s = {}"),
			want:  "a>b ping 1-2",
		},
		{name: "there from the start", input: "misread/at-start.out", want: "a>b Stale 0; b>a Hello 1"},
		{
			name:  "from the start, and received",
			input: tlcTrace(start+"s = {"+ping+"}", "S(a): s = {"+ping+", "+pong+"}", "Recv: s = {"+pong+"}"),
			want:  "a>b ping 0-2; a>b pong 1",
		},
		{name: "short ends", input: "misread/short-ends.ndjson", want: "0>1 body: baton 1-2; 1>2 body: baton 3-4"},
		{
			name:  "short ends in a trace",
			input: tlcTrace(start+"msgs = {}", `S: msgs = {[type |-> "hi", snd |-> b, rcv |-> a]}`),
			want:  "b>a hi 1",
		},
		{
			name:  "ends that only the actor tells",
			input: tlcTrace(start+"msgs = {}", `S(b): msgs = {[type |-> "hi", an |-> a, von |-> b]}`),
			want:  "b>a hi 1",
		},
		{
			name: "ends that only the order tells",
			input: `{"node":"b","event":"x","m":{"an":"a","von":"b","type":"hi"}}` + "\n" +
				`{"node":"a","event":"y","m":{"an":"a","von":"b","type":"hi"}}`,
			want: "b>a hi 1-2",
		},
		{
			name:  "two roles are no ends",
			input: `{"node":"a","event":"tick","leader":"a","backup":"b"}` + "\n" + `{"node":"b","event":"tick","leader":"a","backup":"b"}`,
			want:  "",
		},
		{name: "log", input: fmt.Sprintf(logged+logged+logged, "a", "a", "b"), want: "a>b beat 1-3; a>b beat 2"},
	} {
		if got := flights(replayed(openInput(t, c.input))); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestSentMessagesAreEffects(t *testing.T) {
	var got []string
	for n, step := range replayed(openInput(t, "drawn/bag.out")).Steps {
		for _, m := range step.Effects.Messages {
			got = append(got, fmt.Sprintf("%s>%s %d", m.From, m.To, n))
		}
	}
	if want := "[east>west 1 west>east 3]"; fmt.Sprint(got) != want {
		t.Errorf("got %v, want %s", got, want)
	}
}

func TestFlightsInAStateGraph(t *testing.T) {
	got := flights(replayed(opened(t, "commit-shipped.out", "commit-shipped.dot")))
	if want := "coordinator>n1 commit 4-6"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestMessagesWaitAtTheirReceiver(t *testing.T) {
	run := replayed(opened(t, "drawn/bag.out"))
	for step, want := range [][]nested.Change{nil, {nested.Added}, {nested.Removed}, nil} {
		mail := sceneAt(t, run, step).Node("west").Place("mail").Tree.Members
		if len(mail) != len(want) {
			t.Errorf("step %d: west has the messages %+v, want %d", step, mail, len(want))
			continue
		}
		if len(mail) == 0 {
			continue
		}
		if mail[0].Change != want[0] {
			t.Errorf("step %d: the message has the change %v, want %v", step, mail[0].Change, want[0])
		}
		if route := "east → west"; mail[0].Route != route {
			t.Errorf("step %d: the message has the route %q, want %q", step, mail[0].Route, route)
		}
	}
}
