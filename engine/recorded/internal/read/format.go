package read

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"interleave/engine/internal/input"
	"interleave/engine/recorded/internal/trace"
)

// format is a kind of file.
type format struct {
	// is recognizes the kind by content: people rename files and paste parts of them.
	is func(text string) bool
	// read returns at least one trace, or an error. The states need not have the same variables. It enters the lines
	// that it uses into in.lines.
	read func(ctx context.Context, in source) ([]*ParsedTrace, error)
	// isChatter recognizes the other lines that the tool writes. It may be nil.
	isChatter func(line string) bool
}

// formats are tried in order. A log comes last, because its test is the least strict.
var formats = []*format{
	tlcText, quintConsole, tlaModule, toolboxCopy, traceSpec, stateGraph, tlcJSON, itf, tlcNoTrace, fizzBee,
	shiViz, programLog,
}

// ErrOther is the error about a file of no known kind.
var ErrOther = errors.New("this is no trace of TLC, Apalache or Quint, and no log with one JSON object a line")

// detectFormat returns the format of a cleaned text, or nil.
func detectFormat(text string) *format {
	for _, f := range formats {
		if f.is(text) {
			return f
		}
	}
	return nil
}

// FirstRun reads the first trace in a file of any known kind. The error is one sentence that says what
// the file is and what to do.
func FirstRun(ctx context.Context, content []byte) (*ParsedTrace, error) {
	d, err := cleanContent(ctx, content)
	if err != nil {
		return nil, err
	}
	in := source{document: d}
	traces, err := in.readTraces(ctx, detectFormat(d.text))
	if err != nil {
		return nil, err
	}
	return traces[0].expandLogStates(in.readOptions)
}

// readTraces returns the traces of a source s a format, which may be nil.
func (s source) readTraces(ctx context.Context, f *format) ([]*ParsedTrace, error) {
	switch {
	case strings.TrimSpace(s.text) == "":
		return nil, errors.New("this file is empty: save the output of the checker into it, and open it again")
	case f == nil:
		return nil, ErrOther
	}
	s.lines = &ledger{document: s.document}
	if s.isSpec {
		s.useSpecifications()
	}
	traces, err := f.read(ctx, s)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	if empty, ok := errors.AsType[*noTraceError](err); ok {
		empty.leftOut = s.leftOut("the output of TLC", f)
	}
	if err != nil {
		return nil, err
	}
	leftOutLines := s.leftOut("the trace", f)
	o := s.readOptions
	var kept []*ParsedTrace
	var leftOut problemList
	for i, t := range traces {
		if t.Journal == nil { // a log shares the values of its states
			if err := o.reserveMemoryForValues(t.countMissingValues(o)); err != nil {
				return nil, err
			}
		}
		if t, err = t.fillMissingVariables(o); err == nil {
			kept = append(kept, t)
		} else if i == 0 {
			return nil, err
		} else {
			leftOut.addNumber(i + 1)
		}
	}
	for _, t := range kept {
		t.warn(leftOutLines...)
		t.warn(s.warnings...)
		t.warn(leftOut.formatWarning(
			"Trace %s of the file is left out: it has no variables, or too many.",
			"Traces %s of the file are left out: they have no variables, or too many.",
		)...)
	}
	return kept, nil
}

// Known reports whether [FirstRun] recognizes the kind of a file, even if only to explain why it cannot be opened.
// Every compressed file counts as known, because no other reader takes one.
func Known(content []byte) bool {
	if input.IsPacked(content) {
		return true
	}
	d := cleanHead(content, MaxText)
	return detectFormat(d.text) != nil || isSpec(d.decoded)
}

// fillMissingVariables gives every state the same variables in the same order, and returns the
// trace. It fails for a trace that is empty or too large.
func (r *ParsedTrace) fillMissingVariables(o readOptions) (*ParsedTrace, error) {
	if len(r.States) == 0 {
		return nil, fmt.Errorf("this file of %s has no states: let the checker print the whole trace", r.Tool)
	}
	if r.Journal != nil {
		return r.finishLog(o)
	}
	at := map[string]int{}
	var names []string
	for _, s := range r.States {
		for _, v := range s.Vars {
			if _, known := at[v.Name]; !known {
				at[v.Name] = len(names)
				names = append(names, v.Name)
			}
		}
	}
	if err := o.checkSize(len(r.States), len(names)); err != nil {
		return nil, err
	}
	if len(names) == 0 {
		return nil, fmt.Errorf("the states of this file of %s have no variables", r.Tool)
	}
	for i := range r.States {
		s := &r.States[i]
		if len(s.Vars) == len(names) && hasVariableOrder(s.Vars, names) {
			continue
		}
		vars := make([]trace.Var, len(names))
		for n, name := range names {
			vars[n].Name = name
		}
		for _, v := range s.Vars {
			vars[at[v.Name]].Value = v.Value
		}
		s.Vars = vars
	}
	r.FindStableKeys()
	return r, nil
}

func hasVariableOrder(vars []trace.Var, names []string) bool {
	for i, v := range vars {
		if v.Name != names[i] {
			return false
		}
	}
	return true
}
