package read

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// tlaModule is a trace in the form of a TLA+ module: a counterexample of Apalache, or what TLC
// writes with -simulate file= and with -dumpTrace tla.
var tlaModule = &format{is: isTraceModule, read: readTraceModule, isChatter: isModuleChatter}

var (
	traceDefinition     = newLineMarker("==", `(?:State[01]|STATE_1|CounterExample)\s*==`)
	variableDeclaration = newLineMarker("VARIABLE", `VARIABLES?\b`)
	moduleEnd           = newLineMarker("====", `====`)

	definitionHead = regexp.MustCompile(`^([\pL_][\pL\pN_]*)\s*==(?:\s|$)`)
	partOfTrace    = regexp.MustCompile(`^(?:State\d+|STATE_\d+|CounterExample|InvariantViolation)$`)
	stateName      = regexp.MustCompile(`^(State|STATE_)(\d{1,9})$`)
	// transitionComment has the two forms in which Apalache says what led to a state.
	transitionComment = regexp.MustCompile(`Transition (\d+) to|\[_transition\((\d+)\)\]|State\d+ \[(.+)\]`)
)

// isTraceModule reports whether a text has a module with a trace, as opposed to a specification,
// which declares its variables. A report may have both, one after the other.
func isTraceModule(text string) bool {
	first := traceDefinition.index(text)
	if first < 0 {
		return false
	}
	header := max(0, strings.LastIndex(text[:first], "MODULE"))
	return !variableDeclaration.occursIn(text[header:first])
}

// definition is an operator of a module, without comments.
type definition struct {
	name, body string
	comment    string // the last one before it
	line       int
	followsEnd bool // a module ends between the definition before and this one
}

// definitionScanner splits a module into its definitions, line by line.
type definitionScanner struct {
	all          []definition
	body         strings.Builder
	open         bool // the last definition may go on
	brackets     brackets
	commentDepth int
	comment      string
	afterBlank   bool
	afterEnd     bool
	lines        *ledger
}

func (s *definitionScanner) readLine(number int, line string) {
	indented := strings.HasPrefix(line, " ") || strings.HasPrefix(line, "\t")
	if s.commentDepth > 0 || strings.HasPrefix(line, "(*") {
		s.lines.use(number)
	}
	line = strings.TrimSpace(s.removeComments(line))
	if line == "" {
		s.afterBlank = true
		return
	}
	head := definitionHead.FindStringSubmatch(trace.TruncateLineForMatching(line))
	mayBeginProse := s.afterBlank && (!indented || isBareAssignment(line))
	continuesBody := s.body.Len() == 0 || s.brackets.isOpen() || strings.HasPrefix(line, `/\`)
	isProse := mayBeginProse && !continuesBody
	isEnd := strings.HasPrefix(line, "====")
	s.afterEnd = s.afterEnd || isEnd
	if head != nil || isProse || isEnd {
		s.endDefinition()
	}
	if head != nil {
		s.all = append(s.all, definition{name: head[1], comment: s.comment, line: number, followsEnd: s.afterEnd})
		s.afterEnd = false
		s.open = true
		s.comment = ""
		line = line[len(head[0]):]
	}
	s.afterBlank = false
	if s.open && line != "" {
		s.body.WriteString(line + " ")
		s.brackets.scanText(line)
	}
	if !s.open {
		return
	}
	name := s.all[len(s.all)-1].name
	repeatsConstants := name == "ConstInit" && (head != nil || continuesBody || indented) // each state has them too
	if repeatsConstants || partOfTrace.MatchString(name) {
		s.lines.use(number)
	}
}

func isBareAssignment(line string) bool {
	_, _, marked, ok := cutAssignment(line)
	return ok && !marked
}

func (s *definitionScanner) endDefinition() {
	if s.open {
		s.all[len(s.all)-1].body = strings.TrimSpace(s.body.String())
	}
	s.body.Reset()
	s.open = false
	s.brackets = brackets{}
}

// removeComments returns the code of a line, and remembers a line that begins with a comment.
func (s *definitionScanner) removeComments(line string) string {
	if s.commentDepth == 0 && !strings.Contains(line, "*") {
		return line
	}
	if trimmed := strings.TrimSpace(line); hasAnyPrefix(trimmed, []string{`\*`, "(*"}) && !strings.Contains(trimmed, "==") {
		s.comment = strings.Trim(trimmed, `\(*) `)
	}
	var code strings.Builder
	var quotes brackets
	for i := 0; i < len(line); {
		switch rest := line[i:]; {
		case !quotes.inString && strings.HasPrefix(rest, "(*"):
			s.commentDepth++
			i += 2
		case s.commentDepth > 0 && strings.HasPrefix(rest, "*)"):
			s.commentDepth--
			i += 2
		case s.commentDepth > 0:
			i++
		case !quotes.inString && strings.HasPrefix(rest, `\*`):
			return code.String()
		default:
			next := min(quotes.skipToken(line, i), len(line))
			code.WriteString(line[i:next])
			i = next
		}
	}
	return code.String()
}

func readTraceModule(ctx context.Context, in source) ([]*ParsedTrace, error) {
	text := in.text
	s := definitionScanner{lines: in.lines}
	number := 0
	for line := range strings.SplitSeq(text, "\n") {
		number++
		s.readLine(number, line)
	}
	s.endDefinition()
	var traces []*ParsedTrace
	first := 1
	for _, d := range s.all {
		if d.name == "State1" && d.body == "TRUE" {
			first = 2
		}
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		var err error
		if traces, err = addDefinition(traces, d); err != nil {
			return nil, err
		}
	}
	if len(traces) == 0 {
		return nil, errSpecAlone
	}
	for _, t := range traces {
		if t.beginsWithConstants() {
			t.skipConstants()
			traces[0].reading = "a run without its state of constants"
			t.warnOfMissingStates(t.States[0].Number)
		} else {
			t.warnOfMissingStates(first)
		}
		t.warnOfMissingVariables()
		t.findApalacheLoop()
		t.Module = t.mostCommonModule()
	}
	if moduleHead.MatchString(text[:min(len(text), headSize)]) && !moduleEnd.occursIn(text) {
		traces[len(traces)-1].markCut("the module has no closing line")
	}
	return traces, nil
}

// beginsWithConstants reports whether the first state only gives values to the constants, as older versions of
// Apalache write it. The next state then has further names, and no later state changes a constant.
func (r *ParsedTrace) beginsWithConstants() bool {
	if r.Tool != "Apalache" || len(r.States) < 2 {
		return false
	}
	first := r.States[0]
	next := r.States[1]
	if first.Number > 1 || next.Number != first.Number+1 || len(next.Vars) <= len(first.Vars) {
		return false
	}
	constants := map[string]value.Value{}
	for _, v := range first.Vars {
		constants[v.Name] = v.Value
	}
	return !slices.ContainsFunc(r.States[1:], func(s trace.State) bool {
		kept := 0
		for _, v := range s.Vars {
			if constant, ok := constants[v.Name]; ok && constant.Equal(v.Value) {
				kept++
			}
		}
		return kept < len(constants)
	})
}

// skipConstants removes the first state. No value is lost, because the others repeat the constants.
func (r *ParsedTrace) skipConstants() {
	r.Note = fmt.Sprintf("State %d has only constants, so the run begins with state %d.", r.States[0].Number, r.States[1].Number)
	r.States = r.States[1:]
	r.SkipsConstants = true
	r.States[0].Action = trace.Action{}
}

// addDefinition adds a state or a finding to the last trace, or begins another trace.
func addDefinition(traces []*ParsedTrace, d definition) ([]*ParsedTrace, error) {
	name := stateName.FindStringSubmatch(d.name)
	switch {
	case d.name == "CounterExample":
		v, err := value.Parse(d.body)
		if err != nil {
			return nil, fmt.Errorf("CounterExample in line %d is cut or cannot be read: %w", d.line, err)
		}
		t, err := readCounterexample(v)
		return append(traces, t), err
	case d.name == "InvariantViolation" && len(traces) > 0:
		traces[len(traces)-1].Finding = Finding{Kind: Invariant, Text: trace.Abbreviate(d.body, 300)}
		traces[len(traces)-1].formula = d.body
		if d.body == "TRUE" { // as in an example run
			traces[len(traces)-1].Finding = Finding{Kind: Unjudged}
		}
		return traces, nil
	case name == nil || d.body == "TRUE": // older versions of Apalache have a state for the constants
		return traces, nil
	}
	s := trace.State{Action: actionFromComment(d.comment)}
	s.Number, _ = strconv.Atoi(name[2])
	var err error
	if s.Vars, err = parseConjunction(d.body); err != nil {
		return nil, fmt.Errorf("%s in line %d is cut or cannot be read: %w", d.name, d.line, err)
	}
	startsOver := len(traces) == 0 || s.Number <= traces[len(traces)-1].lastStateNumber()
	followsEnd := !startsOver && (d.followsEnd || traces[len(traces)-1].formula != "")
	if startsOver || followsEnd {
		t := newRun("Apalache")
		t.wasMisread = followsEnd
		if name[1] == "STATE_" {
			t.Tool = "TLC"
			t.Finding.Kind = Unjudged
		}
		traces = append(traces, t)
	}
	t := traces[len(traces)-1]
	t.addConjunction(s)
	return traces, nil
}

// addConjunction adds s as a state. If a variable occurs twice in s, the heading of the next state was lost, so it
// begins another state there.
func (r *ParsedTrace) addConjunction(s trace.State) {
	seen := map[string]bool{}
	vars := s.Vars
	start := 0
	for i, v := range vars {
		if seen[v.Name] {
			r.States = append(r.States, trace.State{Number: s.Number, Action: s.Action, Vars: vars[start:i:i]})
			s = trace.State{Number: s.Number + 1, Action: trace.Action{Name: "Next"}}
			start = i
			r.warn("A state has no heading, so its action is unknown.")
			clear(seen)
		}
		seen[v.Name] = true
	}
	r.States = append(r.States, trace.State{Number: s.Number, Action: s.Action, Vars: vars[start:]})
}

// actionFromComment returns the action that the comment before a state names.
func actionFromComment(comment string) trace.Action {
	if locatedAction.MatchString(comment) {
		return parseHeadingAction(comment)
	}
	m := transitionComment.FindStringSubmatch(comment)
	switch {
	case m == nil:
		return trace.Action{Name: "Next"}
	case m[3] != "":
		return trace.Action{Name: m[3]}
	}
	return trace.Action{Name: "Transition " + cmp.Or(m[1], m[2])}
}

// parseConjunction parses "a = 1 /\ b = 2".
func parseConjunction(text string) ([]trace.Var, error) {
	var vars []trace.Var
	var b brackets
	from := 0
	for i := 0; from <= len(text); {
		if i < len(text) && (b.isOpen() || !strings.HasPrefix(text[i:], `/\`)) {
			i = min(b.skipToken(text, i), len(text))
			continue
		}
		conjunct := strings.TrimSpace(text[from:i])
		i += 2
		from = i
		if conjunct == "" {
			continue
		}
		name, rest, _ := strings.Cut(conjunct, "=")
		v, err := value.Parse(rest)
		if err != nil {
			return nil, fmt.Errorf("%q is no variable with a value", trace.Abbreviate(conjunct, 40))
		}
		vars = append(vars, trace.Var{Name: strings.TrimSpace(name), Value: v})
	}
	return vars, nil
}
