//go:build long

package cli

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/cmd/viz/cli/internal/app"
)

// readDocuments returns the text of each document of this repository, by its file.
func readDocuments(t *testing.T) map[string]string {
	t.Helper()
	all := map[string]string{}
	for _, pattern := range []string{"../../../*.md", "../../../docs/*.md", "../../../engine/*.md", "../../../scenarios/*/*.md"} {
		files, err := filepath.Glob(pattern)
		if err != nil || len(files) == 0 {
			t.Fatalf("%s has no documents: %v", pattern, err)
		}
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			all[filepath.ToSlash(file)] = string(text)
		}
	}
	return all
}

// readManual returns the pages of docs that are for users, as one text.
func readManual(t *testing.T) (text string) {
	t.Helper()
	all := readDocuments(t)
	for _, name := range []string{"using", "teaching", "terminal", "opening-files", "publishing"} {
		page, ok := all["../../../docs/"+name+".md"]
		if !ok {
			t.Fatalf("docs has no %s.md", name)
		}
		text += page
	}
	return text
}

// TestDocumentLinks checks that each link to a file of this repository leads to one, and to its heading.
func TestDocumentLinks(t *testing.T) {
	link := regexp.MustCompile(`\]\(([^)\s]+)\)`)
	all := readDocuments(t)
	for file, text := range all {
		for _, m := range link.FindAllStringSubmatch(text, -1) {
			if strings.Contains(m[1], "://") {
				continue
			}
			to, anchor, _ := strings.Cut(m[1], "#")
			target := filepath.Join(filepath.Dir(file), cmp.Or(to, filepath.Base(file)))
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s links to %s: %v", file, to, err)
			} else if anchor != "" && !slices.Contains(anchors(all[filepath.ToSlash(target)]), anchor) {
				t.Errorf("%s links to %s, which is no heading", file, m[1])
			}
		}
	}
}

// anchors returns the name that GitHub gives each heading of a document.
func anchors(text string) (all []string) {
	punctuation := regexp.MustCompile(`[^\pL\pN _-]`)
	for _, heading := range regexp.MustCompile(`(?m)^#+ (.*)`).FindAllStringSubmatch(text, -1) {
		all = append(all, strings.ReplaceAll(punctuation.ReplaceAllString(strings.ToLower(heading[1]), ""), " ", "-"))
	}
	return all
}

var (
	codeBlock    = regexp.MustCompile("(?ms)^```[a-z]+\n(.*?)^```")
	shellComment = regexp.MustCompile(`(^|\s)#.*`)
	shellWord    = regexp.MustCompile(`'[^']*'|"[^"]*"|[^\s'"]+`)
)

// commandLines returns the arguments of each call of viz in the code blocks of a document.
func commandLines(text string) [][]string {
	var all [][]string
	for _, block := range codeBlock.FindAllStringSubmatch(text, -1) {
		for line := range strings.Lines(strings.ReplaceAll(block[1], "\\\n", " ")) {
			words := shellWord.FindAllString(shellComment.ReplaceAllString(line, ""), -1)
			at := slices.IndexFunc(words, func(w string) bool { return w == "viz" || strings.HasSuffix(w, "/viz") })
			if at < 0 || at > 0 && slices.Contains([]string{"install", "build", "test", "-o"}, words[at-1]) {
				continue
			}
			words = words[at+1:]
			if end := slices.IndexFunc(words, func(w string) bool { return strings.ContainsAny(w[:1], "|>&;<") }); end >= 0 {
				words = words[:end]
			}
			for i, w := range words {
				words[i] = strings.Trim(w, `'"`)
			}
			all = append(all, words)
		}
	}
	return all
}

// TestDocumentCommands parses each call of viz in all documents and in the Pages workflow. It runs
// those that need no file and no server, and ends searches early.
func TestDocumentCommands(t *testing.T) {
	short := map[string][]string{"viz step": {"--json"}, "viz list": nil, "viz check": {"--max-states", "200"}}
	ran := map[string]bool{}
	workflow, err := os.ReadFile("../../../.github/workflows/pages.yml")
	if err != nil {
		t.Fatal(err)
	}
	documents := readDocuments(t)
	documents["pages.yml"] = "```yaml\n" + strings.ReplaceAll(string(workflow), "$ADDRESS", "https://example.org/fork") + "```"
	for file, text := range documents {
		for _, args := range commandLines(text) {
			root := rootCommand(&app.Program{Scenarios: testScenarios()})
			root.InitDefaultHelpCmd()
			root.InitDefaultCompletionCmd()
			cmd, rest, err := root.Find(args)
			if err == nil {
				err = cmd.ParseFlags(rest)
			}
			if err == nil {
				err = cmd.ValidateArgs(cmd.Flags().Args())
			}
			if err != nil {
				t.Errorf("%s: viz %s: %v", file, strings.Join(args, " "), err)
				continue
			}
			more, runs := short[cmd.CommandPath()]
			if !runs || cmd.Flags().Changed("file") || ran[strings.Join(args, " ")] {
				continue
			}
			ran[strings.Join(args, " ")] = true
			if cmd.Flags().Changed("simulate") {
				more = []string{"--simulate", "20"} // the last one counts
			}
			if r := runViz(append(args, more...)...); r.code == exitUsage || r.code == exitPanic {
				t.Errorf("%s: viz %s exits with %d, want no usage error or panic: %s", file, strings.Join(args, " "), r.code, r.stderr)
			}
		}
	}
	if len(ran) == 0 {
		t.Error("no document has a command that was run")
	}
}
