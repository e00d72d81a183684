package export

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"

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

// dataStart begins the element with the data of the script. No user's text can look like it, since that is escaped.
const dataStart = `<script id="data" type="application/json">`

// print writes a whole saved page, or nothing if that is too large. The page has an empty element for the data.
func (s shell) print(out *output, page templ.Component) {
	head, tail, _ := strings.Cut(asciiHTML(sentences.EscapeDocument(renderString(page))), dataStart)
	parts := slices.Concat([]string{head, dataStart}, s.data.encode(), []string{tail})
	size := 0
	for _, part := range parts {
		size += len(part)
	}
	out.expect(size)
	for _, part := range parts {
		out.print(part)
	}
}

// encode returns the data as JSON, in parts. The texts are most of a large page, and encoding them all at once would
// copy them five times.
func (d scriptData) encode() []string {
	const batch = 1000
	texts := d.Texts
	d.Texts = texts[:0]
	opening := `"texts":[`
	head, rest, _ := strings.Cut(scriptJSON(d), opening) // without texts, head is all of it
	parts := []string{head}
	for some := range slices.Chunk(texts, batch) {
		list := scriptJSON(some)
		parts = append(parts, opening, list[1:len(list)-1])
		opening = ","
	}
	return append(parts, rest)
}

// scriptJSON returns a value as JSON for a script element.
func scriptJSON(value any) string {
	data, _ := json.Marshal(value) // it has only texts and numbers
	return asciiScript(fewerEscapes().Replace(string(data)))
}

// frequentTags begin the names of most elements of a diagram. None of them begins "script".
var frequentTags = []string{"a", "b", "d", "h", "i", "li", "p", "section", "small", "span", "strong", "svg", "ul"}

// fewerEscapes removes the escapes from JSON that a script element does not need. Only "</script" and "<!--" could
// disturb that element, so "<" stays escaped unless it begins a frequent tag.
var fewerEscapes = sync.OnceValue(func() *strings.Replacer {
	pairs := []string{`\\`, `\\`, `\u003e`, ">", `\u0026`, "&"} // the first keeps an escaped backslash from beginning an escape
	for _, tag := range frequentTags {
		pairs = append(pairs, `\u003c`+tag, "<"+tag, `\u003c/`+tag, "</"+tag)
	}
	return strings.NewReplacer(pairs...)
})

var numberRule = regexp.MustCompile(`\[data-(\w+="\d+)"\]\{--\w+:\d+\}`)

// withoutUnusedNumbers removes the rules such as [data-width="17"]{--width:17} that no element of the markups needs.
func withoutUnusedNumbers(style string, markups []string) string {
	isUsed := map[string]bool{} // such as `width="17`
	for _, markup := range markups {
		for attribute := range strings.SplitSeq(markup, " data-") {
			name, rest, _ := strings.Cut(attribute, `"`)
			if digits := len(rest) - len(strings.TrimLeft(rest, "0123456789")); digits > 0 {
				isUsed[attribute[:len(name)+1+digits]] = true
			}
		}
	}
	return numberRule.ReplaceAllStringFunc(style, func(rule string) string {
		if isUsed[numberRule.FindStringSubmatch(rule)[1]] {
			return rule
		}
		return ""
	})
}

// contentHash returns the hash by which a Content-Security-Policy allows a style or a script.
func contentHash(text string) string {
	h := sha256.Sum256([]byte(text))
	return "sha256-" + base64.StdEncoding.EncodeToString(h[:])
}
