package recorded

import (
	"regexp"
	"strings"
)

// spec is the text of specifications, by the name of their module.
type spec map[string][]string

var (
	moduleHead = regexp.MustCompile(`(?m)^\s*-{4,}\s*MODULE\s+([\pL\pN_]+)\s*-{4,}`)
	quintHead  = regexp.MustCompile(`(?m)^\s*module\s+([\pL\pN_]+)\s*\{`)
)

// isSpec reports whether a text is a specification in TLA+ or Quint.
func isSpec(text string) bool { return moduleHead.MatchString(text) || quintHead.MatchString(text) }

// add takes the text of a specification.
func (s spec) add(text string) {
	head := moduleHead.FindStringSubmatch(text)
	if head == nil {
		head = quintHead.FindStringSubmatch(text)
	}
	s[head[1]] = strings.Split(text, "\n")
}

// text is an action as the specification has it. ITF does not say where an action stands, so
// its name is looked for.
func (s spec) text(a Action) string {
	if a.Place.Module == "" {
		return s.named(a.Name)
	}
	lines := s[a.Place.Module]
	first, last := a.Place.First-1, a.Place.Last
	if first < 0 || last > len(lines) || first >= last {
		return ""
	}
	if first > 0 && !strings.Contains(lines[first], "==") && strings.Contains(lines[first-1], "==") {
		first--
	}
	return strings.Join(lines[first:last], "\n")
}

// named is the definition of an action: its first line, and those behind it that are indented
// further or only close a bracket.
func (s spec) named(name string) string {
	if len(s) == 0 {
		return ""
	}
	name = regexp.QuoteMeta(name)
	begins := regexp.MustCompile(`^\s*(` + name + `\s*(\(.*\))?\s*==|action\s+` + name + `\b)`)
	for _, lines := range s {
		for first, line := range lines {
			if !begins.MatchString(line) {
				continue
			}
			last := first + 1
			for last < len(lines) && (indent(lines[last]) > indent(line) || strings.Trim(lines[last], " \t\r)}],") == "" && strings.TrimSpace(lines[last]) != "") {
				last++
			}
			return strings.Join(lines[first:last], "\n")
		}
	}
	return ""
}

func indent(line string) int { return len(line) - len(strings.TrimLeft(line, " \t")) }
