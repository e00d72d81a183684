package static

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
)

// A statement's pattern begins with the line break before it, which package regexp finds much faster than ^.
var (
	importStatement = regexp.MustCompile(`\nimport (?:(\{[^}]*\}) from )?"([^"]+)";`)
	exportStatement = regexp.MustCompile(`\nexport ((?:const|class|function|async function) ([\w$]+))`)
	exportAlias     = regexp.MustCompile(`export\{(\w+) as (\w+)\};`)

	hashAndExtension = regexp.MustCompile(`(\.[0-9a-f]{8})?\.\w+$`)
)

// Bundle joins a script and all that it imports into one script. read returns an imported module by its file name.
// Each module keeps its own scope, and runs once, after those that it imports. The exports of page.js become the
// constant $page, so a module's name must be an identifier.
//
// It knows only these forms, each at the beginning of a line: import "x.js", import { a, b as c } from "x.js", and
// export before a function, a class or one constant. It also knows the export{a as b}; of a minified library.
// It checks nothing, and takes a missing module for an empty one. [From] reports broken imports.
func Bundle(script string, read func(name string) string) string {
	var out strings.Builder
	isAdded := map[string]bool{}
	var add func(name, source string)
	add = func(name, source string) {
		isAdded[name] = true
		source = importStatement.ReplaceAllStringFunc("\n"+stripModule(source), func(statement string) string {
			m := importStatement.FindStringSubmatch(statement)
			imported := moduleName(m[2])
			if !isAdded[imported] && read != nil {
				add(imported, read(imported+".js"))
			}
			if m[1] == "" {
				return "\n"
			}
			return fmt.Sprintf("\nconst %s = $%s;", strings.ReplaceAll(m[1], " as ", ": "), imported)
		})
		var exported []string
		for _, m := range exportStatement.FindAllStringSubmatch(source, -1) {
			exported = append(exported, m[2])
		}
		for _, m := range exportAlias.FindAllStringSubmatch(source, -1) {
			exported = append(exported, m[2]+":"+m[1])
		}
		body := exportAlias.ReplaceAllString(exportStatement.ReplaceAllString(source, "\n$1"), "")
		fmt.Fprintf(&out, "const $%s=(()=>{%sreturn{%s}})();\n", name, body, strings.Join(exported, ","))
	}
	add("", script)
	return out.String()
}

// moduleName returns "page" for a path such as "../static/js/base/page.js" or "./page.3fa9c2d1.js".
func moduleName(file string) string { return hashAndExtension.ReplaceAllString(path.Base(file), "") }

// exportedNames returns the names that a stripped script exports in the forms that [Bundle] knows.
func exportedNames(script string) (names []string) {
	for _, pattern := range []*regexp.Regexp{exportStatement, exportAlias} {
		for _, m := range pattern.FindAllStringSubmatch("\n"+script, -1) {
			names = append(names, m[2])
		}
	}
	return names
}

// checkImports returns an error if a stripped script imports a file or a name that a lacks. The script must already
// refer to files by their hashed names.
func (a Assets) checkImports(script string) error {
	for _, m := range importStatement.FindAllStringSubmatch("\n"+script, -1) {
		list := strings.Trim(m[1], "{}")
		file := m[2]
		module, ok := a.files[path.Base(file)]
		if !ok {
			return fmt.Errorf("it imports %q, which is not a script of this folder", file)
		}
		for item := range strings.SplitSeq(list, ",") {
			words := strings.Fields(item) // "a", or "a as b"
			if len(words) > 0 && !slices.Contains(module.exports, words[0]) {
				return fmt.Errorf("it imports %s, which %s.js must export as a function, a class or a single constant", words[0], moduleName(file))
			}
		}
	}
	return nil
}
