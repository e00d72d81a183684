package recorded_test

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/export"
	"interleave/engine/recorded"
	"interleave/engine/traceinfo"
)

// labels returns the names that a file gives to the steps of a run.
func labels(run engine.Trace) string {
	return repeat(run.Len(), " ", func(i int) string { return nameInFile(run, i+1) })
}

func nameInFile(run engine.Trace, n int) string {
	words := run.Words(n)
	if words.Original != "" {
		return words.Original
	}
	return words.Sentence
}

func exported(t *testing.T, format string, s *engine.Scenario) string {
	t.Helper()
	f, err := export.Find(format)
	if err != nil {
		t.Fatal(err)
	}
	var content strings.Builder
	if _, err := f.Write(t.Context(), &content, export.Source{At: address.Of(s, s.Default(), s.Run)}); err != nil {
		t.Fatal(err)
	}
	return content.String()
}

func TestFatesOfMessages(t *testing.T) {
	const (
		start = ": n = (a :> 0 @@ b :> 0); "
		ping  = `[type |-> "ping", src |-> a, dst |-> b]`
		vote  = `[type |-> "vote", src |-> a]`
	)
	for _, c := range []struct{ name, input, want string }{
		{name: "negative count", input: "misread/lost-message.out", want: "w>d1 Seal 1-2; w>d2 Seal 1x1; d1>w SealDone 2x2"},
		{name: "dropped", input: "misread/never-arrives.out", want: "m>c1 Revoke 1x2; m>c2 Grant 3-5"},
		{
			name:  "count turns negative",
			input: tlcTrace(start+"s = <<>>", "S(a): s = ("+ping+" :> 1)", "Next: s = ("+ping+" :> -1)"),
			want:  "a>b ping 1x2",
		},
		{
			name: "a variable for losses",
			input: tlcTrace(
				start+"msgs = {}; lostMsgs = {}",
				"S(a): msgs = {"+ping+"}",
				"Next: msgs = {}; lostMsgs = {"+ping+"}",
			),
			want: "a>b ping 1x2",
		},
		{
			name: "a variable for receipts",
			input: tlcTrace(
				start+"msgs = {}; rcvd = (a :> {} @@ b :> {})",
				"S(a): msgs = {"+vote+"}",
				"Next: rcvd = (a :> {} @@ b :> {"+vote+"})",
			),
			want: "a>b vote 1-2",
		},
		{name: "kept by its receiver", input: "misread/kept-after-receipt.out", want: "n2>n1 Ballot 1-2"},
		{
			name: "kept beside a vote for itself",
			input: tlcTrace(
				start+"msgs = {}; tally = (a :> {} @@ b :> {})",
				"S(a): msgs = {"+vote+"}",
				"Next: tally = (a :> {"+vote+"} @@ b :> {})",
				"Next: msgs = {}; tally = (a :> {"+vote+"} @@ b :> {"+vote+"})",
				"Next: tally = (a :> {} @@ b :> {})",
			),
			want: "a>a vote 1-2; a>b vote 1-3",
		},
		{
			name: "kept, and never taken from the network",
			input: tlcTrace(
				start+"msgs = {}; got = (a :> {} @@ b :> {})",
				"S(a): msgs = {"+ping+"}",
				"Next: got = (a :> {} @@ b :> {"+ping+"})",
			),
			want: "a>b ping 1-2",
		},
		{
			name: "kept in two places in turn",
			input: tlcTrace(
				start+"msgs = {}; inbox = (a :> <<>> @@ b :> <<>>); handled = (a :> {} @@ b :> {})",
				"S(a): msgs = {"+ping+"}",
				"Next: msgs = {}; inbox = (a :> <<>> @@ b :> <<"+ping+">>)",
				"Next: inbox = (a :> <<>> @@ b :> <<>>); handled = (a :> {} @@ b :> {"+ping+"})",
			),
			want: "a>b ping 1-2",
		},
		{
			name: "delayed on its way",
			input: tlcTrace(
				start+"chan = (a :> {} @@ b :> {}); late = {}",
				"S(a): chan = (a :> {} @@ b :> {"+ping+"})",
				"Next: chan = (a :> {} @@ b :> {}); late = {"+ping+"}",
				"Next: chan = (a :> {} @@ b :> {"+ping+"}); late = {}",
				"Recv(b): chan = (a :> {} @@ b :> {})",
			),
			want: "a>b ping 1-4",
		},
		{name: "an ID before the receiver", input: "misread/id-as-receiver.out", want: "e2>e1 msgsReady 3"},
		{
			name: "an ID is the receiver of no message",
			input: tlcTrace(
				start+"m = (a :> 0 @@ b :> 0); x = (t1 :> 0 @@ t2 :> 0); y = (t1 :> 0 @@ t2 :> 0); msgsAbort = {}; msgsVote = {}",
				`Abort(a,t1): msgsAbort = {[type |-> "abort", shard |-> a, tid |-> t1]}`,
				`Vote(a,t2): msgsVote = {[type |-> "vote", shard |-> a, tid |-> t2, to |-> b]}`,
			),
			want: "a> abort 1; a>b vote 2",
		},
		{
			name: "counted faults",
			input: tlcTrace(
				start+"s = <<>>; used = [drop |-> 0, duplicate |-> 0]",
				"S(a): s = ("+ping+" :> 1)",
				"Fault: s = ("+ping+" :> 2); used = [drop |-> 0, duplicate |-> 1]",
				"Fault: s = ("+ping+" :> 1); used = [drop |-> 1, duplicate |-> 1]",
			),
			want: "a>b ping 1x3; a>b ping 1",
		},
		{name: "stale", input: tlcTrace(start+"s = {}", "S(a): s = {"+ping+"}", "DropStaleReply(b): s = {}"), want: "a>b ping 1?2"},
		{
			name:  "a loss that speaks of receipt",
			input: tlcTrace(start+"s = {}", "S(a): s = {"+ping+"}", "DropBeforeReceive(b): s = {}"),
			want:  "a>b ping 1x2",
		},
		{
			name:  "a set for each round",
			input: tlcTrace(start+"msgsVote = (0 :> {} @@ 1 :> {})", "S: msgsVote = (0 :> {} @@ 1 :> {"+vote+"})"),
			want:  "a> vote 1",
		},
		{
			name: "never leaves its buffer",
			input: tlcTrace(
				start+"pendingMessages = {}; messages = {}",
				"S(a): pendingMessages = {"+ping+"}",
				"Restart(a): pendingMessages = {}",
			),
			want: "",
		},
		{
			name:  "type in typ",
			input: tlcTrace(start+"s = {}", `S(a): s = {[cmd |-> [id |-> 3], typ |-> "ask", src |-> a, dst |-> b]}`),
			want:  "a>b ask 1",
		},
		{name: "receipt has more", input: "misread/receipt-has-more.ndjson", want: "k1>k2 Copy 1-2; k1>k2 Copy 3-4"},
		{
			name:  "lines are messages",
			input: "misread/lines-are-messages.jsonl",
			want:  "c0>n1 init 1-1; c0>n2 init 2-2; c1>n1 add 3-3; n1>n2 merge 4-4; n2>n1 merge_ok 5-5; n1>c1 add_ok 6-6",
		},
		{
			name: "ends beside the node, reordered",
			input: `{"ts":1,"node":"a","event":"send","from":"a","to":"b","type":"put","n":1}
			{"ts":2,"node":"a","event":"send","from":"a","to":"b","type":"put","n":2}
			{"ts":3,"node":"b","event":"recv","from":"a","to":"b","type":"put","n":2}
			{"ts":4,"node":"b","event":"recv","from":"a","to":"b","type":"get","n":1}`,
			want: "a>b put 1; a>b put 2-3; a>b get 0-4",
		},
		{
			name: "one end and a packet",
			input: `{"msg":{"function":"send_vote","state":{"node_id":"0"},"to_node_id":"1","packet":{"term":1}}}
			{"msg":{"function":"send_vote","state":{"node_id":"0"},"to_node_id":"1","packet":{"term":2}}}
			{"msg":{"function":"drop_pending_to","state":{"node_id":"0"},"from_node_id":"0","to_node_id":"1","packet":{"term":1}}}
			{"msg":{"function":"recv_vote","state":{"node_id":"1"},"from_node_id":"0","packet":{"term":2}}}`,
			want: "0>1 vote 1x3; 0>1 vote 2-4",
		},
		{
			name: "a line for each end",
			input: `{"type":"send","message":{"src":"c","dest":"n","body":{"type":"read"}}}
			{"type":"recv","message":{"src":"c","dest":"n","body":{"type":"read"}}}`,
			want: "c>n read 1-2",
		},
		{
			name: "a change of role is no message",
			input: `{"node":"a","event":"become","from":"follower","to":"leader"}
			{"node":"b","event":"become","to":"follower"}`,
			want: "",
		},
	} {
		if got := flights(replayed(openInput(t, c.input))); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestEveryChangedEntryOfABagIsListed(t *testing.T) {
	const ping, pong = `[type |-> "ping", src |-> a, dst |-> b]`, `[type |-> "pong", src |-> b, dst |-> a]`
	spent := tlcTrace(": n = (a :> 0 @@ b :> 0); s = <<>>", "S(a): s = ("+ping+" :> 2 @@ "+pong+" :> 0)")
	for _, c := range []struct {
		input string
		step  int
		want  string
	}{
		{"misread/lost-message.out", 1, "+w → d1: Seal; +w → d2: lost: Seal"},
		{"misread/lost-message.out", 2, "w → d1: Seal+; +d1 → w: lost: SealDone; FALSE+TRUE"},
		{spent, 1, "+a → b: 2 × ping; +b → a: no copy left: pong"},
	} {
		edits := sceneAt(t, replayed(openInput(t, c.input)), c.step).Edits
		if got := repeat(len(edits), "; ", func(i int) string { return edits[i].Before + "+" + edits[i].After }); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func TestBufferIsDrawnAtItsSender(t *testing.T) {
	input := tlcTrace(
		": n = (a :> 0 @@ b :> 0); pendingMessages = {}; messages = {}",
		`S(a): pendingMessages = {[src |-> a, dst |-> b]}`,
	)
	run := replayed(openText(t, input))
	if place := sceneAt(t, run, 1).Node("a").Place("pendingMessages"); place.Hint != "not sent yet" || len(place.Tree.Members) != 1 {
		t.Errorf(`a has %+v, want one message with the hint "not sent yet"`, place)
	}
}

func TestExportsFollowTheReceipts(t *testing.T) {
	s := opened(t, "misread/never-arrives.out")
	log := exported(t, "shiviz", s)
	diagram := exported(t, "mermaid", s)
	if strings.Contains(log, "\nc1 ") || !strings.Contains(log, `c2 {"c2":1} step 4`) || !strings.Contains(log, `c2 {"c2":2,"m":2} step 5`) {
		t.Errorf("ShiViz has\n%s\nwant no event of c1, and step 5 of c2, but not its step 4, to follow m", log)
	}
	if !strings.Contains(diagram, "title Lock\n") || !strings.Contains(diagram, "p_m--xp_c1: Revoke") || strings.Contains(diagram, "->>p_c1") {
		t.Errorf("Mermaid has\n%s\nwant the title Lock, a lost Revoke, and no message that reaches c1", diagram)
	}
}

func TestStoredLogKeepsItsLines(t *testing.T) {
	files := []recorded.File{file(t, "misread/lines-are-messages.jsonl")}
	old, err := recorded.OpenStored(t.Context(), recorded.Hash(files), files)
	if err != nil {
		t.Fatal(err)
	}
	s := opened(t, files[0].Name)
	again, err := recorded.OpenStored(t.Context(), strings.TrimPrefix(s.ID, recorded.Prefix), files)
	if err != nil {
		t.Fatalf("opening the log under its new ID failed: %v", err)
	}
	if len(old.Run) != 6 || !traceinfo.Of(old).Reread {
		t.Errorf("under its old ID the log has %d steps, and Reread = %v, want 6 and true", len(old.Run), traceinfo.Of(old).Reread)
	}
	if len(s.Run) != 6 {
		t.Errorf("as a new file the log has %d steps, want 6", len(s.Run))
	}
	if len(again.Run) != 6 {
		t.Errorf("under its new ID the log has %d steps, want 6", len(again.Run))
	}
	if len(s.Warnings) > 0 {
		t.Errorf("as a new file the log has the warnings %q, want none", s.Warnings)
	}
}

func TestNamedProcessesWinOverIndexes(t *testing.T) {
	s := opened(t, "misread/one-slot.out")
	run := replayed(s)
	values := run.View(0).Values()
	got := []string{
		outline(sceneAt(t, run, 0)), repeat(run.Len(), " ", func(i int) string { return run.Event(i + 1).Component }),
		repeat(len(values), " ", func(i int) string { return values[i].Key }), s.Codes(s.Run),
	}
	want := []string{
		"a1(voted chosen) a2(voted chosen) shared(backers offered closed)", "shared a1 a2",
		"a1/voted a1/chosen a2/voted a2/chosen shared/offered shared/backers shared/closed", "s1.s2.s2",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	notices := address.Of(s, s.Default(), s.Run).Made(1, "0000").Staleness(run.View(3))
	if len(notices) != 1 || !strings.Contains(notices[0], "reading") {
		t.Errorf(`an older link gets %q, want one notice with "reading"`, notices)
	}
	const slots = ": x = <<0, 0>>; y = <<0, 0>>; z = <<0, 0>>; "
	for input, want := range map[string]string{
		tlcTrace(slots+"v = (a :> <<0, 0>> @@ b :> <<0, 0>>)", "Vote(1,a): x = <<1, 0>>"):                 "a",
		tlcTrace(slots+"v = (a :> 0 @@ b :> 0); w = (a :> 0 @@ b :> 0)", "Next: x = <<1, 0>>"):            "a",
		tlcTrace(slots+"v = (k1 :> 0 @@ k2 :> 0); w = (k1 :> 0 @@ k2 :> 0)", "Write(1,k1): x = <<1, 0>>"): "1",
		tlcTrace(slots+"acked = (v1 :> 0 @@ v2 :> 0)", "Next: x = <<1, 0>>"):                              "1",
	} {
		if got := sceneAt(t, replayed(openText(t, input)), 0).Nodes[0].Key; got != want {
			t.Errorf("the first process is %s, want %s, in\n%s", got, want, input)
		}
	}
}

func TestOneLineDoesNotDecideTheFields(t *testing.T) {
	const plain = `{"step":"a","n":1}` + "\n"
	for input, want := range map[string]string{
		"misread/text-and-objects.ndjson":                              "stand(0) back(1) lead(0)",
		plain + `{"step":"b","type":"note","host":"h"}` + "\n" + plain: "line line line",
	} {
		if got := labels(replayed(openInput(t, input))); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	if role, _ := replayed(opened(t, "misread/text-and-objects.ndjson")).View(3).Cell("0/role"); role.Value != "Primary" {
		t.Errorf("the role is %q, want Primary", role.Value)
	}
}

func TestOutcomeOfAnEventDoesNotStay(t *testing.T) {
	run := replayed(openText(t, `{"node":"a","event":"read","error":"timeout","term":1}`+"\n"+`{"node":"a","event":"read","value":3}`))
	node := sceneAt(t, run, 2).Node("a")
	failure, _ := run.View(2).Cell("a/error")
	if failure.Value != engine.Nothing {
		t.Errorf("after the second event the error is %q, want %q", failure.Value, engine.Nothing)
	}
	if term := node.Place("term").Tree; term.Text != "1" || !term.Stale {
		t.Errorf("the term is %q with Stale = %t, want a stale 1", term.Text, term.Stale)
	}
	if node.Place("value").Tree.Stale {
		t.Error("the value that the second event logged is stale, want it current")
	}
}

func TestVerdictsInEnvelopes(t *testing.T) {
	s := opened(t, "misread/apalache-MC.out")
	if want := "An invariant is violated in step 3."; s.Title != want {
		t.Errorf("the title is %q, want %q", s.Title, want)
	}
	if traceinfo.Of(s).Recorded != "Apalache" {
		t.Errorf("the trace was recorded by %q, want Apalache", traceinfo.Of(s).Recorded)
	}
	title := opened(t, "misread/nested-assert.tool.out").Title
	for _, want := range []string{"Stocked failed", "the shelf is empty"} {
		if !strings.Contains(title, want) {
			t.Errorf("the title is %q, want it to contain %q", title, want)
		}
	}
}

func TestITFExportGivesBackTheStates(t *testing.T) {
	const forms = `{"vars":["m::x"],"states":[{"m::x":[1,{"#bigint":"2"},{"#tup":[true,[]]},{"One":{"tag":"A","value":{}}},{"tag":"B","value":"U_OF_UNIT"},{"tag":"C","value":[]}]}]}`
	states := func(text []byte) (all []map[string]any) {
		if err := json.Unmarshal(text, &struct{ States *[]map[string]any }{&all}); err != nil {
			t.Fatal(err)
		}
		for _, s := range all {
			delete(s, "#meta")
		}
		return all
	}
	for _, text := range [][]byte{file(t, "misread/variants.itf.json").Content, file(t, "quint-commit.itf.json").Content, []byte(forms)} {
		got := states([]byte(exported(t, "itf", openText(t, string(text)))))
		if want := states(text); !reflect.DeepEqual(got, want) {
			t.Errorf("got\n%v\nwant\n%v", got, want)
		}
	}
}
