package export

import (
	"regexp"
	"testing"
)

func TestBundle(t *testing.T) {
	modules := map[string]string{
		"a.js": "// About a.\nimport { n as m } from \"./b.3fa9c2d1.js\";\nconst own = 1;\nexport function f() {\n  return m;\n}\n",
		"b.js": "/**\n * A number.\n */\nconst own = 2;\nexport const n = own;\n",
	}
	const script = "import { f } from \"../../static/a.js\";\nimport \"./b.js\";\nf();\n"
	const want = `const $modules = {};
$modules["b"] = (() => {
const own = 2;
const n = own;
return {n};
})();
$modules["a"] = (() => {
const { n: m } = $modules["b"];
const own = 1;
function f() {
return m;
}
return {f};
})();
$modules[""] = (() => {
const { f } = $modules["a"];

f();
return {};
})();
`
	if got := bundle(script, func(name string) string { return modules[name] }); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// TestSavedScriptsAreWhole fails for an import of a missing file, and for an import or export that bundle does not know.
func TestSavedScriptsAreWhole(t *testing.T) {
	leftOver := regexp.MustCompile(`(?m)^(import|export)\b.*|\bimport\(.*`)
	for page, script := range map[string]string{"a saved run": offlineScript, "saved notes": notesScript} {
		whole := bundle(script, func(name string) string {
			if readModule(name) == "" {
				t.Errorf("%s imports %s, which is missing", page, name)
			}
			return readModule(name)
		})
		for _, statement := range leftOver.FindAllString(whole, -1) {
			t.Errorf("%s cannot run %s", page, statement)
		}
	}
}
