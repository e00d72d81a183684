package static

import (
	"path"
	"regexp"
	"strings"
	"testing"
)

// newerInScripts matches well-known features that Chrome 110, Safari 16 or Firefox ESR 115 lacks.
var newerInScripts = regexp.MustCompile(strings.Join([]string{
	`:has\(|:user-(in)?valid|:state\(|:popover-open`,
	`\(\?<[=!]`, // lookbehind
	`\b(Object|Map)\.groupBy|Promise\.(withResolvers|try)|Array\.fromAsync|URL\.(canParse|parse)|AbortSignal\.any|RegExp\.escape`,
	`\b(Iterator|Temporal)\.\w|Intl\.Segmenter|import\.meta\.resolve`,
	`\.(union|intersection|difference|symmetricDifference|isSubsetOf|isSupersetOf|isDisjointFrom|toWellFormed|toBase64)\(`,
	`\.(keys|values|entries)\(\)\.(map|filter|find|some|every|reduce|forEach|toArray)\(`,
	`\b(requestIdleCallback|startViewTransition|setHTMLUnsafe|computedStyleMap)\(`,
}, "|"))

var (
	// neverThrows matches comments, and lists in :is(), which skips the selectors that it does not know.
	neverThrows = regexp.MustCompile(`(?s:/\*\*.*?\*/)|(?m:(^|\s)// .*)|:is\([^()]*\)`)
	// polyfilledCall matches calls of the methods that older.js must supply.
	polyfilledCall = regexp.MustCompile(`\.((?:show|hide|toggle)Popover|checkVisibility)\(`)
)

// TestScriptsSuitOldBrowsers checks the scripts against the browsers that docs/deployment.md promises.
func TestScriptsSuitOldBrowsers(t *testing.T) {
	assets := Load()
	older := string(assets.All()[assets.Path("older.js")])
	for name, file := range assets.files {
		if path.Ext(name) != ".js" {
			continue
		}
		source := neverThrows.ReplaceAllString(string(file.content), "")
		for _, found := range newerInScripts.FindAllString(source, -1) {
			t.Errorf("%s uses %s, which a promised browser lacks", name, found)
		}
		for _, m := range polyfilledCall.FindAllStringSubmatch(source, -1) {
			if !strings.Contains(older, "proto."+m[1]+" ") {
				t.Errorf("%s calls %s, which older.js does not supply", name, m[1])
			}
		}
	}
}
