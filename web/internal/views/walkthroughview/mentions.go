package walkthroughview

import (
	"cmp"
	"fmt"
	"html"
	"maps"
	"regexp"
	"slices"
	"strings"

	"interleave/engine/scene"
	"interleave/engine/systems"
)

// referent is what a name stands for in the diagram.
type referent struct {
	kind string // "node" or "place"
	key  string
}

// diagramNames maps names, in lower case, to their referents. An ambiguous name has the zero referent.
type diagramNames map[string]referent

func (names diagramNames) add(name string, r referent) {
	if name == "" {
		return
	}
	name = strings.ToLower(html.EscapeString(name))
	if other, ok := names[name]; ok && other != r {
		r = referent{}
	}
	names[name] = r
}

// drawnNames returns the names of the nodes and the introduced places of a scene. A place goes by
// its title and its short name. Titles take precedence.
func (ch shownChapter) drawnNames(drawing scene.Scene) diagramNames {
	if !ch.drawsRun() || ch.whole.IsExplicit {
		return nil
	}
	names := diagramNames{}
	titles := diagramNames{}
	for _, n := range drawing.Nodes {
		titles.add(ch.addr.Scenario.TitleOf(n.Key), referent{"node", n.Key})
		for _, p := range n.Places {
			if ch.shownPart().IsBlank(n, p) {
				continue
			}
			place := referent{"place", p.ID()}
			titles.add(p.Title, place)
			names.add(ch.shortName(p.Title), place)
		}
	}
	maps.Copy(names, titles)
	return names
}

// shortName returns the noun of a title of two words, such as "cache" for "Table cache". It is empty
// unless the glossary has the title or the noun, since "To evict" and "Term 2" have none.
func (ch shownChapter) shortName(title string) string {
	words := strings.Fields(title)
	if len(words) != 2 {
		return ""
	}
	for _, name := range []string{title, words[1]} {
		if _, ok := systems.Of(ch.addr.Scenario).Term(name); ok {
			return words[1]
		}
	}
	return ""
}

// markMentions wraps each name in a narration's HTML in an element for static/js/teach/mentions.js. It leaves
// links and code alone. Only the first mention of a referent is a tab stop.
func (names diagramNames) markMentions(narration string) string {
	if len(names) == 0 {
		return activatePointers(narration)
	}
	pattern := names.pattern()
	isMentioned := map[referent]bool{}
	isInTerm := false
	return pattern.ReplaceAllStringFunc(narration, func(match string) string {
		if strings.HasPrefix(match, "<") {
			isInTerm = strings.HasPrefix(match, "<dfn")
			return match
		}
		name := strings.ToLower(match)
		r := cmp.Or(names[name], names[strings.TrimSuffix(name, "s")])
		if r == (referent{}) {
			return match
		}
		tabIndex := ` tabindex="0"`
		if isInTerm { // the glossary term around it is a tab stop already
			tabIndex = ""
		} else if isMentioned[r] {
			tabIndex = ` tabindex="-1"`
		}
		isMentioned[r] = true
		return fmt.Sprintf(`<span class="mention" data-names-%s="%s"%s>%s</span>`, r.kind, html.EscapeString(r.key), tabIndex, match)
	})
}

// pattern matches a link, code, a tag, an entity, or else the longest name, which may be in the plural.
func (names diagramNames) pattern() *regexp.Regexp {
	all := slices.SortedFunc(maps.Keys(names), func(a, b string) int { return len(b) - len(a) })
	for i, name := range all {
		all[i] = regexp.QuoteMeta(name)
	}
	return regexp.MustCompile(`(?is)<a .*?</a>|<code.*?</code>|<[^>]*>|&#?\w+;|\b(?:` + strings.Join(all, "|") + `)s?\b`)
}
