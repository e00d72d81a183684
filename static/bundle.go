package static

import (
	"fmt"
	"path"
	"regexp"
	"strings"
)

var (
	importStatement = regexp.MustCompile(`(?m)^import (?:(\{[^}]*\}) from )?"([^"]+)";`)
	exportStatement = regexp.MustCompile(`(?m)^export ((?:const|class|function|async function) ([\w$]+))`)
	exportAlias     = regexp.MustCompile(`export\{(\w+) as (\w+)\};`)
	moduleFiller    = regexp.MustCompile(`(?m)^ *(//.*|/\*\*([^*]|\*[^/])*\*/)?\n|^ +|/\*\* @type \{[^\n]*?\} \*/ `)
)

// Bundle joins a script and all that it imports into one script. read returns an imported module by its file name.
// Each module keeps its own scope, and runs once, after those that it imports.
//
// It knows only these forms, each at the beginning of a line: import "x.js", import { a, b as c } from "x.js", and
// export before a function, a class or one constant. It also knows the export{a as b}; of a minified library.
func Bundle(script string, read func(name string) string) string {
	var out strings.Builder
	isAdded := map[string]bool{}
	var add func(name, source string)
	add = func(name, source string) {
		isAdded[name] = true
		source = importStatement.ReplaceAllStringFunc(moduleFiller.ReplaceAllString(source, ""), func(statement string) string {
			m := importStatement.FindStringSubmatch(statement)
			imported, _, _ := strings.Cut(path.Base(m[2]), ".") // a served script has a hash before its extension
			if !isAdded[imported] {
				add(imported, read(imported+".js"))
			}
			if m[1] == "" {
				return ""
			}
			return fmt.Sprintf("const %s = $modules[%q];", strings.ReplaceAll(m[1], " as ", ": "), imported)
		})
		var exported []string
		for _, m := range exportStatement.FindAllStringSubmatch(source, -1) {
			exported = append(exported, m[2])
		}
		for _, m := range exportAlias.FindAllStringSubmatch(source, -1) {
			exported = append(exported, m[2]+":"+m[1])
		}
		body := exportAlias.ReplaceAllString(exportStatement.ReplaceAllString(source, "$1"), "")
		fmt.Fprintf(&out, "$modules[%q] = (() => {\n%sreturn {%s};\n})();\n", name, body, strings.Join(exported, ","))
	}
	add("", script)
	return "const $modules = {};\n" + out.String()
}
