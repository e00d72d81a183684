package recorded

import (
	"regexp"
	"strings"
)

// specSources holds the texts of the specifications that were opened with a run.
type specSources struct {
	modules     map[string][]string // lines, by the name of the module
	definitions map[string]Place    // the first one of each name
}

var (
	moduleHead = regexp.MustCompile(`(?m)^\s*-{4,}\s*MODULE\s+([\pL\pN_]+)\s*-{4,}`)
	quintHead  = regexp.MustCompile(`(?m)^\s*module\s+([\pL\pN_]+)\s*\{`)
	actionHead = regexp.MustCompile(`^\s*(?:([\pL\pN_]+)\s*(?:\(.*\))?\s*==|action\s+([\pL\pN_]+))`)
)

// moduleName returns the name of the first module of TLA+ or Quint in a text, or "".
func moduleName(text string) string {
	text = text[:min(len(text), MaxSpec)]
	if m := moduleHead.FindStringSubmatch(text); m != nil {
		return m[1]
	}
	if m := quintHead.FindStringSubmatch(text); m != nil {
		return m[1]
	}
	return ""
}

// isSpec reports whether a text is a specification in TLA+ or Quint.
func isSpec(text string) bool {
	return (strings.Contains(text, "MODULE") || strings.Contains(text, "module")) && moduleName(text) != ""
}

// addModule stores the lines of a module and the places of its definitions. It ignores a module
// that is known.
func (s *specSources) addModule(text string) {
	if s.modules == nil {
		s.modules = map[string][]string{}
		s.definitions = map[string]Place{}
	}
	module := moduleName(text)
	if s.modules[module] != nil {
		return
	}
	s.modules[module] = strings.Split(text[:min(len(text), MaxSpec)], "\n")
	for i, line := range s.modules[module] {
		if m := actionHead.FindStringSubmatch(line); m != nil && s.definitions[m[1]+m[2]].First == 0 {
			s.definitions[m[1]+m[2]] = Place{Module: module, First: i + 1}
		}
	}
}

// actionSource returns the lines of the specification that define an action, or "". It looks an
// action without a place up by name, since ITF has no places.
func (s specSources) actionSource(a Action) string {
	if a.Place.Module == "" {
		return s.definitionOf(a.Name)
	}
	lines := s.modules[a.Place.Module]
	first, last := a.Place.First-1, a.Place.Last
	if first < 0 || last > len(lines) || first >= last {
		return ""
	}
	if first > 0 && !strings.Contains(lines[first], "==") && strings.Contains(lines[first-1], "==") {
		first--
	}
	return strings.Join(lines[first:last], "\n")
}

// definitionOf returns the definition of an action: its first line, and the lines after it that are
// indented further or only close a bracket.
func (s specSources) definitionOf(name string) string {
	d, ok := s.definitions[name]
	if !ok {
		return ""
	}
	lines := s.modules[d.Module]
	last := d.First
	continues := func(line string) bool {
		onlyCloses := strings.Trim(line, " \t\r)}],") == "" && strings.TrimSpace(line) != ""
		return indentWidth(line) > indentWidth(lines[d.First-1]) || onlyCloses
	}
	for last < len(lines) && continues(lines[last]) {
		last++
	}
	return strings.Join(lines[d.First-1:last], "\n")
}

func indentWidth(line string) int { return len(line) - len(strings.TrimLeft(line, " \t")) }
