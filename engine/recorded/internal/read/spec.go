package read

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
)

// Specs holds the texts of the specifications that were opened with a run.
type Specs struct {
	modules     map[string][]string    // lines, by the name of the module
	definitions map[string]trace.Place // the first one of each name
	files       map[string]string      // the name of the file that each module is from
	conflicts   map[string]int         // for a module that a later file has with another text: the first line that differs, from 0
	configs     []config               // those with which the run may have been checked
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

// afterModuleEnd returns the text after the first line that ends a module, or "".
func afterModuleEnd(text string) string {
	end := moduleEnd.index(text)
	if end < 0 {
		return ""
	}
	return strings.TrimLeft(text[end:], " \t=")
}

// useSpecifications enters the lines of the source's modules as used, except for a module that is a trace.
func (s source) useSpecifications() {
	text := s.text[:min(len(s.text), MaxSpec)]
	done := 0
	for _, head := range moduleHead.FindAllStringIndex(text, -1) {
		if head[0] < done {
			continue
		}
		module := strings.TrimLeft(s.text[head[0]:], " \t\n")
		rest := afterModuleEnd(module)
		done = len(s.text) - len(rest)
		if !isTraceModule(module[:len(module)-len(rest)]) {
			s.lines.useBetween(module, rest)
		}
	}
	for _, head := range quintHead.FindAllStringIndex(text, -1) {
		if head[0] < done {
			continue
		}
		body := s.text[head[1]-1:]
		length := bracketedLength(body)
		if length < 0 {
			return
		}
		done = head[1] - 1 + length
		s.lines.useBetween(body, body[length:])
	}
}

// addModule stores the lines of a file's module and the places of its definitions. Of several modules of one name,
// it keeps the first.
func (s *Specs) addModule(file, text string) {
	if s.modules == nil {
		s.modules = map[string][]string{}
		s.definitions = map[string]trace.Place{}
		s.files = map[string]string{}
		s.conflicts = map[string]int{}
	}
	module := moduleName(text)
	lines := strings.Split(text[:min(len(text), MaxSpec)], "\n")
	if s.modules[module] != nil {
		if !isTraceModule(text) { // Apalache gives all its counterexamples one name
			s.noteConflict(module, lines)
		}
		return
	}
	s.modules[module] = lines
	s.files[module] = file
	for i, line := range lines {
		if m := actionHead.FindStringSubmatch(line); m != nil && s.definitions[m[1]+m[2]].First == 0 {
			s.definitions[m[1]+m[2]] = trace.Place{Module: module, First: i + 1}
		}
	}
}

// noteConflict records where a further module differs from the stored module of its name.
func (s *Specs) noteConflict(module string, other []string) {
	if _, known := s.conflicts[module]; known {
		return
	}
	used := s.modules[module]
	ours := positionsOfModuleLines(used)
	theirs := positionsOfModuleLines(other)
	for i, at := range ours {
		if i == len(theirs) || strings.TrimSpace(used[at]) != strings.TrimSpace(other[theirs[i]]) {
			s.conflicts[module] = at
			return
		}
	}
}

// positionsOfModuleLines returns the positions of the lines that are not blank, up to the end of the module. What
// follows the end does not count, because the Toolbox and Apalache write the date there.
func positionsOfModuleLines(lines []string) (positions []int) {
	for i, line := range lines {
		if strings.TrimSpace(line) != "" {
			positions = append(positions, i)
		}
		if strings.HasPrefix(line, "====") {
			break
		}
	}
	return positions
}

// DescribeConflicts says for each module that the files have in different versions, which one is used. It quotes a
// line of that version, because the files may have the same name.
func (s Specs) DescribeConflicts() (all []string) {
	const format = "The files have different versions of the module %s. Interleave uses %s, whose line %d is “%s”."
	const maxQuoted = 80
	for _, module := range slices.Sorted(maps.Keys(s.conflicts)) {
		at := s.conflicts[module]
		line := trace.ShortenText(strings.TrimSpace(s.modules[module][at]), maxQuoted)
		all = append(all, fmt.Sprintf(format, module, cmp.Or(s.files[module], "the first"), at+1, line))
	}
	return all
}

// ActionSource returns the lines of the specification that define an action, or "". It looks an
// action without a place up by name, since ITF has no places.
func (s Specs) ActionSource(a trace.Action) string {
	if a.Place.Module == "" {
		return s.DefinitionOfAction(a.Name)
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

// DefinitionOfAction returns the definition of an action: its first line, and the lines after it that are
// indented further or only close a bracket.
func (s Specs) DefinitionOfAction(name string) string {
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
