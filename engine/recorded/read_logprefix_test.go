package recorded_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/recorded"
)

var stepProcess = regexp.MustCompile(`\((.*)\)$`)

// processesOf returns the process of each step of a log, or "-" for a step without one.
func processesOf(s *engine.Scenario) []string {
	var all []string
	for action := range strings.SplitSeq(actionsOf(s), "; ") {
		if m := stepProcess.FindStringSubmatch(action); m != nil {
			all = append(all, m[1])
		} else {
			all = append(all, "-")
		}
	}
	return all
}

func TestSamplesWithPrefixes(t *testing.T) {
	const hosts = "alpha beta alpha beta alpha beta"
	for _, c := range []struct {
		file, want string
		warnings   []string
	}{
		{file: "compose-names.log", want: "leader in leader in leader in"},
		{file: "host-port.log", want: "10.0.0.1:7001 10.0.0.1:7002 10.0.0.1:7001 10.0.0.1:7002"},
		{file: "journal-full.log", want: hosts},
		{file: "journal-german.log", want: hosts},
		{file: "journal-monotonic.log", want: hosts},
		{file: "journal-no-host.log", want: "raft-a raft-b raft-a raft-b raft-a raft-b"},
		{file: "journal-restart.log", want: "- - - - - -"},
		{file: "kubectl-no-times.log", want: "raft-0 raft-0 raft-0 raft-1 raft-1 raft-1", warnings: []string{"--timestamps"}},
		{file: "two-prefixes.log", want: "alder/om1 alder/om2 beech/om3 alder/om1"},
	} {
		t.Run(c.file, func(t *testing.T) {
			s := opened(t, "prefixes/"+c.file)
			if got := strings.Join(processesOf(s), " "); got != c.want {
				t.Errorf("the processes are %s, want %s", got, c.want)
			}
			checkWarnings(t, s, c.warnings...)
		})
	}
}

// prefixedLog returns a log with a line for each prefix.
func prefixedLog(prefixes ...string) string {
	return repeat(len(prefixes), "\n", func(i int) string { return fmt.Sprintf(`%s {"event": "put", "n": %d}`, prefixes[i], i) })
}

func TestUnclearWordsGetAWarning(t *testing.T) {
	for _, c := range []struct {
		name     string
		prefixes []string
		word     string // in the warning
		guessed  string
		chosen   string // with --process @prefix
	}{
		{name: "after the level", prefixes: []string{"INFO [n1]", "WARN [n2]", "INFO [n1]"}, word: "n1", guessed: "- - -", chosen: "n1 n2 n1"},
		{name: "blocks without a mark", prefixes: []string{"oak", "oak", "elm"}, word: "oak", guessed: "- - -", chosen: "oak oak elm"},
		{name: "bare numbers", prefixes: []string{"1", "2", "1"}, word: "1", guessed: "- - -", chosen: "1 2 1"},
		{
			name:     "a thread or a node in a container",
			prefixes: []string{"a | [x]", "a | [y]", "b | [x]", "a | [x]"},
			word:     "x", guessed: "a a b a", chosen: "a/x a/y b/x a/x",
		},
		{name: "a plain word", prefixes: []string{"oak", "elm", "oak"}, word: "oak", guessed: "oak elm oak", chosen: "oak elm oak"},
		{
			name:     "sentences",
			prefixes: []string{"voted", "became leader", "voted"},
			word:     "voted", guessed: "- - -", chosen: "voted became voted",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			log := prefixedLog(c.prefixes...)
			s := openText(t, log)
			if got := strings.Join(processesOf(s), " "); got != c.guessed {
				t.Errorf("the processes are %s, want %s", got, c.guessed)
			}
			namesWord := func(w string) bool { return strings.Contains(w, `"`+c.word+`"`) && strings.Contains(w, "--process") }
			if !slices.ContainsFunc(s.Warnings, namesWord) {
				t.Errorf("the warnings are %q, want one with %q and --process", s.Warnings, c.word)
			}

			s, err := recorded.Open([]recorded.File{recorded.Fields{Process: "@prefix"}.File(), {Content: []byte(log)}})
			if err != nil {
				t.Fatal(err)
			}
			if got := strings.Join(processesOf(s), " "); got != c.chosen {
				t.Errorf("with --process @prefix, the processes are %s, want %s", got, c.chosen)
			}
		})
	}
}

func TestEventInPrefixIsNoNode(t *testing.T) {
	s := openText(t, `Vote {"type": "vote"}`+"\n"+`Append {"type": "append"}`+"\n"+`Vote {"type": "vote"}`)
	if got, want := actionsOf(s), "vote; append; vote"; got != want {
		t.Errorf("the steps are %s, want %s", got, want)
	}
	checkWarnings(t, s)
}

func TestBlocksWithoutTimesGetAWarning(t *testing.T) {
	checkWarnings(t, openText(t, prefixedLog("a |", "a |", "b |")), "one node after another")
	checkWarnings(t, openText(t, prefixedLog("a |", "b |", "a |")))
	timed := prefixedLog("a | 10:00:01", "a | 10:00:02", "b | 10:00:03", "b | 10:00:04")
	checkWarnings(t, openText(t, timed))
}

// The IDs are those of release 0.23, which read these prefixes rightly.
func TestUnchangedPrefixesKeepTheirIDs(t *testing.T) {
	for prefix, marker := range map[string]string{
		"n#-1  | ":                          ", regrouped",
		"n#-1  | 09:00:0? INFO [NAME] ":     ", regrouped",
		"[pod/n#/server] ":                  ", regrouped",
		"May 04 09:00:0? NAME raftd[41#]: ": ", regrouped",
		"logs/NAME/app.log:1?:":             ", regrouped",
		"09:00:0? INFO NAME is done: ":      "",
		"09:00:0? main.go:4#: ":             "",
	} {
		files := []recorded.File{{Content: []byte(election(prefix, ""))}}
		got := openText(t, election(prefix, "")).ID
		if marker != "" {
			files = append(files, recorded.File{Content: []byte("read as " + marker)})
		}
		if want := recorded.Prefix + recorded.Hash(files); got != want {
			t.Errorf("with the prefix %q, the ID is %s, want %s", prefix, got, want)
		}
	}
}

// A prefixStyle writes the prefixes of a random log. In its layout, NODE stands for the node, and the other words in
// capitals for parts that name none.
type prefixStyle struct {
	layout   string
	names    string // the format of a node's name, for its number
	isMarked bool   // a tool's mark stands at the node, so nodes may come in blocks
}

func randomPrefixStyle(random *rand.Rand) prefixStyle {
	pick := func(choices ...string) string { return choices[random.IntN(len(choices))] }
	time := pick("", "10:00:SS ", "2027-01-09T10:00:SS.123Z ", "Sat 2027-01-09 10:00:SS CET ", "janv. 09 10:00:SS ", "Mär  9 10:00:SS ",
		"[  1SS.123456] ", "[2027-01-09 10:00:SS,123] ", "17000000SS ", "+SSms ")
	tail := pick("", "LEVEL ", "[LEVEL] [THREAD] ", "LEVEL THREAD raft.go:SS: ", "WAY ", "WAY PEER ", "term=TERM ", "level=LEVEL THREAD ")
	style := prefixStyle{names: pick("n%d", "raft-%d", "db%d.example.org", "10.0.0.%d", "10.0.0.1:700%d", "узел%d")}
	if style.isMarked = random.IntN(2) == 0; style.isMarked {
		style.layout = pick("NODE  | "+time, time+"NODE | ", "[pod/NODE/raft] "+time, time+"NODE raft[PID]: ", "NODE: "+time, "gate: NODE | "+time)
	} else {
		style.layout = pick("", "> ", "app ") + pick(time+"NODE ", "NODE "+time, time+"[NODE] ", time+"<NODE> ", time+"(NODE) ", time+"host=NODE ")
	}
	if strings.HasPrefix(style.layout, "[pod/") {
		style.names = strings.ReplaceAll(style.names, ":", "-") // the name of a pod has no colon
	}
	style.layout += tail
	return style
}

func (s prefixStyle) write(random *rand.Rand, line int, node string) string {
	pick := func(choices ...string) string { return choices[random.IntN(len(choices))] }
	return strings.NewReplacer(
		"NODE", node,
		"SS", fmt.Sprintf("%02d", line),
		"PID", fmt.Sprint(800+line/7), // each node restarts
		"LEVEL", pick("INFO", "INFO", "WARN", "debug", "SEVERE"),
		"THREAD", pick("main", "timer-1", "timer-2"),
		"WAY", pick("send", "recv"),
		"PEER", pick("p1", "p2"),
		"TERM", pick("1", "2"),
	).Replace(s.layout)
}

// Whatever stands around the name of a node, each line gets its node, and nothing else splits one.
func TestRandomPrefixesKeepNodesApart(t *testing.T) {
	random := rand.New(rand.NewPCG(5, 6))
	for range 400 {
		style := randomPrefixStyle(random)
		count := 1 + random.IntN(4)
		nodes := []int{0, count - 1, 0}
		for range 5 + random.IntN(20) {
			nodes = append(nodes, random.IntN(count))
		}
		if style.isMarked && random.IntN(2) == 0 {
			slices.Sort(nodes)
		}
		var prefixes, want []string
		for line, node := range nodes {
			name := fmt.Sprintf(style.names, node+2)
			prefixes = append(prefixes, style.write(random, line, name))
			if count == 1 {
				name = "-"
			}
			want = append(want, name)
		}
		log := prefixedLog(prefixes...)
		if got := processesOf(openText(t, log)); !slices.Equal(got, want) {
			t.Errorf("with the layout %q, the processes are %q, want %q in\n%s", style.layout, got, want, log)
		}
	}
}
