package read

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// tlcText is the format of TLC's console output: plain, or with -tool, -difftrace, -dfid or
// -continue.
var tlcText = &format{is: hasTLCTrace, read: readTLCText, isChatter: isTLCChatter}

// tlcNoTrace is an output of TLC without a trace. Reading it gives a [noTraceError].
var tlcNoTrace = &format{is: isTLCOutput, read: readTLCText, isChatter: isTLCChatter}

var (
	actionHeading = newLineMarker(": <", `(?:State |STATE )?\d+: <[^<]`)
	initialState  = newLineMarker("by the initial state", `(?:Error: )?(?:Invariant|Property) \S+ is violated by the initial state`)
	tlcMarkers    = []lineMarker{
		newLineMarker("TLC2 Version", `TLC2 Version`), newLineMarker("Running ", `Running (?:breadth-first|depth-first|Random)`),
		newLineMarker("@!@!@", `@!@!@STARTMSG`), newLineMarker("Computing initial", `Computing initial states`),
		newLineMarker("Model checking completed", `Model checking completed`), newLineMarker("***Parse", `\*\*\*Parse Error`),
	}
)

// hasTLCTrace reports whether text has the heading of a state with a value below it.
func hasTLCTrace(text string) bool {
	if initialState.occursIn(text) {
		return true
	}
	for offset, line := range linesWith(text, ":") {
		h, ok := parseHeading(trace.TruncateLineForMatching(strings.TrimSpace(line)), false)
		if !ok {
			continue
		}
		below := text[offset+len(line):]
		next, _, _ := strings.Cut(strings.TrimSpace(below[:min(len(below), 1000)]), "\n")
		if _, _, _, ok := cutAssignment(strings.TrimSpace(next)); ok || h.isCertainlyTLC() && strings.Contains(line, " line ") {
			return true
		}
	}
	return false
}

func isTLCOutput(text string) bool {
	return actionHeading.occursIn(text) || slices.ContainsFunc(tlcMarkers, func(m lineMarker) bool { return m.occursIn(text) })
}

func readTLCText(ctx context.Context, in source) ([]*ParsedTrace, error) {
	r := tlcReader{lines: in.lines, values: map[string]value.Value{}, blockOf: map[string]int{}}
	for line := range strings.SplitSeq(in.text, "\n") {
		r.line++
		if r.line%1024 == 0 && ctx.Err() != nil {
			return nil, ctx.Err()
		}
		r.afterFence = r.afterFence || in.fences[r.line]
		r.readLine(strings.TrimSpace(line))
	}
	return r.finishTraces(in.readOptions)
}

// assignmentBlock holds the assignments of one state, as the file has them.
type assignmentBlock struct {
	heading  *heading // nil if it is lost, or if the block is no state
	names    []string
	texts    []string
	lines    []int // of each assignment
	further  []int // the lines that continue a value
	adjacent bool  // only blank lines stand between it and the block before
	spaced   bool  // a blank line stands before its first assignment
	torn     bool  // a blank line stands before another assignment, and not before the first
}

// tlcReader splits the output of TLC into headings, blocks of assignments and messages. A value ends
// where its brackets close, even if it has blank lines. But after a blank line, "name = value" without
// a conjunction sign continues a state only if the variable is known. A blank line inside a state
// also marks it as torn, because a heading may be lost there.
type tlcReader struct {
	line     int
	lines    *ledger
	messages tlcMessages
	values   map[string]value.Value // by their text: most values are those of the state before

	heading         *heading // the last heading, until its first assignment is read
	inEnvelope      bool
	afterBlank      bool
	afterFence      bool  // a fence stands after the last assignment
	wasCutAtFence   bool  // only a fence has kept some assignment from joining a state
	afterProse      bool  // other text stands after the last assignment
	laterParagraphs []int // the lines of the current error after its first blank line

	block    *assignmentBlock
	blocks   int            // the number of blocks so far
	blockOf  map[string]int // for each variable, the last block that has it
	value    strings.Builder
	brackets brackets

	assignedSearch *Search // the last one that closeRun has given to its runs

	runs    []*tlcRun
	orphans []*assignmentBlock // blocks without a heading since the last state
}

func (r *tlcReader) readLine(line string) {
	if line == "" {
		r.afterBlank = true
		return
	}
	name, text, marked, isAssignment := cutAssignment(line)
	h, isHeading := parseHeading(line, r.inEnvelope)
	r.inEnvelope = false
	switch {
	case strings.HasPrefix(line, "@!@!@"):
		r.endBlock()
		r.inEnvelope = !r.messages.readEnvelope(line) && strings.HasPrefix(line, "@!@!@START")
		if !r.inEnvelope && strings.HasPrefix(line, "@!@!@START") {
			r.closeRun()
		}
	case isHeading:
		r.endBlock()
		r.messages.endError()
		r.useLaterParagraphs()
		r.endHeading()
		h.lines = []int{r.line}
		h.followsEnd = r.messages.separatesRuns
		r.messages.separatesRuns = false
		r.heading = &h
	case !marked && r.continuesValue(line):
		r.addToValue(line)
		r.block.further = append(r.block.further, r.line)
	case isAssignment && r.expectsAssignment(name, marked):
		r.beginAssignment(name, text)
	case r.heading != nil && r.heading.continueWith(line):
		r.heading.lines = append(r.heading.lines, r.line)
	default:
		r.readMessage(line)
	}
	r.afterBlank = false
}

// readMessage reads a line that is no part of a state.
func (r *tlcReader) readMessage(line string) {
	if hasAnyPrefix(line, errorLines) {
		r.endBlock() // a run of one state takes its finding here, before the error gives another one
	}
	if r.messages.envelopes > 0 && !r.messages.inState {
		r.lines.use(r.line)
	}
	switch kind := r.messages.readLine(line); kind {
	case otherText, remarkedViolation:
		r.afterProse = true
		if kind == remarkedViolation {
			r.lines.use(r.line)
		}
		return
	case errorText:
		if r.afterBlank || r.laterParagraphs != nil {
			r.laterParagraphs = append(r.laterParagraphs, r.line)
		} else {
			r.lines.use(r.line)
		}
	case announcement:
		r.lines.use(r.line)
		r.useLaterParagraphs()
	case searchLine:
		if hasAnyPrefix(line, openingLines) {
			r.laterParagraphs = nil
		}
		r.useLaterParagraphs()
	}
	r.endBlock()
	r.closeRun()
}

// useLaterParagraphs is called when TLC's output goes on after an error. Only then is it certain that the text after a
// blank line was part of that error.
func (r *tlcReader) useLaterParagraphs() {
	r.lines.use(r.laterParagraphs...)
	r.laterParagraphs = nil
}

// continuesValue reports whether a line belongs to the value that is being read.
func (r *tlcReader) continuesValue(line string) bool {
	if r.block == nil || r.afterProse {
		return false
	}
	text := r.value.String()
	return text == "" || r.brackets.isOpen() ||
		strings.HasSuffix(text, "@@") || strings.HasSuffix(text, ":>") || hasAnyPrefix(line, []string{"@@", ":>", `\cup`, `\X`})
}

func (r *tlcReader) addToValue(text string) {
	if r.value.Len() > 0 {
		r.value.WriteByte(' ')
	}
	r.value.WriteString(text)
	r.brackets.scanText(text)
}

// expectsAssignment reports whether "name = value" is a variable here. marked says that a
// conjunction sign precedes it.
func (r *tlcReader) expectsAssignment(name string, marked bool) bool {
	if r.messages.inError {
		return false
	}
	if marked {
		return true
	}
	_, known := r.blockOf[name]
	beginsInitialState := r.messages.initial && r.block == nil
	continuesBlock := r.block != nil && !r.afterBlank && !r.afterProse
	return r.heading != nil || known || beginsInitialState || continuesBlock
}

// beginAssignment begins a variable. It also begins a block if the current one cannot have the
// variable.
func (r *tlcReader) beginAssignment(name, text string) {
	last, known := r.blockOf[name]
	begins := r.block == nil || last == r.blocks
	if !begins && r.afterProse { // after prose, only a known variable continues a state with a heading
		begins = !known || r.block.heading == nil
	}
	isQuoted := !begins && r.afterFence && r.block.heading != nil && !r.continuesStateAfterFence(name)
	r.afterFence = false
	r.wasCutAtFence = r.wasCutAtFence || isQuoted
	if begins || isQuoted {
		adjacent := r.block != nil && !r.afterProse && !isQuoted
		r.endBlock()
		if r.heading != nil && r.heading.ends != trace.Stopped {
			r.endHeading()
		}
		if r.heading == nil && r.messages.initial {
			r.heading = &heading{number: 1, action: []string{"<Initial predicate>"}}
		}
		r.block = &assignmentBlock{heading: r.heading, adjacent: adjacent, spaced: r.afterBlank}
		r.heading = nil
		r.blocks++
	} else {
		r.endValue()
		r.block.torn = r.block.torn || r.afterBlank && !r.block.spaced
	}
	r.afterProse = false
	r.blockOf[name] = r.blocks
	r.block.names = append(r.block.names, name)
	r.block.lines = append(r.block.lines, r.line)
	r.addToValue(text)
}

// continuesStateAfterFence reports whether a variable belongs to the state before a fence, as in a
// trace that was pasted in pieces. Otherwise it is part of a quoted formula.
func (r *tlcReader) continuesStateAfterFence(name string) bool {
	run := r.currentRun()
	if run == nil {
		_, isQuotedBefore := r.blockOf[name]
		return !isQuotedBefore
	}
	printsAll := run.repeats // with -difftrace, a state may omit any variable
	for i, text := range r.block.texts {
		printsAll = printsAll || run.printed[r.block.names[i]] == text
	}
	return run.printed[name] != "" && (!r.afterProse || printsAll)
}

func (r *tlcReader) endValue() {
	r.block.texts = append(r.block.texts, r.value.String())
	r.value.Reset()
	r.brackets = brackets{}
}

func (r *tlcReader) endBlock() {
	if r.block == nil {
		return
	}
	r.endValue()
	b := r.block
	r.block = nil
	if b.heading == nil {
		r.orphans = append(r.orphans, b)
	} else {
		r.addState(b)
	}
}

// parseBlock returns the variables of a block.
func (r *tlcReader) parseBlock(b *assignmentBlock, number int) ([]trace.Var, error) {
	vars := make([]trace.Var, len(b.names))
	for i, text := range b.texts {
		v, known := r.values[text]
		if !known {
			var err error
			if v, err = value.Parse(text); err != nil {
				return nil, fmt.Errorf("the value of %s in state %d (line %d) is cut or cannot be read: %w", b.names[i], number, b.lines[i], err)
			}
			r.values[text] = v
		}
		vars[i] = trace.Var{Name: b.names[i], Value: v}
	}
	return vars, nil
}
