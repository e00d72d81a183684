package export_test

import (
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	table "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/text"

	"interleave/engine"
	"interleave/engine/address"
)

// eachTable is eachReport, and a run whose words are all signs.
func eachTable(t *testing.T, test func(*testing.T, address.Address, engine.Trace)) {
	eachReport(t, test)
	t.Run("signs", func(t *testing.T) {
		a := signed(t)
		test(t, a, engine.Replay(a.Setup.Machine(), a.Schedule).Finalized())
	})
}

// rows are the steps as a table has them: number, code and words, and under a step what is
// to be remarked of it.
func rows(trace engine.Trace) [][]string {
	rows := [][]string{{"step", "event", "what happens"}}
	for n := 1; n <= trace.Len(); n++ {
		rows = append(rows, []string{fmt.Sprint(n), trace.Event(n).Code, trace.Words(n).Sentence})
		for i, v := range trace.Steps[n].Properties {
			if v.Result == trace.Steps[n-1].Properties[i].Result {
				continue
			}
			switch {
			case v.Result == engine.Violated && v.Optional:
				rows = append(rows, []string{"", "", "○ " + v.Property + ", which this setup does not require: " + v.Reason})
			case v.Result == engine.Violated:
				rows = append(rows, []string{"", "", "✕ " + v.Property + ": " + v.Reason})
			case v.Result == engine.Reached:
				rows = append(rows, []string{"", "", "✓ " + v.Property + " reached"})
			default:
				rows = append(rows, []string{"", "", "✓ " + v.Property + " holds again"})
			}
		}
	}
	return rows
}

// A parser of GitHub's Markdown tables reads every step of the export back word for word.
func TestMarkdown(t *testing.T) {
	reader := goldmark.New(goldmark.WithExtensions(extension.GFM)).Parser()
	eachTable(t, func(t *testing.T, a address.Address, trace engine.Trace) {
		source := []byte(file(t, "markdown", a).Content)
		var got [][]string
		for n := reader.Parse(text.NewReader(source)).FirstChild(); n != nil && got == nil; n = n.NextSibling() {
			if n.Kind() != table.KindTable {
				continue
			}
			for row := n.FirstChild(); row != nil; row = row.NextSibling() {
				var cells []string
				for cell := row.FirstChild(); cell != nil; cell = cell.NextSibling() {
					cells = append(cells, words(cell, source))
				}
				got = append(got, cells)
			}
		}
		same(t, got, rows(trace))
	})
}

// words are the text of a node, without its markup.
func words(n ast.Node, source []byte) string {
	var b strings.Builder
	_ = ast.Walk(n, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if leaf, ok := n.(*ast.Text); ok && entering {
			b.Write(unescaped.ReplaceAll(leaf.Segment.Value(source), []byte("$1")))
		}
		return ast.WalkContinue, nil
	})
	return b.String()
}

// unescaped is a sign with the backslash that keeps it from meaning anything.
var unescaped = regexp.MustCompile(`\\([[:punct:]])`)

// The Jira table has every step word for word, when it is split into cells at the unescaped bars.
func TestJira(t *testing.T) {
	bar := regexp.MustCompile(`\|\|?`)
	eachTable(t, func(t *testing.T, a address.Address, trace engine.Trace) {
		var got [][]string
		_, steps, _ := strings.Cut(file(t, "jira", a).Content, "\n\n||")
		steps, _, _ = strings.Cut("||"+steps, "\n\n")
		for line := range strings.Lines(steps) {
			line = strings.ReplaceAll(strings.TrimSpace(line), `\|`, "\x00")
			var cells []string
			for _, c := range bar.Split(strings.Trim(line, "|"), -1) {
				c = strings.NewReplacer("{{", "", "}}", "").Replace(strings.TrimSpace(c))
				if strings.HasPrefix(c, "*") {
					c = strings.Trim(c, "*")
				}
				cells = append(cells, html.UnescapeString(unescaped.ReplaceAllString(strings.ReplaceAll(c, "\x00", "|"), "$1")))
			}
			got = append(got, cells)
		}
		same(t, got, rows(trace))
	})
}

// signs are those that mean something in one markup or another.
const signs = `a|b||c *d* _e_ __f__ <g> [h](i) {j} {{k}} $l$ #1 ~~m~~ \n^o^ !p! -q- +r+ ` + "`s` &amp; ??c?? (x) *"

// signed is a scenario of one event, whose words are all signs.
func signed(t *testing.T) address.Address {
	t.Helper()
	m := engine.Model[int8]{View: func(*int8, engine.Tallies) engine.View { return engine.View{} }, Actions: []engine.Action[int8]{{
		Name: "go", Key: "g", Label: "x", Each: engine.Each([]engine.Arg{{Name: "x", Short: "1"}}),
		Unless: func(*int8, engine.At) engine.Reason { return engine.Reason{} }, Do: func(*int8, engine.At, *engine.Recorder) {},
		Says: func(*int8, engine.At) engine.Words { return engine.Words{Sentence: signs, Brief: "x"} },
	}}}
	build := func(engine.Setup) engine.Machine { return engine.Compile(m) }
	s, err := engine.Scenario{ID: "signs", Issue: "S-1", Title: "signs", Area: "signs", Build: build}.Ready()
	if err != nil {
		t.Fatal(err)
	}
	return address.Of(s, s.Default(), engine.Schedule{"go:x"})
}

func same(t *testing.T, got, want [][]string) {
	t.Helper()
	for i := range max(len(got), len(want)) {
		if i >= len(got) || i >= len(want) || !slices.Equal(got[i], want[i]) {
			t.Fatalf("row %d of %d is %q, want of %d %q", i, len(got), got[min(i, len(got)-1)], len(want), want[min(i, len(want)-1)])
		}
	}
}
