package static

import (
	"cmp"
	"io/fs"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
)

// TestImportsAreServed fails for an import that a browser could not load.
func TestImportsAreServed(t *testing.T) {
	imports := regexp.MustCompile(`\b(?:from|import)[ (]*["']\./([^"']+)`)
	a := Load()
	for name, file := range a.files {
		for _, match := range imports.FindAllSubmatch(file.content, -1) {
			if _, ok := a.files[string(match[1])]; !ok {
				t.Errorf("%s imports %s, which is missing, closes a cycle, or is not in double quotes", name, match[1])
			}
		}
	}
}

// editedFolder returns a copy of the embedded files, with a text put before each named file. A file may be new.
func editedFolder(t *testing.T, additions map[string]string) fstest.MapFS {
	t.Helper()
	folder := fstest.MapFS{}
	err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			folder[name] = &fstest.MapFile{}
			folder[name].Data, err = files.ReadFile(name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	scripts, _ := newScriptFolder(files)
	for name, text := range additions {
		name = cmp.Or(scripts.paths[name], name)
		old, _ := files.ReadFile(name)
		folder[name] = &fstest.MapFile{Data: append([]byte(text+"\n"), old...)}
	}
	return folder
}

// TestFrom checks that an edit renames the scripts that import the edited one, that a new file is served and
// bundled, and that a missing file is an error.
func TestFrom(t *testing.T) {
	folder := editedFolder(t, map[string]string{
		"votes.js":      "import {\n  added as other,\n} from \"./page.extra.js\";\nconst route = \"./help\";",
		"page.extra.js": "export const added = 1;",
	})
	before := Load()
	after, err := From(folder)
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]bool{"votes.js": true, "room.js": true, "app.js": true, "page.js": false} {
		if got := after.Path(name) != before.Path(name); got != want {
			t.Errorf("%s has a new name: %v, want %v", name, got, want)
		}
	}
	for _, name := range []string{"page.extra.js", "app.js"} {
		if !regexp.MustCompile(`const added ?= ?1;`).Match(after.All()[after.Path(name)]) {
			t.Errorf("%s lacks the code of the new file", name)
		}
	}
	delete(folder, "js/teach/votes.js")
	if _, err := From(folder); err == nil {
		t.Error("a folder without votes.js is accepted")
	}
}

func TestFromReportsBrokenImports(t *testing.T) {
	for _, c := range []struct{ name, file, line, culprit string }{
		{name: "missing module", file: "votes.js", line: `import "./unknown.js";`, culprit: "unknown.js"},
		{name: "missing lazy module", file: "theme.js", line: `import("./unknown.js");`, culprit: "unknown.js"},
		{name: "module outside the folder", file: "votes.js", line: `import "../other/unknown.js";`, culprit: "unknown.js"},
		{name: "missing name in a bundle", file: "app.js", line: `import { unknown as root } from "./page.js";`, culprit: "unknown"},
		{name: "missing name elsewhere", file: "demo.js", line: `import { root, unknown } from "./page.js";`, culprit: "unknown"},
		{name: "second constant", file: "votes.js", line: `import { narrow, wide } from "./widths.js";`, culprit: "wide"},
		{name: "cycle", file: "votes.js", line: `import "./app.js";`, culprit: "cycle"},
		{name: "missing picture", file: "site.css", line: `a { background: url("./unknown.svg") }`, culprit: "unknown.svg"},
	} {
		_, err := From(editedFolder(t, map[string]string{c.file: c.line, "widths.js": "export const narrow = 700, wide = 1100;"}))
		if err == nil || !strings.Contains(err.Error(), c.file) || !strings.Contains(err.Error(), c.culprit) {
			t.Errorf("%s: got %v, want an error that names %s and %s", c.name, err, c.file, c.culprit)
		}
	}
}

func TestAddCSSFallbacks(t *testing.T) {
	for sheet, want := range map[string]string{
		`a::after{content:"✕" / ""}`:     `a::after{content:"✕";content:"✕" / ""}`,
		`a{color:light-dark(#fff,#000)}`: `a{color:var(--light,#fff) var(--dark,#000)}`,
	} {
		if got := addCSSFallbacks(sheet); got != want {
			t.Errorf("%s is\n%s, not\n%s", sheet, got, want)
		}
	}
}

// The style sheets use only rules that a browser of early 2023 can read, or can skip without losing other
// rules.
func TestSheets(t *testing.T) {
	names, err := fs.Glob(files, "*.css")
	if err != nil {
		t.Fatalf("listing the style sheets: %v", err)
	}
	if len(names) < 4 {
		t.Fatalf("found the style sheets %q, want at least 4", names)
	}
	served := Load()
	for _, name := range names {
		text := served.All()[served.Path(name)]
		sheet := regexp.MustCompile(`(?s)/\*.*?\*/`).ReplaceAllString(string(text), "")
		if strings.Contains(sheet, "@import") {
			t.Errorf("%s has an import that is not inlined", name)
		}
		for _, fault := range faults(sheet) {
			t.Errorf("%s has a rule that a browser of early 2023 would misread: %s", name, fault)
		}
	}
}

// TestSheetsKeepToTheDesignSystem looks for text sizes and colours that are no tokens, and for window
// widths other than the three that all pages share. The stage scales its text and has its own colours.
func TestSheetsKeepToTheDesignSystem(t *testing.T) {
	names, err := fs.Glob(files, "css/*/*.css")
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
		sheet, _ := files.ReadFile(name) // Glob has found it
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

func TestStripScript(t *testing.T) {
	const script = "// About.\n/**\n * @param {string} a\n */\nfunction f(a) {\n  /** @type {URL} */ (a).href = \"//host\"; // goes\n  a += \" // stays\";\n  a += ` // stays`;\n}\n"
	const want = "\n\n\n\nfunction f(a) {\n/** @type {URL} */ (a).href = \"//host\";\na += \" // stays\";\na += ` // stays`;\n}\n"
	if got := stripScript(script); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
