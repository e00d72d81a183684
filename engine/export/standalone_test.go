package export_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/explore/results"
	"interleave/engine/patchspec"
	"interleave/engine/recorded"
	"interleave/engine/teach/notes"
	"interleave/engine/verdict/patch"
)

// The reader of an export has no server, so each export must say by itself what it shows.

// unreachable matches the name of a page, a tab or a menu that only the server has.
var unreachable = regexp.MustCompile(`\b(Check|Report|Help|Glossary|Settings|Share|[Tt]abs?|[Tt]he page has)\b`)

// unseen matches what a saved page hides at first: its folds, its other versions, its style and its scripts.
var unseen = regexp.MustCompile(`(?s)<details.*?</details>|<template>.*?</template>|<style>.*?</style>|<script.*?</script>`)

// code matches the parts of a saved page that have no words for a reader.
var code = regexp.MustCompile(`(?s)<style>.*?</style>|<script type="module">.*?</script>`)

// wordsInSight returns what a reader sees of an export without opening anything.
func wordsInSight(format, content string) string {
	if format == "html" {
		content = unseen.ReplaceAllString(content, "")
	}
	return shownText(unescaped.ReplaceAllString(content, "$1"))
}

func checkStandsAlone(t *testing.T, s *engine.Scenario, format, content string) {
	t.Helper()
	words := wordsInSight(format, content)
	result := patch.Of(s).Judge(results.FindInTable)
	want := []string{"a model of", patchspec.Words(s.AnswerText, patchspec.Caveat), result.Summary().String()}
	for _, f := range result.Findings {
		want = append(want, f.Text())
	}
	for _, text := range want {
		if !strings.Contains(words, text) {
			t.Errorf("%s lacks %q", format, text)
		}
	}
	if !strings.Contains(content, s.URL) {
		t.Errorf("%s does not link to %s", format, s.URL)
	}
	if name := unreachable.FindString(code.ReplaceAllString(content, "")); name != "" {
		t.Errorf("%s refers to %q, which its reader does not have", format, name)
	}
}

func TestRunsStandAlone(t *testing.T) {
	if !unreachable.MatchString("The patch has gaps: see Check.") {
		t.Error("a reference to Check passes")
	}
	testRunsStandAlone(t, shared()[:1])
}

// testRunsStandAlone saves each report's run. Its saved page has the patched run too, with all of its headlines.
func testRunsStandAlone(t *testing.T, cases []*engine.Scenario) {
	for _, s := range cases {
		t.Run(s.ID, func(t *testing.T) {
			for _, format := range []string{"html", "jira", "markdown"} {
				checkStandsAlone(t, s, format, file(t, format, at(t, s.ID, "p=report")).Content)
			}
		})
	}
}

func TestNotesStandAlone(t *testing.T) {
	draft := notes.Draft{Notes: []notes.Note{{At: "v=om1.wait.om2.wait&a=5&p=report", Title: "The end"}}}
	for _, format := range []string{"html", "jira", "markdown"} {
		checkStandsAlone(t, notedReport(), format, writeNotes(t, format, draft))
	}
}

func TestOpenedFileNamesItsSource(t *testing.T) {
	content, err := os.ReadFile("../recorded/testdata/commit-shipped.out")
	if err != nil {
		t.Fatal(err)
	}
	s, err := recorded.Open([]recorded.File{{Content: content}})
	if err != nil {
		t.Fatal(err)
	}
	for _, format := range []string{"html", "jira", "markdown"} {
		words := wordsInSight(format, file(t, format, address.Of(s, s.Default(), s.Run)).Content)
		if !strings.Contains(words, "TLC recorded (Commit)") || strings.Contains(words, "a model of") {
			t.Errorf("%s does not name its source:\n%s", format, words)
		}
	}
}

func TestStoryFollowsTheHeading(t *testing.T) {
	for _, format := range []string{"jira", "markdown"} {
		rest := file(t, format, at(t, "hdds-17458", "k=3&p=report")).Content
		for _, part := range []string{
			"A deleted bucket comes back",
			"Step 15: ✕",
			"The cause",
			"Patched: ✓",
			"scenario hdds-17458 · revision",
			" what happens ",
		} {
			var found bool
			_, rest, found = strings.Cut(rest, part)
			if !found {
				t.Fatalf("%s lacks %q, or has it too early", format, part)
			}
		}
	}
}

func TestStoryDoesNotEndWithItsStart(t *testing.T) {
	for query, want := range map[string]bool{"k=0&p=report": false, "k=15&p=report": true} {
		if got := strings.Contains(file(t, "jira", at(t, "hdds-17458", query)).Content, "replicas differ in"); got != want {
			t.Errorf("%s has the table of differences: %v", query, got)
		}
	}
}

func TestTextsWarnOfAnotherOrder(t *testing.T) {
	lucky := at(t, "hdds-17458", "v=om2.wait&p=report")
	patched := at(t, "hdds-17458", "p=patched")
	for _, format := range []string{"text", "jira", "markdown", "mermaid", "shiviz", "svg", "repro"} {
		const warning = "another run fails"
		if !strings.Contains(file(t, format, lucky).Content, warning) {
			t.Errorf("%s does not warn of a partial upgrade", format)
		}
		if strings.Contains(file(t, format, patched).Content, warning) {
			t.Errorf("%s warns although all nodes are patched", format)
		}
	}
}

func TestWikiTextsExplainTheirKeys(t *testing.T) {
	run := at(t, "hdds-16810", "p=missing")
	for format, wanted := range map[string][]string{
		"jira":     {"{{tree/b1c0}} is “Merkle tree: chunk 3”", "\n| tree/b1c0 | listed | not listed | listed |\n"},
		"markdown": {"`block/b0` is “BCSID of block 0”", "\n| block/b0 | 2 | no block | 1 |\n"},
	} {
		content := file(t, format, run).Content
		for _, text := range wanted {
			if !strings.Contains(content, text) {
				t.Errorf("%s lacks %q:\n%s", format, text, content)
			}
		}
	}
}

func TestWikiTextsNameTheirSettings(t *testing.T) {
	for query, want := range map[string]bool{"p=limit-order": true, "p=report": false} {
		if got := strings.Contains(file(t, "jira", at(t, "hdds-16810", query)).Content, "settings that differ"); got != want {
			t.Errorf("%s names settings: %v, want %v", query, got, want)
		}
	}
}

// Pandoc's reader of Jira markup shows the backslash of an escaped plus sign.
func TestJiraStoryNeedsNoBackslash(t *testing.T) {
	content := file(t, "jira", at(t, "hdds-17458", "p=patched")).Content
	if strings.Contains(content, `\`) || !strings.Contains(content, "(patch)") {
		t.Errorf("the text has a backslash, or does not mark the patch's effect:\n%s", content)
	}
}
