package static

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
)

// sources has the files from which the bundles are made.
var sources = os.DirFS(".")

// bundledSheets returns the style sheets that pages load, by name.
func bundledSheets(t *testing.T) map[string]string {
	t.Helper()
	sheets := map[string]string{}
	for address, content := range Load().All() {
		if path.Ext(address) == ".css" {
			sheets[path.Base(address)] = string(content)
		}
	}
	if len(sheets) < 4 {
		t.Fatalf("found %d style sheets, want at least 4", len(sheets))
	}
	return sheets
}

// TestImportsAreServed fails for an import that a browser could not load.
func TestImportsAreServed(t *testing.T) {
	imports := regexp.MustCompile(`\b(?:from|import)[ (]*["']\.\.?/([^"']+)`)
	a := Load()
	for name, file := range a.files {
		for _, match := range imports.FindAllSubmatch(file.content, -1) {
			if _, ok := a.files[string(match[1])]; !ok {
				t.Errorf("%s imports %s, which is not served", name, match[1])
			}
		}
	}
}

// A saved page has no server, and is pure ASCII.
func TestSavedFilesAreWhole(t *testing.T) {
	for _, name := range []string{"offline.js", "notes.js"} {
		if found := regexp.MustCompile(`\bimport[(.]`).FindString(Saved(name)); found != "" {
			t.Errorf("%s has %q, which a saved page cannot run", name, found)
		}
	}
	sheets := bundledSheets(t)
	sheets["offline.css"] = Saved("offline.css")
	for name, sheet := range sheets {
		if found := regexp.MustCompile(`[^[:ascii:]]`).FindString(sheet); found != "" {
			t.Errorf("%s has %q, want only ASCII", name, found)
		}
	}
}

func bundlesOf(contents map[string]string) fstest.MapFS {
	folder := fstest.MapFS{}
	for name, content := range contents {
		folder[name] = &fstest.MapFile{Data: []byte(content)}
	}
	return folder
}

// An edit renames the edited file and those that refer to it.
func TestFromRenamesOnlyWhatChanges(t *testing.T) {
	contents := map[string]string{"a.js": `import("./run/b.js")`, "b.js": "f()", "c.js": "g()"}
	before, err := From(bundlesOf(contents))
	if err != nil {
		t.Fatal(err)
	}
	contents["b.js"] = "h()"
	after, err := From(bundlesOf(contents))
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]bool{"a.js": true, "b.js": true, "c.js": false} {
		if got := after.Path(name) != before.Path(name); got != want {
			t.Errorf("%s has a new name: %v, want %v", name, got, want)
		}
	}
}

func TestFromReportsBrokenReferences(t *testing.T) {
	for _, c := range []struct{ name, file, content, culprit string }{
		{name: "missing lazy module", file: "a.js", content: `import("./unknown.js")`, culprit: "unknown.js"},
		{name: "cycle", file: "a.js", content: `import("./a.js")`, culprit: "cycle"},
		{name: "missing typeface", file: "a.css", content: `a{src:url(./unknown.woff2)}`, culprit: "unknown.woff2"},
	} {
		_, err := From(bundlesOf(map[string]string{c.file: c.content}))
		if err == nil || !strings.Contains(err.Error(), c.file) || !strings.Contains(err.Error(), c.culprit) {
			t.Errorf("%s: got %v, want an error that names %s and %s", c.name, err, c.file, c.culprit)
		}
	}
}

// The style sheets use only rules that a browser of early 2023 can read, or can skip without losing other
// rules.
func TestSheets(t *testing.T) {
	for name, sheet := range bundledSheets(t) {
		if strings.Contains(sheet, "@import") {
			t.Errorf("%s has an import that is not inlined", name)
		}
		for _, fault := range faults(sheet) {
			t.Errorf("%s has a rule that a browser of early 2023 would misread: %s", name, fault)
		}
	}
}

// TestSheetsKeepToTheDesignSystem looks for text sizes and colours that are no tokens, and for window
// widths other than the three that all pages share. The diagram scales its text and has its own colours.
func TestSheetsKeepToTheDesignSystem(t *testing.T) {
	names, err := fs.Glob(sources, "css/*/*.css")
	if err != nil || len(names) == 0 {
		t.Fatalf("found %d style sheets, %v; want at least one", len(names), err)
	}
	literal := regexp.MustCompile(`font(-size)?:[^;/]*\dpx|(?m)^ +[a-z][a-z-]*: [^;{}]*#[0-9a-f]{3,8}\b[^{};]*;`)
	width := regexp.MustCompile(`(?:@media|and|,) \(((?:min|max)-width: \w+)\)`)
	shared := regexp.MustCompile(`^(max-width: (700|1099|1599)|min-width: (701|1100|1600))px$`)
	for _, name := range names {
		if strings.HasPrefix(name, "css/stage/") {
			continue
		}
		sheet, _ := fs.ReadFile(sources, name) // Glob has found it
		if found := literal.Find(sheet); found != nil {
			t.Errorf("%s has %q in place of a token", name, found)
		}
		for _, m := range width.FindAllSubmatch(sheet, -1) {
			if !shared.Match(m[1]) {
				t.Errorf("%s asks for %s, want one of the shared widths: %s", name, m[1], shared)
			}
		}
	}
}

// faults looks for rules in rules, and for lists that a browser without :has or popovers drops as
// a whole.
func faults(sheet string) (all []string) {
	var open []string
	for {
		i := strings.IndexAny(sheet, "{}")
		if i < 0 {
			break
		}
		head := strings.TrimSpace(sheet[strings.LastIndexAny(sheet[:i], ";")+1 : i])
		if sheet[i] == '{' {
			if len(open) > 0 && !strings.HasPrefix(open[len(open)-1], "@") {
				all = append(all, head+" stands in the rule "+open[len(open)-1])
			}
			parts := selectors(head)
			for _, part := range []string{":has(", ":popover-open"} {
				if n := strings.Count(strings.Join(parts, ""), part); !strings.HasPrefix(head, "@") && n > 0 && n < len(parts) {
					all = append(all, head+" needs "+part+" for a part of its list")
				}
			}
			open = append(open, head)
		} else if len(open) == 0 {
			return append(all, "there is a brace too many")
		} else {
			open = open[:len(open)-1]
		}
		sheet = sheet[i+1:]
	}
	if len(open) > 0 {
		all = append(all, "there is a brace too few")
	}
	return all
}

// selectors takes a list apart, without what stands in brackets of :is and :where, which forgive.
func selectors(list string) []string { return splitOutsideBrackets(list, ",") }

func splitOutsideBrackets(list, separators string) (all []string) {
	depth := 0
	from := 0
	for i, c := range list + separators[:1] {
		switch {
		case c == '(' || c == '[':
			depth++
		case c == ')' || c == ']':
			depth--
		case strings.ContainsRune(separators, c) && depth == 0:
			all = append(all, list[from:i])
			from = i + 1
		}
	}
	return all
}

func TestAssetsAreLoadedOnce(t *testing.T) {
	if n := testing.AllocsPerRun(1, func() { Load() }); n > 0 {
		t.Errorf("a second Load allocates %v times, want 0", n)
	}
	clear(Load().All()[Load().Path("icon.svg")])
	if !strings.Contains(Content("icon.svg"), "<svg") {
		t.Error("a caller of All has changed the file for everybody")
	}
}
