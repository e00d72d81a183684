package export

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/report/credit"
	"interleave/engine/sentences"
	"interleave/engine/verdict/patch"
	"interleave/static"
)

// A shell is what a saved run and saved notes have around their content.
type shell struct {
	title         string
	credit        credit.Credit
	patch         patch.Result
	style, script string
	notices       []string // stand above the content
	data          scriptData
}

// newShell returns the shell of a page about a scenario. script names the bundle of the page's script.
func newShell(s *engine.Scenario, title, script string) shell {
	style := static.Content("tokens.css") + static.Content("stage.css") + static.Content("saved.css") + static.Saved("offline.css")
	if s.FromFile() {
		style += static.Content("tree.css")
	}
	return shell{
		title:  title,
		credit: credit.Of(s),
		style:  style,
		script: asciiScript(static.Saved(script)), // esbuild leaves regular expressions as they are
	}
}

// policy returns the page's Content-Security-Policy. It allows the page's own style and script, and loads nothing
// from outside.
func (s shell) policy() string {
	return fmt.Sprintf("default-src 'none'; font-src data:; img-src data:; style-src '%s'; script-src '%s'", contentHash(s.style), contentHash(s.script))
}

// dataElement returns the data of the script, with its tags.
func (s shell) dataElement() string {
	// The texts are most of a large page. Encoding them all at once would copy them five times.
	const batch = 1000
	texts := s.data.Texts
	s.data.Texts = texts[:0]
	opening := `"texts":[`
	head, rest, _ := strings.Cut(scriptJSON(s.data), opening) // without texts, head is all of it
	parts := []string{`<script id="data" type="application/json">`, head}
	for some := range slices.Chunk(texts, batch) {
		list := scriptJSON(some)
		parts = append(parts, opening, list[1:len(list)-1])
		opening = ","
	}
	return strings.Join(append(parts, rest, "</script>"), "")
}

// scriptJSON returns a value as JSON for a script element.
func scriptJSON(value any) string {
	data, _ := json.Marshal(value) // it has only texts and numbers
	return asciiScript(withFewerEscapes(string(data)))
}

// frequentTags begin the names of most elements of a diagram. None of them begins "script".
var frequentTags = []string{"a", "b", "d", "h", "i", "li", "p", "section", "small", "span", "strong", "svg", "ul"}

// withFewerEscapes removes the escapes from JSON that a script element does not need. Only "</script" and "<!--" could
// disturb that element, so "<" stays escaped unless it begins a frequent tag.
func withFewerEscapes(data string) string {
	pairs := []string{`\\`, `\\`, `\u003e`, ">", `\u0026`, "&"} // the first keeps an escaped backslash from beginning an escape
	for _, tag := range frequentTags {
		pairs = append(pairs, `\u003c`+tag, "<"+tag, `\u003c/`+tag, "</"+tag)
	}
	return strings.NewReplacer(pairs...).Replace(data)
}

var (
	numberRule      = regexp.MustCompile(`\[data-(\w+)="(\d+)"\]\{--\w+:\d+\}`)
	numberAttribute = regexp.MustCompile(` data-(\w+)=\\?"(\d+)`) // in the data, its quotation marks are escaped
)

// withoutUnusedNumbers removes the rules such as [data-width="17"]{--width:17} that no element of markup needs.
func withoutUnusedNumbers(style, markup string) string {
	isUsed := map[[2]string]bool{}
	for _, m := range numberAttribute.FindAllStringSubmatch(markup, -1) {
		isUsed[[2]string(m[1:])] = true
	}
	return numberRule.ReplaceAllStringFunc(style, func(rule string) string {
		if isUsed[[2]string(numberRule.FindStringSubmatch(rule)[1:])] {
			return rule
		}
		return ""
	})
}

// renderPage returns a whole saved page.
func renderPage(page templ.Component) string {
	return asciiHTML(sentences.EscapeDocument(renderString(page)))
}

// contentHash returns the hash by which a Content-Security-Policy allows a style or a script.
func contentHash(text string) string {
	h := sha256.Sum256([]byte(text))
	return "sha256-" + base64.StdEncoding.EncodeToString(h[:])
}
