package recorded_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/engine/recorded"
	"interleave/engine/traceinfo"
)

// logFiles returns a file for each pair of a name and a text.
func logFiles(namesAndTexts ...string) (files []recorded.File) {
	for pair := range slices.Chunk(namesAndTexts, 2) {
		files = append(files, recorded.File{Name: pair[0], Content: []byte(pair[1])})
	}
	return files
}

// story returns the steps, the messages and the last values of a run.
func story(t *testing.T, files []recorded.File) string {
	t.Helper()
	s, err := recorded.Open(files)
	if err != nil {
		t.Fatal(err)
	}
	run := replayed(s)
	return fmt.Sprint(labels(run), "\n", flights(run), "\n", run.View(run.Len()).Values())
}

// randomLog returns the lines of a run in which equal messages are common, and those of each node.
func randomLog(rng *rand.Rand, stamp func(step int) string) (whole string, parts []string) {
	type message struct{ from, to, term int }
	var network []message
	parts = make([]string, 2+rng.IntN(4))
	for step := range 20 + rng.IntN(60) {
		m := message{from: step % len(parts), term: rng.IntN(3)}
		m.to = (m.from + 1 + rng.IntN(len(parts)-1)) % len(parts)
		node := m.from
		event := "send"
		if i := rng.IntN(2*len(network) + 1); i < len(network) && step >= len(parts) {
			m = network[i]
			network = slices.Delete(network, i, i+1)
			node = m.to
			event = "recv"
		} else {
			network = append(network, m)
		}
		line := fmt.Sprintf(stamp(step)+`"node":"n%d","event":%q,"msg":{"from":"n%d","to":"n%d","type":"beat","term":%d}}`+"\n", node, event, m.from, m.to, m.term)
		whole += line
		parts[node] += line
	}
	return whole, parts
}

func TestPartsOfALogGiveTheWhole(t *testing.T) {
	stamps := []func(int) string{
		func(n int) string { return fmt.Sprintf(`{"ts":"2026-03-01T09:%02d:%02d.5Z",`, n/60, n%60) },
		func(n int) string { return fmt.Sprintf(`{"time":"2026-03-01T%02d:00:00.%03d+%02d:00",`, 9+n%3, n, n%3) },
		func(n int) string { return fmt.Sprintf(`{"timestamp":%d,`, 1772355600000000000+n) },
		func(n int) string { return fmt.Sprintf(`{"t":%.2f,`, float64(n)/4) },
		func(n int) string { return fmt.Sprintf(`{"lamport":%d,`, n) },
		func(n int) string { return fmt.Sprintf(`2026-03-01 09:00:00,%03d {`, n) },
	}
	for seed := range 30 {
		rng := rand.New(rand.NewPCG(uint64(seed), 84))
		whole, parts := randomLog(rng, stamps[seed%len(stamps)])
		rng.Shuffle(len(parts), func(i, j int) { parts[i], parts[j] = parts[j], parts[i] })
		var files []recorded.File
		for i, part := range parts {
			files = append(files, logFiles(fmt.Sprint(i, ".log"), part)...)
		}
		want := story(t, logFiles("all.log", whole))
		if got := story(t, files); got != want {
			t.Fatalf("seed %d: the parts give\n%s\nwant\n%s", seed, got, want)
		}
		if got := story(t, logFiles("joined.log", strings.Join(parts, ""))); got != want {
			t.Fatalf("seed %d: their concatenation gives\n%s\nwant\n%s", seed, got, want)
		}
		checkWarnings(t, openText(t, whole))
	}
}

// logOf returns a log. Each line is "node event fields", and send and recv carry a ping from a to b.
func logOf(lines ...string) string {
	return repeat(len(lines), "", func(i int) string {
		words := strings.SplitN(lines[i]+" ", " ", 3)
		fields := strings.ReplaceAll(strings.TrimSpace(words[2]), "@", `"ts":"2026-03-01T09:00:0`)
		if words[1] == "send" || words[1] == "recv" {
			fields = strings.TrimPrefix(fields+`,"m":{"from":"a","to":"b","type":"ping"}`, ",")
		}
		return strings.ReplaceAll(fmt.Sprintf(`{"node":%q,"event":%q,%s}`+"\n", words[0], words[1], fields), ",}", "}")
	})
}

func TestOrderOfLogs(t *testing.T) {
	one := func(lines ...string) []recorded.File { return logFiles("run.log", logOf(lines...)) }
	with := func(f recorded.Fields, files []recorded.File) []recorded.File { return append(files, f.File()) }
	for name, c := range map[string]struct {
		files    []recorded.File
		want     string
		warnings []string
	}{
		"a file for each node": {
			files: []recorded.File{file(t, "misread/node-a.ndjson"), file(t, "misread/node-b.ndjson")},
			want:  "send(a) recv(b) send(b) recv(a)",
		},
		"joined": {
			files:    []recorded.File{file(t, "misread/joined.ndjson")},
			want:     "send(a) recv(b) send(b) recv(a)",
			warnings: []string{"goes back in line 3. The lines are put in order."},
		},
		"a clock that is behind": {
			files:    logFiles("a", logOf(`a send @5Z"`), "b", logOf(`b recv @1Z"`, `b x @2Z"`)),
			want:     "send(a) recv(b) x(b)",
			warnings: []string{"Line 1 of b has an earlier time"},
		},
		"a true order with such a clock": {
			files:    one(`a send @5Z"`, `b recv @1Z"`, `a x @6Z"`),
			want:     "send(a) recv(b) x(a)",
			warnings: []string{"goes back in line 2. The lines keep"},
		},
		"equal times": {
			files:    one(`b recv @1Z"`, `a send @1Z"`),
			want:     "send(a) recv(b)",
			warnings: []string{"received before it is sent"},
		},
		"newest first": {
			files:    one(`a z @3Z"`, `b y @2Z"`, `a x @1Z"`),
			want:     "x(a) y(b) z(a)",
			warnings: []string{"put in order"},
		},
		"a clock that is reset": {
			files:    one(`a x @3Z"`, `b y @4Z"`, `a z @1Z"`, `b w @5Z"`),
			want:     "x(a) y(b) z(a) w(b)",
			warnings: []string{"goes back in line 3. The lines keep"},
		},
		"sorted on request": {
			files:    with(recorded.Fields{Time: "ts"}, one(`a x @3Z"`, `b y @4Z"`, `a z @1Z"`, `b w @5Z"`)),
			want:     "z(a) x(a) y(b) w(b)",
			warnings: []string{"put in order"},
		},
		"kept on request": {
			files:    with(recorded.Fields{Time: "none"}, one(`b recv @2Z"`, `a send @1Z"`)),
			want:     "recv(b) send(a)",
			warnings: []string{"Line 1 receives a message that only a later line sends"},
		},
		"vector clocks": {
			files:    one(`b y "vc":{"a":1,"b":1}`, `c w "vc":{"c":3}`, `a x "vc":{"a":1}`, `b z "vc":{"a":1,"b":3}`),
			want:     "x(a) y(b) w(c) z(b)",
			warnings: []string{"vc goes back in line 3"},
		},
		"shuffled, with clocks": {
			files:    one(`a z "p":{"vc":{"a":3,"b":1}}`, `b y "p":{"vc":{"a":1,"b":1}}`, `a x "p":{"vc":{"a":1}}`),
			want:     "x(a) y(b) z(a)",
			warnings: []string{"p.vc goes back in lines 2 and 3"},
		},
		"concurrent clocks": {
			files: one(`b y "vc":{"b":5}`, `a x "vc":{"a":1}`),
			want:  "y(b) x(a)",
		},
		"a Lamport clock lags": {
			files: one(`a x "clock":5`, `b y "clock":1`, `a z "clock":6`),
			want:  "x(a) y(b) z(a)",
		},
		"no times": {
			files:    one("b recv", "a send"),
			want:     "recv(b) send(a)",
			warnings: []string{"Line 1 receives a message that only a later line sends"},
		},
		"files without times": {
			files:    logFiles("1", logOf("b w", "b recv"), "2", logOf("a x", "a send")),
			want:     "x(a) send(a) w(b) recv(b)",
			warnings: []string{"without a time"},
		},
		"rotated files": {
			files: logFiles("a.log", logOf(`a z @3Z"`), "a.log.1", logOf(`a x @1Z"`, `a y @2Z"`)),
			want:  "x(a) y(a) z(a)",
		},
		"named by their files": {
			files: logFiles("node-a.log", `{"ts":2,"event":"y"}`, "node-b.log", `{"ts":1,"event":"x"}`),
			want:  "x(b) y(a)",
		},
	} {
		t.Run(name, func(t *testing.T) {
			s, err := recorded.Open(c.files)
			if err != nil {
				t.Fatal(err)
			}
			if got := labels(replayed(s)); got != c.want {
				t.Errorf("the steps are %s, want %s", got, c.want)
			}
			checkWarnings(t, s, c.warnings...)
			slices.Reverse(c.files)
			stored, err := recorded.OpenStored(t.Context(), strings.TrimPrefix(s.ID, recorded.Prefix), c.files)
			if err != nil || labels(replayed(stored)) != c.want {
				t.Errorf("stored in another order, the files give another run: %v", err)
			}
		})
	}
}

func TestStoredFilesGetTheCorrectedOrder(t *testing.T) {
	const want = "send(a) recv(b) send(b) recv(a)"
	for _, files := range [][]recorded.File{
		{file(t, "misread/joined.ndjson")},
		{file(t, "misread/node-a.ndjson"), file(t, "misread/node-b.ndjson")},
	} {
		old, err := recorded.OpenStored(t.Context(), recorded.Hash(files), files)
		if err != nil {
			t.Fatal(err)
		}
		if got := labels(replayed(old)); got != want || !traceinfo.Of(old).Reread {
			t.Errorf("the stored steps are %s, and Reread = %v, want %s and true", got, traceinfo.Of(old).Reread, want)
		}
		if s, err := recorded.Open(files); err != nil || s.ID == old.ID {
			t.Errorf("a new upload has the same ID, or fails: %v", err)
		}
	}
	// Release 0.5 gave this log an ID of its own, for the lines that it keeps.
	const line = `{"ts":%d,"id":%d,"src":%q,"dest":"n","type":"put"}` + "\n"
	puts := fmt.Sprintf(line+line, 1772355602, 1, "a", 1772355601, 2, "b")
	files := logFiles("net.log", puts+`{"ts":1772355603,"src":"c","dest":"n","type":"get"}`)
	hash := recorded.Hash(append(files, recorded.File{Content: []byte("read as the lines with src and type")}))
	if old, err := recorded.OpenStored(t.Context(), hash, files); err != nil || labels(replayed(old)) != "put(b) put(a) get(c)" {
		t.Errorf("a log of release 0.5 has other steps: %v", err)
	}
}

func TestDifferentRunsAreRefusedByName(t *testing.T) {
	for want, files := range map[string][]recorded.File{
		"a.out and b.out have different runs, since they differ in x in state 2": logFiles(
			"a.out", tlcTrace(": x = 0", "A: x = 1"),
			"b.out", tlcTrace(": x = 0", "A: x = 2"),
		),
		"a.out and b.out have different runs, since one has 2 states": logFiles(
			"a.out", tlcTrace(": x = 0", "A: x = 1"),
			"b.out", tlcTrace(": x = 0"),
		),
		"a.log and b.log seem to have different runs": logFiles(
			"b.log", logOf(`a x "t":1`, `a y "t":3`),
			"a.log", logOf(`a x "t":1`, `a y "t":2`),
		),
	} {
		if _, err := recorded.Open(files); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the error is %v, want %s", err, want)
		}
	}
	for _, name := range []string{"commit-shipped", "commit-patched", "counter-racy", "token", "token-picture"} {
		checkWarnings(t, opened(t, name+".json", name+".out"))
	}
}

func TestNamedEnds(t *testing.T) {
	ends := recorded.Fields{Sender: "m.p", Receiver: "q"}
	for want, c := range map[string]struct {
		fields recorded.Fields
		text   string
	}{
		"a>b hi 1":     {ends, logOf(`a e "m":{"p":"a","q":"b","type":"hi"}`, "b e")},
		"b>a hi 1":     {ends, tlcTrace(": n = (a :> 0 @@ b :> 0); s = {}", `Next: s = {[type |-> "hi", p |-> b, q |-> a]}`)},
		"a>b Vote 1-2": {recorded.Fields{Sender: "peer", Receiver: "peer"}, logOf(`a sendVote "peer":"b"`, `b recvVote "peer":"a"`)},
	} {
		s, err := recorded.Open(append(logFiles("f", c.text), c.fields.File()))
		if err != nil {
			t.Fatal(err)
		}
		if got := flights(replayed(s)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
		_, err = recorded.Open(append(logFiles("f", c.text), recorded.Fields{Sender: "nobody"}.File()))
		if want := "nobody for --sender"; err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("an unknown field gives the error %v, want one with %q", err, want)
		}
	}
}
