//go:build browser

package e2e_test

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/static"
)

// toleratedFeatures are used though one of the oldest browsers lacks them, by what happens there.
// Each stands for its values too.
var toleratedFeatures = map[string][]string{
	"anchors.js places menus and tips": {
		"css.properties.anchor-name", "css.properties.anchor-scope", "css.properties.position-anchor",
		"css.properties.position-area", "css.properties.position-try-fallbacks",
	},
	"a script or another rule stands in": {
		"api.ClipboardItem", "api.Document.moveBefore", "css.properties.scroll-initial-target",
		"css.selectors.details-content", "css.selectors.popover-open",
		"css.properties.grid-template-columns.subgrid",
	},
	"scripts use plain strings instead": {"api.TrustedTypePolicyFactory.createPolicy"},
	"a window stands in":                {"api.Document.exitFullscreen", "api.Element.requestFullscreen"},
	"we use only the part that works": {
		"api.AbortSignal.timeout_static", // not the name of its error
		"css.properties.paint-order",     // only in SVG
		"css.selectors.marker",           // only its colour
	},
	"a step takes a little longer":       {"css.at-rules.property"},
	"some filters and marks are missing": {"css.selectors.has"},
	"it only looks a little different": {
		"css.properties.accent-color", "css.properties.overscroll-behavior",
		"css.properties.content-visibility", "css.properties.cursor", "css.properties.forced-color-adjust", "css.properties.overflow-anchor",
		"css.properties.resize", "css.properties.scrollbar-color", "css.properties.scrollbar-width", "css.properties.text-wrap",
	},
	"paper has worse breaks or margins": {
		"css.at-rules.page", "css.properties.break-after.avoid", "css.properties.break-before.avoid", "css.properties.orphans",
		"css.properties.widows",
	},
}

// checkFeatures compares the scripts and style sheets, as they are served, with MDN's table.
func checkFeatures(t *testing.T) {
	sources := map[string]string{}
	for name, content := range static.Load().All() {
		sources[path.Base(name)] = string(content)
	}
	data := loadCompatData(t)
	found := newFeatureFinder(data).find(sources)
	for _, feature := range slices.Concat(slices.Collect(maps.Values(toleratedFeatures))...) {
		before := len(found)
		maps.DeleteFunc(found, func(used, _ string) bool { return strings.HasPrefix(used+".", feature+".") })
		if len(found) == before {
			t.Errorf("take %s off toleratedFeatures", feature)
		}
	}
	for _, feature := range slices.Sorted(maps.Keys(found)) {
		t.Errorf("%s uses %s, which the oldest %v lack: avoid it, or add it to toleratedFeatures", found[feature], feature, data[strings.TrimPrefix(feature, inScript)])
	}
}

func TestFeatureFinder(t *testing.T) {
	t.Parallel()
	finder := newFeatureFinder(loadCompatData(t))
	for _, c := range []struct{ file, source, want string }{
		{"a.css", "a { color: red; text-decoration: underline; -webkit-user-select: none; user-select: none }", ""},
		{"a.css", "a { text-decoration: underline 2px }", "css.properties.text-decoration.includes_color-and-style"},
		{"a.css", "a { user-select: none }", "css.properties.user-select"},
		{"a.css", "a { mask: url(a.svg) }", "css.properties.mask"},
		{"a.css", "a { top: 1.5em; height: calc(100dvh - 2cqw) }", ""},
		{"a.css", "a { height: 2lh }", "css.types.length.lh"},
		{"a.css", "a { --room: calc(-.5rcap + 1px) }", "css.types.length.rcap"},
		{"a.css", "a { grid-template-rows: subgrid }", "css.properties.grid-template-rows.subgrid"},
		{"a.css", "a { color: light-dark(red, blue) }", "css.types.color.light-dark"},
		{"a.css", "a:user-valid { top: 0 }", "css.selectors.user-valid"},
		{"a.css", "a { & b { top: 0 } }", "css.selectors.nesting"},
		{"a.css", "@scope (a) { b { top: 0 } }", "css.at-rules.scope"},
		{"a.js", `a.map(b); a.matches(":is(:popover-open,.b)")`, ""},
		{"a.js", `a.matches("b:has(c)")`, inScript + "css.selectors.has"},
		{"a.js", "Object.groupBy(a, b)", "javascript.builtins.Object.groupBy"},
		{"a.js", "URL.canParse(a)", "api.URL.canParse_static"},
		{"a.js", "a.isSubsetOf(b)", "javascript.builtins.Set.isSubsetOf"},
		{"a.js", "a.values().map(b)", "javascript.builtins.Iterator.map"},
		{"a.js", "requestIdleCallback(a)", "api.Window.requestIdleCallback"},
		{"a.js", "a.showPopover()", "api.HTMLElement.showPopover"},
		{"a.js", "proto.showPopover = b; a.showPopover()", ""},
		{"a.js", "a={showPopover:b};a.showPopover()", ""},
	} {
		if got := strings.Join(slices.Sorted(maps.Keys(finder.find(map[string]string{c.file: c.source}))), " "); got != c.want {
			t.Errorf("%s lacks %q, want %q", c.source, got, c.want)
		}
	}
}

// inScript precedes a selector that a script uses. An unknown one throws there, while a sheet skips it.
const inScript = "script: "

// A featureFinder finds features by their names in source text. It knows no types, so it finds a method
// only if all methods of that name are too new.
type featureFinder struct {
	data               compatData
	members, functions map[string][]string // of scripts; of sheets
}

func newFeatureFinder(data compatData) featureFinder {
	return featureFinder{data, data.byName("api.", "javascript.builtins."), data.byName("css.types.")}
}

var (
	cssComment     = regexp.MustCompile(`(?s)/\*.*?\*/`)
	cssHead        = regexp.MustCompile(`[^{};]*\{`)
	cssBlock       = regexp.MustCompile(`\{([^{}]*)\}`)
	cssDeclaration = regexp.MustCompile(`([\w-]+)\s*:([^;]*)`)
	cssWord        = regexp.MustCompile(`([\w-]+)(\(?)`)
	cssUnit        = regexp.MustCompile(`(?:^|[\s(,*/+-])[\d.]+([a-z]+)\b`)
	cssAtRule      = regexp.MustCompile(`@([\w-]+)`)
	pseudoClass    = regexp.MustCompile(`:([a-z-]+)`)
	decorationPart = regexp.MustCompile(`^(none|underline|overline|line-through|inherit)$`)

	scriptString = regexp.MustCompile("\"[^\"\n]*\"|`[^`]*`")
	forgiving    = regexp.MustCompile(`:is\([^()]*\)`)
	scriptStatic = regexp.MustCompile(`\b([A-Z]\w+)\.(\w+)|\bnew ([A-Z]\w+)`)
	scriptCall   = regexp.MustCompile(`(\.?)(\w+)(?:\?\.)?\(`)
	scriptOwn    = regexp.MustCompile(`function\*? (\w+)|(\w+)(?: ?(?:\?\?)?=[^=>{]|: |\([\w, ]*\) \{)|[{,](\w+):`) // a bundle has no spaces
	iteratorCall = regexp.MustCompile(`\.(?:keys|values|entries)\(\)\.(\w+)\(`)
)

// find returns a file for each feature that the sources use and one of the oldest browsers lacks.
func (f featureFinder) find(sources map[string]string) map[string]string {
	own := map[string]bool{} // the names that our scripts define, including those that older.js supplies
	for name, source := range sources {
		if path.Ext(name) == ".js" {
			for _, m := range scriptOwn.FindAllStringSubmatch(source, -1) {
				own[m[1]+m[2]+m[3]] = true
			}
		}
	}
	found := map[string]string{}
	for name, source := range sources {
		var used []string
		switch path.Ext(name) {
		case ".css":
			used = f.inSheet(cssComment.ReplaceAllString(source, ""))
		case ".js":
			used = f.inScript(source, own)
		}
		for _, feature := range used {
			if len(f.data[strings.TrimPrefix(feature, inScript)]) > 0 {
				found[feature] = max(found[feature], name)
			}
		}
	}
	return found
}

func (f featureFinder) inSheet(sheet string) (used []string) {
	for _, head := range cssHead.FindAllString(sheet, -1) {
		if m := cssAtRule.FindStringSubmatch(head); m != nil {
			used = append(used, "css.at-rules."+m[1])
			for _, word := range cssWord.FindAllStringSubmatch(head, -1) {
				used = append(used, "css.at-rules."+m[1]+"."+word[1])
			}
			continue
		}
		if strings.Contains(head, "&") {
			used = append(used, "css.selectors.nesting")
		}
		for _, m := range pseudoClass.FindAllStringSubmatch(head, -1) {
			used = append(used, "css.selectors."+m[1])
		}
	}
	for _, block := range cssBlock.FindAllStringSubmatch(sheet, -1) {
		for _, m := range cssDeclaration.FindAllStringSubmatch(block[1], -1) {
			if !strings.Contains(block[1], "-webkit-"+m[1]+":") {
				used = append(used, f.inDeclaration(m[1], m[2])...)
			}
		}
	}
	return used
}

func (f featureFinder) inDeclaration(name, value string) []string {
	property := "css.properties." + name
	used := []string{property}
	for _, unit := range cssUnit.FindAllStringSubmatch(value, -1) {
		used = append(used, "css.types.length."+unit[1])
	}
	if len(f.data[property]) > 0 {
		return used // its values tell nothing more
	}
	for _, word := range cssWord.FindAllStringSubmatch(value, -1) {
		used = append(used, property+"."+word[1])
		if word[2] == "(" {
			used = append(used, f.data.firstIfAllLacking(f.functions[word[1]]))
		}
		if name == "text-decoration" && !decorationPart.MatchString(word[1]) { // the table has no keyword for this
			used = append(used, property+".includes_color-and-style")
		}
	}
	return used
}

func (f featureFinder) inScript(script string, own map[string]bool) (used []string) {
	for _, text := range scriptString.FindAllString(script, -1) {
		for _, m := range pseudoClass.FindAllStringSubmatch(forgiving.ReplaceAllString(text, ""), -1) {
			used = append(used, inScript+"css.selectors."+m[1])
		}
	}
	for _, m := range scriptStatic.FindAllStringSubmatch(script, -1) {
		class := m[1] + m[3]
		used = append(used, "api."+class, "api."+class+"."+m[2]+"_static", "javascript.builtins."+class, "javascript.builtins."+class+"."+m[2])
	}
	for _, m := range scriptCall.FindAllStringSubmatch(scriptStatic.ReplaceAllString(script, ""), -1) {
		name := m[2]
		if own[name] {
			continue
		}
		if isMethod := m[1] != ""; isMethod {
			used = append(used, f.data.firstIfAllLacking(f.members[name]))
		} else {
			used = append(used, "api."+name, "api.Window."+name)
		}
	}
	for _, m := range iteratorCall.FindAllStringSubmatch(script, -1) {
		used = append(used, "javascript.builtins.Iterator."+m[1])
	}
	return used
}
