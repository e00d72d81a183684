package read

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/traceinfo"
)

// maxOperators limits how many definitions are followed to find the variables that a property reads.
const maxOperators = 200

// maxHead limits the bytes of a definition's name together with its parameters.
const maxHead = 500

// operator is a definition at the top level of a module.
type operator struct {
	name string
	text string // as the module has it
	code string // without comments and strings
}

var (
	tlaHead = regexp.MustCompile(`\A[ \t]*(?:LOCAL\s+)?([\pL\pN_]+)\s*(?:\((?:[^()]|\([^()]*\))*\)|\[[^\]]*\]|[^\s=\pL\pN_][^\s=]*[ \t]+[\pL\pN_]+)?\s*(?:==(?:[^=]|\z)|≜)`)
	// tlaOtherUnit begins a part of a module that is no definition.
	tlaOtherUnit = regexp.MustCompile(`\A(?:[ \t]*(?:----|====|(?:VARIABLES?|CONSTANTS?|ASSUME|ASSUMPTION|AXIOM|THEOREM|LEMMA|RECURSIVE|USE)\b)|(?:LOCAL\s+)?INSTANCE\b)`)
	letOrIn      = regexp.MustCompile(`\b(?:LET|IN)\b`)
	quintUnit    = regexp.MustCompile(`\A[ \t]*(?:pure[ \t]+)?(?:val|def|temporal)[ \t]+([\pL\pN_]+)`)

	// nameInCode matches a name, with the signs around it that show whether it is a field (.x, x |->), a
	// keyword (\in) or a substituted symbol (x <-).
	nameInCode = regexp.MustCompile(`(\.\.|[.\\]|[\[,]\s*)?([\pL\pN_]+)(\s*(?:\|->|<-|:[^>=:]))?`)
	aliasBody  = regexp.MustCompile(`==\s*(?:[\pL\pN_]+!)?([\pL\pN_]+)\s*\z`)
)

// DefinitionOfProperty returns the definition of the property that a trace violates, or nil if the
// specifications lack it, or the .cfg files disagree about it. If the trace violates several, it has the text of each.
func (s Specs) DefinitionOfProperty(t *ParsedTrace) *traceinfo.Definition {
	if t == nil || t.Finding.Property == "" || !t.HasViolation() {
		return nil
	}
	w := s.followProperties(t)
	if len(w.properties) == 0 || w.isUnclear {
		return nil
	}
	used := w.used
	var names, texts []string
	for _, o := range w.properties {
		names = append(names, o.name)
		texts = append(texts, o.text)
		for i := slices.IndexFunc(used, o.isAliasOf); i >= 0; i = slices.IndexFunc(used, o.isAliasOf) {
			o = used[i]
			texts = append(texts, o.text)
			used = slices.Delete(used, i, i+1)
		}
	}
	d := &traceinfo.Definition{Name: strings.Join(names, ", "), Text: strings.Join(texts, "\n"), Variables: w.variables}
	for _, o := range used {
		d.Operators = append(d.Operators, o.text)
	}
	d.Lacks = s.missingModules()
	return d
}

// FormulaAsDefinition returns the formula that violates the invariant if it is too long for a headline, or nil. The
// definition has no name.
func (r *ParsedTrace) FormulaAsDefinition() *traceinfo.Definition {
	const maxInHeadline, maxShown = 80, 4000
	if len(r.formula) <= maxInHeadline {
		return nil
	}
	return &traceinfo.Definition{Text: trace.ShortenText(strings.TrimSpace(r.formula), maxShown), Variables: r.formulaVariables()}
}

// WholeFormula returns the formula that violates the invariant, however long it is. Its text is empty if the file has none.
func (r *ParsedTrace) WholeFormula() *traceinfo.Definition {
	return &traceinfo.Definition{Text: r.formula, Variables: r.formulaVariables()}
}

// formulaVariables returns the variables in the formula that violates the invariant, in their order.
func (r *ParsedTrace) formulaVariables() []string {
	isVariable := map[string]bool{}
	for _, v := range r.States[0].Vars {
		isVariable[v.Name] = true
	}
	formula := operator{code: "== " + blankComments(r.formula, `\*`, "(*", "*)")}
	return slices.DeleteFunc(formula.freeNames(), func(name string) bool { return !isVariable[name] })
}

// isAliasOf reports whether a definition only gives another one a second name.
func (o operator) isAliasOf(other operator) bool {
	m := aliasBody.FindStringSubmatch(o.code)
	return m != nil && m[1] == other.name
}

// freeNames returns the names in a definition that may be variables or operators, in their order.
// An operator of an instance is named like "T!Range".
func (o operator) freeNames() (names []string) {
	head, body, _ := strings.Cut(strings.Replace(o.code, "≜", "==", 1), "=")
	if params, domain, isFunction := strings.Cut(head, `\in`); isFunction {
		head = params
		body = domain + " " + body
	}
	isBound := map[string]bool{}
	for _, m := range nameInCode.FindAllStringSubmatch(head, -1) {
		isBound[m[2]] = true
	}
	qualifiers := map[int]string{} // by the offset of the name that follows
	for _, m := range nameInCode.FindAllStringSubmatchIndex(body, -1) {
		start, end := m[4], m[5]
		name := qualifiers[start] + body[start:end]
		if gap := qualifierEnd.FindStringSubmatch(body[end:min(len(body), end+maxHead)]); gap != nil && len(name) < maxHead {
			qualifiers[end+len(gap[1])] = name + "!"
			continue
		}
		before := strings.TrimSpace(body[m[0]:start])
		after := strings.TrimSpace(body[end:m[1]])
		isInRecordType := strings.HasPrefix(after, ":") && (before == "[" || before == ",")
		isField := before == "." || after == "|->" || isInRecordType
		if !isField && before != `\` && after != "<-" && !isBound[name] {
			isBound[name] = true
			names = append(names, name)
		}
	}
	return names
}

// findOperators returns the definitions of all modules by name. If several modules define a name, the given module
// wins.
func (s Specs) findOperators(module string) map[string]operator {
	all := map[string]operator{}
	for _, name := range slices.Compact(append([]string{module}, slices.Sorted(maps.Keys(s.modules))...)) {
		text := strings.Join(s.modules[name], "\n")
		split := splitQuint
		if start := moduleHead.FindStringIndex(text); start != nil {
			text = text[start[0]:]
			split = splitTLA
		}
		for _, o := range split(text) {
			if _, known := all[o.name]; !known {
				all[o.name] = o
			}
		}
	}
	return all
}

// splitTLA returns the definitions of a module in TLA+. One that stands between LET and IN is a part
// of the definition around it.
func splitTLA(text string) []operator {
	code := blankComments(text, `\*`, "(*", "*)")
	depth := 0
	return splitDefinitions(text, code, func(line, rest string) (name string, begins bool) {
		if depth == 0 {
			if m := tlaHead.FindStringSubmatch(rest); m != nil && !tlaOtherUnit.MatchString(line) {
				name = m[1]
			}
			begins = name != "" || tlaOtherUnit.MatchString(line)
		}
		for _, word := range letOrIn.FindAllString(line, -1) {
			depth = max(0, depth+trace.Vote(word == "LET", word == "IN"))
		}
		return name, begins
	})
}

// splitQuint returns the values and functions of a module in Quint, by their indentation.
func splitQuint(text string) []operator {
	indent := -1
	return splitDefinitions(text, blankComments(text, "//", "/*", "*/"), func(line, _ string) (name string, begins bool) {
		width := indentWidth(line)
		onlyCloses := width == indent && strings.Trim(line, " \t\n)}],") == ""
		if indent >= 0 && (width > indent || onlyCloses) {
			return "", false
		}
		indent = width
		if quintHead.MatchString(line) {
			indent = -1
		} else if m := quintUnit.FindStringSubmatch(line); m != nil {
			name = m[1]
		}
		return name, true
	})
}

// splitDefinitions cuts a module at the lines that begin a unit, and returns the units with a name.
// classify gets each line of code that is not blank, and the code from there on.
func splitDefinitions(text, code string, classify func(line, rest string) (name string, begins bool)) (all []operator) {
	var name string
	var start, end, offset int
	finish := func() {
		if name != "" {
			all = append(all, operator{name, removeIndent(strings.TrimRight(text[start:end], " \t\n")), code[start:end]})
		}
	}
	for line := range strings.Lines(code) {
		if strings.TrimSpace(line) != "" {
			if next, begins := classify(line, code[offset:min(len(code), offset+maxHead)]); begins {
				finish()
				name = next
				start = offset
			}
			end = offset + len(line)
		}
		offset += len(line)
	}
	finish()
	return all
}

// removeIndent removes the indentation of the first line from all lines.
func removeIndent(text string) string {
	width := indentWidth(text)
	return mapLines(text, func(line string) string { return line[min(width, indentWidth(line)):] })
}

// blankComments replaces comments and the content of strings by spaces, so that offsets stay.
func blankComments(text, toLineEnd, open, shut string) string {
	code := []byte(text)
	depth := 0
	for i := 0; i < len(text); {
		n := 1
		isBlanked := true
		switch rest := text[i:]; {
		case strings.HasPrefix(rest, open):
			n = len(open)
			depth++
		case depth > 0 && strings.HasPrefix(rest, shut):
			n = len(shut)
			depth--
		case depth > 0: // inside a comment
		case strings.HasPrefix(rest, toLineEnd):
			line, _, _ := strings.Cut(rest, "\n")
			n = len(line)
		case rest[0] == '"':
			for n < len(rest) && rest[n] != '"' && rest[n] != '\n' {
				if rest[n] == '\\' {
					n++
				}
				n++
			}
			for at := i + 1; at < min(i+n, len(text)); at++ {
				code[at] = ' '
			}
			n++
			isBlanked = false
		default:
			isBlanked = false
		}
		for at := i; isBlanked && at < i+n; at++ {
			if code[at] != '\n' {
				code[at] = ' '
			}
		}
		i += n
	}
	return string(code)
}

var (
	importedModules = regexp.MustCompile(`\b(?:EXTENDS|INSTANCE)\s+([\pL\pN_]+(?:\s*,\s*[\pL\pN_]+)*)`)
	// libraryModule matches the modules that come with the tools. They have no variables.
	libraryModule = regexp.MustCompile(`^(?:Naturals|Integers|Reals|Sequences|FiniteSets|Bags|TLC|TLAPS|Toolbox|Randomization|Json|CSV|SVG|IOUtils|Functions|Folds|Graphs|Relation|Bitwise|Combinatorics|Apalache|Variants|\w+Ext|\w+Theorems|\w+Induction)$`)
)

// missingModules returns the modules that the specifications build on, and that were not opened.
func (s Specs) missingModules() (names []string) {
	for _, lines := range s.modules {
		for _, m := range importedModules.FindAllStringSubmatch(blankComments(strings.Join(lines, "\n"), `\*`, "(*", "*)"), -1) {
			for name := range strings.SplitSeq(m[1], ",") {
				name = strings.TrimSpace(name)
				if s.modules[name] == nil && !libraryModule.MatchString(name) {
					names = append(names, name)
				}
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
