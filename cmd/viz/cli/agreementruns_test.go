//go:build long

package cli

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// judgedRun has the keys with which JSON judges a run. An export has only the first three.
type judgedRun struct {
	Status  string
	Outcome struct{ Now, End string }
	Verdict struct{ Kind, Sign, Label string }

	Ahead []string
}

// A comparison has the page of a run, and compares other outputs with it.
type comparison struct {
	*testing.T
	link     string
	server   pageServer
	searches *sharedSearches
	boxes    []pageBox
	own      pageBox
}

func newComparison(t *testing.T, server pageServer, link string) comparison {
	t.Helper()
	boxes := readBoxes(server.settledPage(t, link))
	return comparison{T: t, link: link, server: server, searches: newSharedSearches(t), boxes: boxes, own: ownBox(t, link, boxes)}
}

// compareOutputs checks that JSON, the terminal, the exit status and the exports give a run the verdict of its page.
func compareOutputs(t *testing.T, server pageServer, link string) {
	t.Helper()
	c := newComparison(t, server, link)
	asJSON := c.viz("step", "--json")
	asText := c.viz("step")
	judged := c.decode(asJSON.stdout)

	wantSame(t, link, "the server's JSON", server.get(t, link, "application/json"), asJSON.stdout)
	wantSame(t, link, "the sign in JSON", judged.Verdict.Sign, c.own.sign)
	wantSame(t, link, "the label in JSON", judged.Verdict.Label, c.own.label)
	c.compareEnd(judged)
	c.compareText("viz step", asText.stdout)
	wantSame(t, link, "the exit status with --json", asJSON.code, asText.code)
	c.compareExitStatus(asText.code, judged)
	c.compareJSONExports(judged)
	c.compareTextExports(asText.stdout)
}

// compareRetellings checks that --brief and the saved page have the boxes of a run's page.
func compareRetellings(t *testing.T, server pageServer, link string) {
	t.Helper()
	c := newComparison(t, server, link)
	c.compareText("--brief", c.viz("step", "--brief").stdout)

	saved := server.get(t, subpage(link, "embed"), "text/html")
	saved = fromStep.ReplaceAllString(saved, "rom here") // a saved page shows its boxes at other steps too
	savedBoxes := readBoxes(saved)
	if len(savedBoxes) != len(c.boxes) {
		t.Fatalf("%s: the saved page has %d boxes, want %d", link, len(savedBoxes), len(c.boxes))
	}
	for i, b := range savedBoxes {
		wantSame(t, link, "a box of the saved page", b.signedSentence(), c.boxes[i].signedSentence())
	}
}

var fromStep = regexp.MustCompile(`rom step \d+`) // with a capital F or without

// wantSame fails unless an output of a link, which what names, has the value that the page or another output has.
func wantSame[T comparable](t *testing.T, link, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: %s differs (-want +got):\n%.1000s", link, what, cmp.Diff(want, got))
	}
}

// viz runs a command on the link.
func (c comparison) viz(command string, flags ...string) commandResult {
	return c.searches.runViz(c.T, testScenarios, append([]string{command, c.link, "--base", pageBase}, flags...)...)
}

func (c comparison) decode(text string) (j judgedRun) {
	c.Helper()
	if err := json.Unmarshal([]byte(text), &j); err != nil {
		c.Fatalf("%s: decoding %.100q: %v", c.link, text, err)
	}
	return j
}

// compareText checks that a text has each box.
func (c comparison) compareText(what, text string) {
	c.Helper()
	text = strings.Join(strings.Fields(text), " ")
	for _, b := range c.boxes {
		if want := b.title + ": " + b.signedSentence(); !strings.Contains(text, want) {
			c.Errorf("%s: the text of %s lacks the box %q", c.link, what, want)
		}
	}
}

// compareEnd checks that outcome.end does not contradict the box at the last step of a run.
func (c comparison) compareEnd(judged judgedRun) {
	c.Helper()
	if judged.Ahead != nil {
		return
	}
	var impossible []string
	switch {
	case c.own.sign == "✕":
		impossible = []string{"well", "dormant", "waiting", "stalled", "undone"}
	case c.own.sign == "✓":
		impossible = []string{"harm", "open", "waiting", "stalled", "undone"}
	case strings.HasPrefix(c.own.label, "waits for"):
		impossible = []string{"well", "harm"}
	}
	if slices.Contains(impossible, judged.Outcome.End) {
		c.Errorf("%s: outcome.end is %q, although the box says %q", c.link, judged.Outcome.End, c.own.signedSentence())
	}
}

// compareExitStatus checks the exit status of viz step at the last step of a run. Earlier, a box and the status may be
// about steps that are not printed.
func (c comparison) compareExitStatus(code int, judged judgedRun) {
	c.Helper()
	if judged.Ahead != nil {
		return
	}
	want := exitOK
	if c.own.sign == "✕" || judged.Status == "violated" {
		want = exitViolated
	}
	wantSame(c.T, c.link, "the exit status", code, want)
}

func (c comparison) compareJSONExports(step judgedRun) {
	c.Helper()
	for what, text := range map[string]string{
		"viz export --json":        c.viz("export", "--json").stdout,
		"the server's JSON export": c.server.get(c.T, subpage(c.link, "export")+"&format=json", "*/*"),
	} {
		exported := c.decode(text)
		wantSame(c.T, c.link, "the status in "+what, exported.Status, step.Status)
		wantSame(c.T, c.link, "the outcome in "+what, exported.Outcome, step.Outcome)
		wantSame(c.T, c.link, "the verdict in "+what, exported.Verdict, step.Verdict)
	}
}

var (
	madeInExport    = regexp.MustCompile(`(?m)^made: .*$`)
	verdictInExport = regexp.MustCompile(`(?m)^verdict: (.*)$`)
	endingInExport  = regexp.MustCompile(`(?m)^ending [^:]*: (.*)$`)
	endingInStep    = regexp.MustCompile(`(?m)^ending: (.*)$`)
)

// compareTextExports checks the head of a text export. It always has endings. If the boxes give outlooks instead, the
// text of viz step has the ending in a line of its own.
func (c comparison) compareTextExports(step string) {
	c.Helper()
	text := madeInExport.ReplaceAllString(c.viz("export").stdout, "")
	served := madeInExport.ReplaceAllString(c.server.get(c.T, subpage(c.link, "export"), "*/*"), "")
	wantSame(c.T, c.link, "the server's text export", served, text)
	wantSame(c.T, c.link, "the verdict of the text export", firstGroup(verdictInExport, text), strings.TrimSpace(c.own.sign+" "+c.own.label))

	ending := firstGroup(endingInExport, text)
	inStep := firstGroup(endingInStep, step)
	if inStep == "" {
		wantSame(c.T, c.link, "the ending of the text export", ending, c.own.signedSentence())
	} else {
		wantSame(c.T, c.link, "the ending in viz step", inStep, ending)
	}
}

// firstGroup returns what the group of a pattern first matches in a text, or "".
func firstGroup(pattern *regexp.Regexp, text string) string {
	if m := pattern.FindStringSubmatch(text); m != nil {
		return m[1]
	}
	return ""
}
