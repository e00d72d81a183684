//go:build browser

package e2e_test

import (
	"cmp"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/static"
)

// A bundledScript is a Script of npm/bundling.mjs.
type bundledScript struct {
	File     string `json:"file"`
	Source   string `json:"source"`
	Stripped string `json:"stripped"`
	Bundle   string `json:"bundle"`
}

// readBundledScripts returns the scripts of pages and of saved pages in a clone. Each is also bundled, since any may
// be imported into a bundle.
func readBundledScripts(t *testing.T, clone string) (scripts []bundledScript) {
	t.Helper()
	assets, err := static.From(os.DirFS(filepath.Join(clone, "static")))
	if err != nil {
		t.Fatal(err)
	}
	served := assets.All()
	add := func(file string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(file) != ".js" {
			return err
		}
		source, err := os.ReadFile(filepath.Join(clone, file))
		s := bundledScript{File: file, Source: string(source)}
		if strings.HasPrefix(file, "static/") {
			s.Stripped = string(served[assets.Path(path.Base(file))])
		}
		if strings.HasPrefix(s.Stripped, "const $") {
			s.Bundle = s.Stripped
			s.Stripped = ""
		} else {
			s.Bundle = static.Bundle(cmp.Or(s.Stripped, s.Source), nil)
		}
		scripts = append(scripts, s)
		return err
	}
	for _, folder := range []string{"static", "engine/export"} {
		if err := fs.WalkDir(os.DirFS(clone), folder, add); err != nil {
			t.Fatal(err)
		}
	}
	return scripts
}

// findBundlingFaults returns a line for each statement of the scripts that package static does not know, or
// would change.
func findBundlingFaults(t *testing.T, scripts []bundledScript) string {
	t.Helper()
	folder := copyTools(t)
	input, _ := json.Marshal(scripts) // strings can always be encoded
	if err := os.WriteFile(filepath.Join(folder, "scripts.json"), input, 0o644); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), "node", "bundling.mjs")
	cmd.Dir = folder
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("the command %s failed: %v\n%s", cmd, err, out)
	}
	return string(out)
}

func checkBundling(t *testing.T) {
	if faults := findBundlingFaults(t, readBundledScripts(t, "..")); faults != "" {
		t.Error(faults)
	}
}

// TestBundlingFaults gives the check valid scripts that would not work as they are served.
func TestBundlingFaults(t *testing.T) {
	t.Parallel()
	const unknown, stripping, bundling = "unknown form", "changed by stripping", "changed by bundling"
	cases := []struct{ file, source, want string }{
		{file: "static/faultless.js", source: "/** A. **/\nexport async function f() {\n  await f(); // why\n}\n/** B. */\n"},
		{file: "static/constants.js", source: "export const narrow = 700, wide = 1100;", want: unknown},
		{file: "static/variable.js", source: "export let a = 1;", want: unknown},
		{file: "static/default.js", source: "export default 1;", want: unknown},
		{file: "static/list.js", source: "export { root } from \"./page.js\";", want: unknown},
		{file: "static/inline.js", source: "f(); export const a = 1;", want: unknown},
		{file: "static/star.js", source: `import * as page from "./page.js";`, want: unknown},
		{file: "static/quotes.js", source: "import './page.js';", want: unknown},
		{file: "static/late.js", source: "f(root);\nimport { root } from \"./page.js\";", want: unknown},
		{file: "static/await.js", source: "const a = await f();", want: unknown},
		{file: "static/indented.js", source: "f(`a\n  b`);", want: stripping},
		{file: "static/slashes.js", source: "f('a // b');", want: stripping},
		{file: "static/blank.js", source: "f(`a\n\nb`);", want: bundling},
		{file: "static/cast.js", source: `f("/** @type {A} */ a");`, want: bundling},
		{file: "static/unended.js", source: `f(); // "a"`, want: bundling},
		{file: "static/js/site/worker.js", source: "f(`a\n  b`);", want: bundling},
		{file: "engine/export/indented.js", source: "f(`a\n  b`);", want: bundling},
		{file: "engine/export/name.js", source: `import { unknown } from "../../static/faultless.js";`, want: "missing name"},
	}
	clone := copyScripts(t)
	isWritten := map[string]bool{}
	write := func(file, text string) {
		isWritten[file] = true
		file = filepath.Join(clone, file)
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, []byte(text), 0o644)); err != nil {
			t.Fatal(err)
		}
	}
	imports := "" // a new script is served only if another imports it
	for _, c := range cases {
		write(c.file, c.source)
		if name, ok := strings.CutPrefix(c.file, "static/"); ok {
			imports += `import("./` + name + `");`
		}
	}
	write("static/js/theme.js", imports)
	scripts := slices.DeleteFunc(readBundledScripts(t, clone), func(s bundledScript) bool { return !isWritten[s.File] })
	found := map[string]string{}
	for line := range strings.Lines(findBundlingFaults(t, scripts)) {
		fields := strings.Split(line, ":") // file, line, kind, advice
		found[fields[0]] = cmp.Or(found[fields[0]], strings.TrimSpace(fields[2]))
	}
	for _, c := range cases {
		if found[c.file] != c.want {
			t.Errorf("%s has the fault %q, want %q", c.file, found[c.file], c.want)
		}
	}
}
