package recorded_test

import (
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/teach/notes"
)

func TestArchiveIsNoNetwork(t *testing.T) {
	const start, no = twoAtRest + "net = {}; msgs = {}", `[type |-> "no", src |-> a, dst |-> b]`
	for _, c := range []struct{ name, input, want string }{
		{name: "of handled messages", input: "misread/archive.out", want: "a>hub Join 1-2; hub>a Welcome 2-3"},
		{name: "without receivers", input: "misread/history.out", want: "a>b Offer 1-2"},
		{
			name:  "of sent messages",
			input: tlcTrace(start, "S(a): net = {"+yes+"}; msgs = {"+yes+"}", "R(b): net = {}"),
			want:  "a>b yes 1-2",
		},
		{
			name:  "a second network",
			input: tlcTrace(start, "S(a): net = {"+yes+"}; msgs = {"+no+"}", "R(b): net = {}"),
			want:  "a>b yes 1-2; a>b no 1",
		},
		{
			name:  "broadcasts of their own",
			input: tlcTrace(start, "S(a): net = {"+yes+"}", "R(b): net = {}", `S(a): msgs = {[type |-> "all"]}`),
			want:  "a>b yes 1-2; a> all 3",
		},
		{
			name:  "a network behind a buffer",
			input: tlcTrace(start, "S(a): net = {"+yes+"}", "Flush(a): net = {}; msgs = {"+yes+"}"),
			want:  "a>b yes 2",
		},
	} {
		if got := flights(replayed(openInput(t, c.input))); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestNotesOnAnArchiveKeepAPlace(t *testing.T) {
	const hello = `[type |-> "hello", src |-> client, dst |-> b]`
	fromClient := tlcTrace(
		twoAtRest+"msgs = {}; oldMsgs = {}",
		"S(client): msgs = {"+hello+"}",
		"Receive(client): msgs = {}; oldMsgs = {"+hello+"}",
	)
	for input, places := range map[string][]notes.Place{
		"misread/archive.out": {{Node: "hub", Title: "old_messages"}, {Node: "a", Title: "old_messages"}, {Node: "hub", Title: "messages"}},
		"misread/history.out": {{Node: "shared", Title: "offerMsgsHistory"}},
		fromClient:            {{Node: "client", Title: "msgs"}},
	} {
		drawn := sceneAt(t, replayed(openInput(t, input)), 1)
		for _, p := range places {
			if len((notes.Note{Places: []notes.Place{p}}).Cells(drawn)) == 0 {
				t.Errorf("%v is not in %s", p, outline(drawn))
			}
		}
	}
}

func TestHandledMessageIsReceived(t *testing.T) {
	const start, send = twoAtRest + "msgs = {}; done = {}; faults = 0", `S(a): msgs = {[type |-> "put", src |-> a, dst |-> b, id |-> 1]}`
	for _, c := range []struct{ name, input, want string }{
		{"into a shared variable", "misread/reply.out", "a>b Copy 1-2; b>a Copied 2-3"},
		{"answered", tlcTrace(start, send, "Serve(a): "+aActs+`msgs = {[type |-> "ok", src |-> b, dst |-> a]}`), "a>b put 1-2; b>a ok 2"},
		{"named by the action", tlcTrace(start, send, "ReceivePut(a): "+aActs+"msgs = {}"), "a>b put 1-2"},
		{"only counted", tlcTrace(start, send, "Next: msgs = {}; faults = 1"), "a>b put 1?2"},
		{"given up by its sender", tlcTrace(start, send, "HandleTimeout(a): "+aActs+"msgs = {}; done = {1}"), "a>b put 1?2"},
		{"ignored", tlcTrace(start, send, "Ignore: msgs = {}; done = {1}"), "a>b put 1?2"},
		{"dropped", tlcTrace(start, send, "Drop: msgs = {}; done = {1}"), "a>b put 1x2"},
	} {
		if got := flights(replayed(openInput(t, c.input))); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestUntypedMessageIsShownByItsVariable(t *testing.T) {
	const untyped = "[src |-> a, dst |-> b, seq |-> 0]"
	for _, c := range []struct{ variable, message, label string }{
		{"fastAckToReplica", untyped, "fastAckToReplica"},
		{"ackMsgs", untyped, "ackMsgs"},
		{"msgs", untyped, "seq: 0"},
		{"fastAckToReplica", yes, "yes"},
	} {
		run := replayed(openText(t, tlcTrace(twoAtRest+c.variable+" = {}", "S(a): "+c.variable+" = {"+c.message+"}")))
		if !slices.ContainsFunc(run.Flights(), func(f engine.Flight) bool { return f.Label == c.label }) {
			t.Errorf("%s in %s: the messages are %+v, want one with Label = %q",
				c.message, c.variable, run.Flights(), c.label)
		}
	}
}
