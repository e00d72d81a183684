package recorded_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/engine/teach/notes"
)

func actors(run engine.Trace) string {
	return repeat(run.Len(), " ", func(i int) string { return run.Steps[i+1].Effects.Actor })
}

const (
	twoAtRest = ": n = (a :> 0 @@ b :> 0); "
	aActs     = "n = (a :> 1 @@ b :> 0); "
	yes       = `[type |-> "yes", src |-> a, dst |-> b]`
)

// atB returns a collection for each of two processes, of which only b's has members.
func atB(name, members string) string { return name + " = (a :> {} @@ b :> {" + members + "})" }

func TestMessagesNeedEvidence(t *testing.T) {
	const note = "[sender |-> a, round |-> 1]"
	for _, c := range []struct{ name, input, want string }{
		{name: "counted votes", input: "misread/tally.out", want: "a>c Yes 1-3; b>c Yes 2-4"},
		{name: "part of a word", input: "misread/pipelines.out", want: ""},
		{
			name: "chan in changes",
			input: tlcTrace(
				twoAtRest+atB("unsavedChanges", ""),
				"Edit(a): "+atB("unsavedChanges", "7"),
				"Save(b): "+atB("unsavedChanges", ""),
			),
			want: "",
		},
		{name: "mail in email", input: tlcTrace(twoAtRest+"emails = {}", `Join(a): emails = {"a@x"}`), want: ""},
		{
			name:  "a partition of the network",
			input: tlcTrace(twoAtRest+"networkPartition = {}", "Cut: networkPartition = {<<a, b>>}"),
			want:  "",
		},
		{name: "words without a gap", input: tlcTrace(twoAtRest+"allmsgs = {}", "S(a): allmsgs = {7}"), want: "a> 7 1"},
		{
			name: "votes that a new round clears",
			input: tlcTrace(
				twoAtRest+"msgs = {}; "+atB("yesMessages", ""),
				"S(a): msgs = {"+yes+"}",
				"Next: msgs = {}; "+atB("yesMessages", note),
				"Round(b): "+atB("yesMessages", ""),
			),
			want: "a>b yes 1-2",
		},
		{
			name: "votes named as received",
			input: tlcTrace(
				twoAtRest+"msgs = {}; "+atB("rcvd", ""),
				"S(a): msgs = {"+yes+"}",
				"Next: msgs = {}; "+atB("rcvd", note),
			),
			want: "a>b yes 1-2",
		},
		{
			name:  "a queue of one's own work",
			input: tlcTrace(twoAtRest+atB("queue", ""), "Plan(b): "+atB("queue", "7"), "Work(b): "+atB("queue", "")),
			want:  "",
		},
		{
			name:  "a queue that another fills",
			input: tlcTrace(twoAtRest+atB("workQueue", ""), "Next: "+aActs+atB("workQueue", "7")),
			want:  "a>b 7 1",
		},
		{
			name:  "a queue that is emptied",
			input: tlcTrace(twoAtRest+atB("inbox", ""), "Next: "+atB("inbox", "7"), "Recv: "+atB("inbox", "")),
			want:  ">b 7 1-2",
		},
		{
			name:  "an argument that names the receiver",
			input: tlcTrace(twoAtRest+atB("queue", ""), "Send(b): "+atB("queue", "7")),
			want:  ">b 7 1",
		},
		{
			name:  "an inbox that is emptied",
			input: tlcTrace(twoAtRest+atB("inbox", ""), "Order(b): "+atB("inbox", "7"), "Obey(b): "+atB("inbox", "")),
			want:  ">b 7 1-2",
		},
		{name: "in Quint", input: "quint-commit.itf.json", want: ">n2 commit, 1 4-5"},
		{name: "a queue with only a name", input: tlcTrace(twoAtRest+atB("inbox", ""), "Next: "+atB("inbox", "7")), want: ""},
		{
			name:  "a receiver in the values",
			input: tlcTrace(twoAtRest+atB("held", ""), "Next: "+atB("held", yes)),
			want:  "a>b yes 1",
		},
	} {
		if got := flights(replayed(openInput(t, c.input))); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestGuessedReceiverIsNotBlamed(t *testing.T) {
	const guessed = `msgs = {[type |-> "hi", snd |-> a, rcv |-> b]}`
	for input, want := range map[string]string{
		"misread/tally.out": "a b c c",
		tlcTrace(twoAtRest+"msgs = {}", "S(a): "+guessed, "Handle: "+aActs+"msgs = {}"):                       "a a",
		tlcTrace(twoAtRest+"msgs = {}", "S(a): "+guessed, "Handle: msgs = {}"):                                "a shared",
		tlcTrace(twoAtRest+"msgs = {}", "S(a): "+guessed, "Handle(a,b): msgs = {}"):                           "a b",
		tlcTrace(twoAtRest+atB("inbox", ""), "S(a): "+atB("inbox", "7"), "TakeBack: "+aActs+atB("inbox", "")): "a a",
	} {
		if got := actors(replayed(openInput(t, input))); got != want {
			t.Errorf("got the actors %q, want %q in\n%s", got, want, input)
		}
	}
}

func TestMessageThatStaysIsReceived(t *testing.T) {
	const (
		start       = ": v = (a :> Nil @@ b :> Nil); w = (a :> Nil @@ b :> Nil); msgs = {}"
		red, blue   = `[type |-> "Pick", value |-> red]`, `[type |-> "Pick", value |-> blue]`
		sure        = `[type |-> "SureMsg", value |-> red]`
		bRed, bSure = "v = (a :> Nil @@ b :> red)", "w = (a :> Nil @@ b :> red)"
	)
	for _, c := range []struct{ name, input, want string }{
		{name: "by each reader", input: "misread/broadcast-stays.out", want: "a>b Pick 1-2; a>c Pick 1-3"},
		{
			name:  "the one whose value is copied",
			input: tlcTrace(start, "S(a): msgs = {"+red+", "+blue+"}", "Next: "+bRed),
			want:  "a>b Pick 1-2; a> Pick 1",
		},
		{
			name:  "the one whose type is named",
			input: tlcTrace(start, "S(a): msgs = {"+red+", "+sure+"}", "ReceiveSure(b): "+bRed),
			want:  "a> Pick 1; a>b SureMsg 1-2",
		},
		{
			name:  "none if two fit",
			input: tlcTrace(start, "S(a): msgs = {"+red+", "+sure+"}", "Next: "+bRed),
			want:  "a> Pick 1; a> SureMsg 1",
		},
		{
			name:  "not for a value that it had",
			input: tlcTrace(start, "S(a): msgs = {"+red+"}", "Next: "+bRed, "Next: "+bSure),
			want:  "a>b Pick 1-2",
		},
		{
			name:  "not for a value that it chooses",
			input: tlcTrace(start, "S(a): msgs = {"+red+"}", "Choose(b,red): "+bRed),
			want:  "a> Pick 1",
		},
		{
			name: "not for a number alone",
			input: tlcTrace(
				twoAtRest+"msgs = {}",
				`S(a): msgs = {[type |-> "hi", term |-> 1]}`,
				"Timeout(b): n = (a :> 0 @@ b :> 1)",
			),
			want: "a> hi 1",
		},
	} {
		if got := flights(replayed(openInput(t, c.input))); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

// tlcJSONTrace returns TLC's JSON of a run whose steps are all called Next.
func tlcJSONTrace(states ...string) string {
	numbered := func(i int) string { return "[" + string(rune('1'+i)) + ",{" + states[i] + "}]" }
	return `{"action":[],"state":[` + repeat(len(states), ",", numbered) + "]}\n"
}

func TestJSONHasTheMessagesOfTheText(t *testing.T) {
	const (
		rest, moved = `"n":{"n1":0,"n2":0},`, `"n":{"n1":1,"n2":0},`
		start       = ": n = (n1 :> 0 @@ n2 :> 0); "
		first       = "Next: n = (n1 :> 1 @@ n2 :> 0); "
		hi          = `[type |-> "hi", src |-> n1, dst |-> n2]`
		hiAsKey     = `{"[type |-> \"hi\", src |-> n1, dst |-> n2]":1}`
		hiAsObject  = `{"type":"hi","src":"n1","dst":"n2"}`
	)
	for _, c := range []struct{ name, text, json, want string }{
		{name: "bag", text: "misread/bag-as-text.out", json: "misread/bag.json", want: "a>b Ping 1-3; a>b Ping 2"},
		{
			name: "pairs as keys",
			text: tlcTrace(start+"chan = (<<n1, n2>> :> <<>>)", first+"chan = (<<n1, n2>> :> <<7>>)"),
			json: tlcJSONTrace(rest+`"chan":{"<<n1, n2>>":[]}`, moved+`"chan":{"<<n1, n2>>":[7]}`),
			want: "n1>n2 7 1",
		},
		{
			name: "several receivers",
			text: tlcTrace(start+"s = {}", first+`s = {[type |-> "hi", to |-> {n1, n2}]}`),
			json: tlcJSONTrace(rest+`"s":[]`, moved+`"s":[{"type":"hi","to":["n1","n2"]}]`),
			want: ">n1 hi 1; n1>n2 hi 1",
		},
		{
			name: "a set for each round",
			text: tlcTrace(start+"msgs = (0 :> {} @@ 1 :> {})", first+"msgs = (0 :> {} @@ 1 :> {"+hi+"})"),
			json: tlcJSONTrace(rest+`"msgs":{"0":[],"1":[]}`, moved+`"msgs":{"0":[],"1":[`+hiAsObject+`]}`),
			want: "n1>n2 hi 1",
		},
		{
			name: "from a bag into a set",
			text: tlcTrace(
				start+"msgs = <<>>; got = (n1 :> {} @@ n2 :> {})",
				first+"msgs = ("+hi+" :> 1)",
				"Next: msgs = <<>>; got = (n1 :> {} @@ n2 :> {"+hi+"})",
			),
			json: tlcJSONTrace(
				rest+`"msgs":[],"got":{"n1":[],"n2":[]}`,
				moved+`"msgs":`+hiAsKey+`,"got":{"n1":[],"n2":[]}`,
				moved+`"msgs":[],"got":{"n1":[],"n2":[`+hiAsObject+`]}`,
			),
			want: "n1>n2 hi 1-2",
		},
	} {
		for _, input := range []string{c.text, c.json} {
			if got := flights(replayed(openInput(t, input))); got != c.want {
				t.Errorf("%s: got %q, want %q in\n%s", c.name, got, c.want, input)
			}
		}
	}
}

func TestReaderChoosesMessages(t *testing.T) {
	input := tlcTrace(twoAtRest+"msgs = {}; "+atB("todo", ""), "S(a): msgs = {"+yes+"}; "+atB("todo", "7"), "Do(b): "+atB("todo", ""))
	s := openText(t, input)
	for choice, want := range map[string]string{
		"":                                     "a>b yes 1",
		"messages2-msgs=off":                   "",
		"messages3-todo=on":                    "a>b yes 1; a>b 7 1-2",
		"messages2-msgs=off messages3-todo=on": "a>b 7 1-2",
	} {
		setup, err := s.Setup(choice)
		if err != nil {
			t.Fatal(err)
		}
		run := engine.Replay(setup.Machine(), s.Run)
		if got := flights(run); got != want || run.View(2).Digest() != replayed(s).View(2).Digest() {
			t.Errorf("%q: got %q, want %q and the same cells", choice, got, want)
		}
	}
}

func TestNamedEndsWin(t *testing.T) {
	text := tlcTrace(twoAtRest+atB("notes", ""), "Note(b): "+atB("notes", "[by |-> a, n |-> 1]"))
	s, err := recorded.Open([]recorded.File{{Content: []byte(text)}, recorded.Fields{Sender: "by"}.File()})
	if err != nil {
		t.Fatal(err)
	}
	if got := flights(replayed(s)); !strings.HasPrefix(got, "a>b ") {
		t.Errorf("got %q, want a message from a to b", got)
	}
}

func TestCorrectedFilesKeepTheirLinksAndNotes(t *testing.T) {
	for _, c := range []struct {
		name, id, codes string // as in release 0.8
		node, variable  string // of a note
		places          []string
	}{
		{"misread/bag.json", "file-c9f2c6b5dbb7b7d5d581", "s1.s1.s2", "shared", "messages", []string{"a", "b"}},
		{"misread/ticket.md", "file-a04038aee0ecafa05f62", "s1", "shared", "valve", []string{"shared"}},
	} {
		s := opened(t, c.name)
		if s.ID != c.id || s.Codes(s.Run) != c.codes || s.Revision == 1 {
			t.Errorf("%s is %s with %s in revision %d, want %s with %s, not in revision 1", c.name, s.ID, s.Codes(s.Run), s.Revision, c.id, c.codes)
		}
		var nodes []string
		for _, p := range (notes.Note{Places: []notes.Place{{Node: c.node, Title: c.variable}}}).PlacesIn(sceneAt(t, replayed(s), 1)) {
			nodes = append(nodes, p.Node)
		}
		if !slices.Equal(nodes, c.places) {
			t.Errorf("%s: the note is at %v, want %v", c.name, nodes, c.places)
		}
	}
}

func TestTraceEndsAtItsFence(t *testing.T) {
	const (
		head  = "```\nState 1: <Initial predicate>\n/\\ x = 0\n/\\ y = 0\n/\\ z = 0\n\nState 2: <Go line 1, col 1 to line 1, col 9 of module M>\n"
		quote = "```\n/\\ x' = x\n```\n"
	)
	for input, want := range map[string]string{
		"misread/ticket.md":                                                  "level = 5; valve = open",
		head + "/\\ x = 1\n```\n" + quote:                                    "x = 1; y = 0; z = 0",
		head + "/\\ x = 1\n```\nIt needs\n```\n/\\ y = 9\n```\n":             "x = 1; y = 0; z = 0",
		head + "/\\ x = 0\n/\\ y = 1\n```\nThe rest:\n```\n/\\ z = 2\n```\n": "x = 0; y = 1; z = 2",
	} {
		if got := valuesAt(t, openInput(t, input), 1); got != want {
			t.Errorf("got %q, want %q in\n%s", got, want, input)
		}
	}
}

func TestThreadsAreProcesses(t *testing.T) {
	for _, c := range []struct {
		names []string
		oldID string // in release 0.8
	}{
		{[]string{"threads.ndjson"}, "37a62094e82f20ecebaa"},
		{[]string{"thread-0.ndjson", "thread-1.ndjson"}, "117793fd1bec6d535d11"},
	} {
		var files []recorded.File
		for _, name := range c.names {
			files = append(files, recorded.File{Name: name, Content: file(t, "misread/"+name).Content})
		}
		var earlier []string
		s, err := recorded.OpenWith(t.Context(), files, recorded.Options{NoteEarlierHash: func(hash string) { earlier = append(earlier, hash) }})
		if err != nil {
			t.Fatal(err)
		}
		if !slices.Contains(earlier, c.oldID) {
			t.Errorf("%v: the earlier IDs %v lack %s", c.names, earlier, c.oldID)
		}
		const want = "Claim(0) Claim(1) Fill(1) Fill(0)"
		for _, id := range []string{strings.TrimPrefix(s.ID, recorded.Prefix), c.oldID} {
			if stored, err := recorded.OpenStored(t.Context(), id, files); err != nil {
				t.Errorf("opening %v under the ID %s failed: %v", c.names, id, err)
			} else if got := labels(replayed(stored)); got != want {
				t.Errorf("%v, stored as %s, has %q, want %q", c.names, id, got, want)
			}
		}
	}
	transactions := repeat(40, "\n", func(i int) string { return fmt.Sprintf(`{"event":"put","tid":%d}`, i/2) })
	got := labels(replayed(openText(t, transactions)))
	if want := strings.TrimSpace(strings.Repeat("put ", 40)); got != want {
		t.Errorf("a tid with many short-lived values names no thread: the steps are %q, want %q", got, want)
	}
}

func TestShiVizKeepsTheClocksOfALog(t *testing.T) {
	const ping = `,"m":{"type":"ping","from":"a","to":"b"}}` + "\n"
	for _, c := range []struct{ input, want string }{
		{
			input: "misread/clocks.ndjson",
			want:  `{"ash":1} {"elm":1} {"ash":2} {"ash":1,"elm":2}`,
		},
		{
			input: `{"node":"a","event":"x"}` + "\n" +
				`{"node":"b","event":"y"}`,
			want: `{"a":1} {"b":1}`,
		},
		{
			input: `{"node":"0","event":"x","clock":[1,0]}` + "\n" +
				`{"node":"0","event":"x","clock":[2,0]}` + "\n" +
				`{"node":"1","event":"y","clock":[1,1]}`,
			want: `{"0":1} {"0":2} {"0":1,"1":1}`,
		},
		{
			input: `{"node":"a","event":"send","vc":{"a":1}` + ping +
				`{"node":"a","event":"send","vc":{"a":2}` + ping +
				`{"node":"b","event":"recv","vc":{"a":2,"b":1}` + ping,
			want: `{"a":1} {"a":2} {"a":2,"b":1}`,
		},
	} {
		lines := strings.Split(strings.TrimSpace(exported(t, "shiviz", openInput(t, c.input))), "\n")[2:]
		if got := repeat(len(lines), " ", func(i int) string { return strings.Fields(lines[i])[1] }); got != c.want {
			t.Errorf("the clocks are %s, want %s for\n%s", got, c.want, c.input)
		}
	}
}

func TestShortenedNamesDiffer(t *testing.T) {
	run := replayed(opened(t, "misread/long-names.ndjson"))
	for step, end := range []string{"west-0]", "west-1]", "west-2]"} {
		if path := sceneAt(t, run, step+1).Edits[0].Path; !strings.HasSuffix(path, end) {
			t.Errorf("step %d changes %s, want a path that ends in %s", step+1, path, end)
		}
	}
	const host = "ozone-datanode-storage-pool-west-"
	for _, ends := range [][2]string{{"0.svc.cluster.local", "1.svc.cluster.local"}, {"alpha", "beta"}} {
		run = replayed(openText(t, tlcTrace(`: x = <<"`+host+ends[0]+`">>`, `Next: x = <<"`+host+ends[1]+`">>`)))
		if m := sceneAt(t, run, 1).Nodes[0].Places[0].Tree.Members[0]; !strings.Contains(m.Was, "west-"+ends[0][:1]) {
			t.Errorf("%s is shown as %s, want it to contain %s", host+ends[0], m.Was, "west-"+ends[0][:1])
		}
	}
}
