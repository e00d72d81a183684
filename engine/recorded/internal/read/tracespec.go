package read

import (
	"context"
	"errors"
	"regexp"
	"strconv"
	"strings"

	"interleave/engine/recorded/internal/trace"
)

// traceSpec is the module NAME_TTrace_TIME.tla that TLC writes beside a counterexample. An inner
// module has the states, without their actions.
var traceSpec = &format{
	is:   func(text string) bool { return strings.Contains(text, "_TETrace") && traceModule.occursIn(text) },
	read: readTraceSpec,

	isChatter: isModuleChatter,
}

var (
	traceModule = newLineMarker("_TETrace", `(?:\\\*\s*)?-{4,}\s*MODULE\s+\S+_TETrace\b`)

	outerModule = regexp.MustCompile(`(?m)^[ \t]*-{4,}\s*MODULE\s+\S+_TTrace_`)
	configHead  = newLineMarker("CONFIG", `-{4,}\s*CONFIG\b`)

	traceSequence    = regexp.MustCompile(`(?m)^\s*-{4,}\s*MODULE\s+(\S+)_TETrace\b[^=]*\btrace\s*==\s*<<\s*`)
	lassoStart       = regexp.MustCompile(`(?m)^\s*_TTraceLassoStart\s*=\s*(\d+)`)
	temporalProperty = newLineMarker("_prop", `_prop\s*==`)
)

func readTraceSpec(ctx context.Context, in source) ([]*ParsedTrace, error) {
	m := traceSequence.FindStringSubmatchIndex(in.text)
	if m == nil {
		return nil, errors.New("this module of TLC has its run in another file, or is cut before it: open what TLC has printed")
	}
	t := newRun("TLC")
	t.Module = in.text[m[2]:m[3]]
	rest := in.text[m[1]:]
	for strings.HasPrefix(strings.TrimLeft(rest, "( "), "[") && ctx.Err() == nil {
		var err error
		if rest, err = t.cutRecord(strings.TrimLeft(rest, "( ")); err != nil {
			break // the run so far opens, as a cut one
		}
		rest = strings.TrimLeft(rest, "), \t\n")
	}
	if len(t.States) == 0 {
		return nil, errors.New("the first state of this module of TLC is cut or cannot be read: copy the file again")
	}
	in.useGeneratedModules(m[0])
	t.warnOfMissingVariables()
	start := 0
	if m := lassoStart.FindStringSubmatch(rest); m != nil {
		start, _ = strconv.Atoi(m[1])
	}
	switch {
	case !strings.HasPrefix(rest, ">>"):
		t.markCut("the next state cannot be read")
	case start >= 1 && start <= len(t.States):
		t.Ends = trace.Looping
		t.Loop = start - 1
		t.Back = trace.Action{Name: "Next"}
		t.Finding.Kind = Property
	case strings.Contains(in.text, "_TTraceLassoStart"):
		t.markCut("it does not say where its loop begins")
	case temporalProperty.occursIn(in.text):
		t.Ends = trace.Stuttering
		t.Finding.Kind = Property
	}
	return []*ParsedTrace{t}, nil
}

// useGeneratedModules enters the lines that TLC has written with the module at an offset: from the outer module
// before it to the configuration after it.
func (s source) useGeneratedModules(offset int) {
	start := offset
	for _, head := range outerModule.FindAllStringIndex(s.text[:offset], -1) {
		start = head[0]
	}
	rest := afterModuleEnd(s.text[offset:])
	if config := configHead.index(rest); config >= 0 && !outerModule.MatchString(rest[:config]) {
		rest = afterModuleEnd(rest[config:])
	}
	s.lines.useBetween(s.text[start:], rest)
}
