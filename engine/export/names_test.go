package export_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine/address"
	"interleave/engine/recorded"
)

// openedRun returns the run of some files of another tool.
func openedRun(t testing.TB, texts ...string) address.Address {
	t.Helper()
	var files []recorded.File
	for _, text := range texts {
		files = append(files, recorded.File{Content: []byte(text)})
	}
	s, err := recorded.Open(files)
	if err != nil {
		t.Fatal(err)
	}
	return address.Of(s, s.Default(), s.Run)
}

// pingLog returns a log in which one process sends a message to another.
func pingLog(sender, receiver string) string {
	const log = `{"node": "A", "event": "start", "x": 1}
{"node": "B", "event": "start", "x": 2}
{"node": "A", "event": "send", "msg": {"src": "A", "dest": "B", "type": "Ping"}}
{"node": "B", "event": "recv", "msg": {"src": "A", "dest": "B", "type": "Ping"}}`
	return strings.NewReplacer(`"A"`, `"`+sender+`"`, `"B"`, `"`+receiver+`"`).Replace(log)
}

// distinctMatches returns the different texts that the first group of a pattern matches, in their order.
func distinctMatches(pattern, text string) (all []string) {
	for _, m := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		if !slices.Contains(all, m[1]) {
			all = append(all, m[1])
		}
	}
	return all
}

func TestProcessesStayApart(t *testing.T) {
	for _, names := range [][2]string{{"лидер", "реплика"}, {"主", "副"}, {"a b", "a-b"}, {"a b", "a  b"}, {"n.1", "n_1"}} {
		a := openedRun(t, pingLog(names[0], names[1]))
		diagram := file(t, "mermaid", a).Content
		ids := distinctMatches(`participant (\w+) as`, diagram)
		if len(ids) != 2 {
			t.Errorf("%q are the participants %q in Mermaid, want two", names, ids)
		} else if arrow := ids[0] + "->>" + ids[1] + ": Ping"; !strings.Contains(diagram, arrow) {
			t.Errorf("the diagram of %q lacks %q:\n%s", names, arrow, diagram)
		}
		if hosts := distinctMatches(`(?m)^(\S+) \{`, file(t, "shiviz", a).Content); len(hosts) != 2 {
			t.Errorf("%q are the hosts %q in ShiViz, want two", names, hosts)
		}
	}
}

func TestShiVizKeepsANameThatIsOneWord(t *testing.T) {
	hosts := distinctMatches(`(?m)^(\S+) \{`, file(t, "shiviz", openedRun(t, pingLog("a b", "a-b"))).Content)
	if want := []string{"a-b_2", "a-b"}; !slices.Equal(hosts, want) {
		t.Errorf("the hosts are %q, want %q", hosts, want)
	}
}

func TestNamesAreTextInMermaid(t *testing.T) {
	for name, want := range map[string]string{
		"Foo$$anon$$Lambda": "Foo#36;#36;anon#36;#36;Lambda", // a formula
		"wrap: it":          "wrap#58; it",                   // an option
		"nowrap:it":         "nowrap#58;it",
		"style a:#fff; x":   "style a#58;#35;fff#59; x", // a style, whose last semicolon Mermaid removes
		"om1: leader":       "om1: leader",
	} {
		if diagram := file(t, "mermaid", openedRun(t, pingLog(name, "b"))).Content; !strings.Contains(diagram, " as "+want+"\n") {
			t.Errorf("the diagram does not write %q as %q:\n%s", name, want, diagram)
		}
	}
}
