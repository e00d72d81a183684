package recorded_test

import (
	"fmt"
	"testing"

	"interleave/engine"
	"interleave/engine/scene"
)

// flights lists the messages of a run: "a>b ping 1-3" was received in step 3, "1x3" lost
// there, and "1?3" discarded.
func flights(run engine.Trace) string {
	all := run.Flights()
	return repeat(len(all), "; ", func(i int) string {
		f := all[i]
		end := map[engine.Phase]string{engine.Received: fmt.Sprint("-", f.End), engine.Delivered: fmt.Sprint("-", f.End), engine.Lost: fmt.Sprint("x", f.End), engine.Discarded: fmt.Sprint("?", f.End)}[f.Phase]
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
		{"bag", "drawn/bag.out", "east>west card 1-2; west>east card 3-4"},
		{"queue for each pair", "drawn/pipes.out", "1>2 hello 1; 2>1 hello 2"},
		{"queue for each receiver", "commit-shipped.out", "coordinator>n1 commit 4-6"},
		{"set, reordered", tlcTrace(start+"s = {}", "S(a): s = {"+ping+"}", "S(a): s = {"+ping+", "+pong+"}", "Recv: s = {"+ping+"}", "Recv: s = {}"), "a>b ping 1-4; a>b pong 2-3"},
		{"copies", tlcTrace(start+"s = <<>>", "S(a): s = ("+ping+" :> 1)", "Duplicate: s = ("+ping+" :> 2)", "Recv: s = ("+ping+" :> 1)"), "a>b ping 1-3; a>b ping 1"},
		{"dropped", tlcTrace(start+"s = {}", "S(a): s = {"+ping+"}", "Drop(b): s = {}"), "a>b ping 1x2"},
		{"gone, and nobody says why", tlcTrace(start+"s = {}", "Next: s = {"+ping+"}", "Next: s = {}"), "a>b ping 1?2"},
		{"broadcast", tlcTrace(start+"msgs = {}", "Next: "+aMoves+`msgs = {[type |-> "1a"]}`, "Next: "+bMoves), "a> 1a 1"},
		{"broadcast that an action names", tlcTrace(start+"msgs = {}", "Next: "+aMoves+`msgs = {[type |-> "1a"]}`, `On(b,[type |-> "1a"]): `+bMoves), "a>b 1a 1-2"},
		{"several receivers", tlcTrace(start+"s = {}", `S(a): s = {[type |-> "hi", to |-> {b, c}]}`), "a>b hi 1; a>c hi 1"},
		{"receiver first", tlcTrace(start+"chan = (a :> (b :> <<>>) @@ b :> (a :> <<>>))", "S(a): chan = (a :> (b :> <<>>) @@ b :> (a :> <<7>>))"), "a>b 7 1"},
		{"pairs as keys", tlcTrace(start+"chan = (<<a, b>> :> <<>>)", "S(a): chan = (<<a, b>> :> <<7>>)", "R(b): chan = (<<a, b>> :> <<>>)"), "a>b 7 1-2"},
		{"through two channels", tlcTrace(start+"out = {}; s = {}", "S(a): out = {"+ping+"}", "Ready(a): out = {}; s = {"+ping+"}", "Recv: s = {}"), "a>b ping 2-3"},
		{"a log is no mailbox", tlcTrace(start+"log = (a :> <<>> @@ b :> <<>>)", `Copy(a): log = (a :> <<>> @@ b :> <<[type |-> "entry"]>>)`), ""},
		{"log", fmt.Sprintf(logged+logged+logged, "a", "a", "b"), "a>b beat 1-3; a>b beat 2"},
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
	if got, want := flights(replayed(opened(t, "commit-shipped.out", "commit-shipped.dot"))), "coordinator>n1 commit 4-6"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestMessagesWaitAtTheirReceiver(t *testing.T) {
	run := replayed(opened(t, "drawn/bag.out"))
	for step, want := range [][]scene.Change{nil, {scene.Added}, {scene.Removed}, nil} {
		mail := sceneAt(t, run, step).Node("west").Place("mail").Tree.Members
		if len(mail) != len(want) || len(mail) > 0 && (mail[0].Change != want[0] || mail[0].Route != "east → west") {
			t.Errorf("step %d: west has %+v", step, mail)
		}
	}
}
