package static

import (
	"regexp"
	"strings"
	"testing"
)

func TestBundle(t *testing.T) {
	modules := map[string]string{
		"a.js": "// About a.\nimport { n as m } from \"./b.3fa9c2d1.js\";\nconst own = 1;\nexport function f() {\n  return m;\n}\n",
		"b.js": "/**\n * A number.\n */\nconst own = 2;\nexport const n = own;\n",
	}
	const script = "import { f } from \"../../static/a.js\";\nimport \"./b.js\";\nf();\n"
	const want = `const $b=(()=>{
const own = 2;
const n = own;
return{n}})();
const $a=(()=>{
const { n: m } = $b;
const own = 1;
function f() {
return m;
}
return{f}})();
const $=(()=>{
const { f } = $a;

f();
return{}})();
`
	if got := Bundle(script, func(name string) string { return modules[name] }); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// TestBundlesAreWhole fails for an import or an export that Bundle does not know, such as that of a variable.
func TestBundlesAreWhole(t *testing.T) {
	for name, imported := range map[string]string{stepScript: "function enqueue(", workerScript: "function askEngine("} {
		script := Content(name)
		for _, statement := range regexp.MustCompile(`(?m)(^|[;{])(import|export)[ {"].{0,60}`).FindAllString(script, -1) {
			t.Errorf("%s cannot run %s", name, statement)
		}
		if !strings.Contains(script, imported) {
			t.Errorf("%s lacks the modules that it imports", name)
		}
	}
}

func TestBundleKeepsCode(t *testing.T) {
	for name, c := range map[string]struct{ script, code string }{
		"comment ends in two stars": {script: "/** A. **/\nf();\n/** B. */\n", code: "f();"},
		"empty comment":             {script: "/**/\nf();\n/** B. */\n", code: "f();"},
		"keywords inside a line":    {script: `f('import "a.js"; export const a');`, code: `f('import "a.js"; export const a');`},
	} {
		if got := Bundle(c.script, nil); !strings.Contains(got, c.code) {
			t.Errorf("%s: the bundle lacks %s:\n%s", name, c.code, got)
		}
	}
}

// TestBundleNeverPanics cuts a script off at each byte. Its modules are missing, or import themselves.
func TestBundleNeverPanics(t *testing.T) {
	const script = "/**\n */\n  import { , a as } from \"./a.js\";\nimport \".\"; // c\nexport const b = /** @type {B} */ (a);export{b as c};"
	for end := range len(script) + 1 {
		Bundle(script[:end], nil)
		Bundle(script, func(string) string { return script[:end] })
	}
}
