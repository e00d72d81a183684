package recorded

import (
	"context"

	"interleave/engine/recorded/internal/read"
	"interleave/engine/recorded/internal/trace"
)

// Trace is a recorded run as its file has it, without any guess at its processes.
type Trace struct {
	Finding Finding
	States  []trace.State
	Loop    int // position of the state that follows the last one; -1: none does
	Ends    trace.End

	// Warnings say what the reader has skipped or found missing, in a sentence each.
	Warnings []string

	sentence string
}

// Sentence returns the finding as a headline. Steps count from 0, the first state.
func (t *Trace) Sentence() string { return t.sentence }

// Finding holds the checker's verdict on a run.
type Finding = read.Finding

// Kinds of findings.
const (
	Invariant = read.Invariant // an invariant is violated
	Error     = read.Error     // the specification itself could not be evaluated
)

// Read reads the first trace in a file of any known kind. The error is one sentence that says what
// the file is and what to do.
func Read(ctx context.Context, content []byte) (*Trace, error) {
	run, err := read.FirstRun(ctx, content)
	if err != nil {
		return nil, err
	}
	return &Trace{
		Finding:  run.Finding,
		States:   run.States,
		Loop:     run.Loop,
		Ends:     run.Ends,
		Warnings: run.Warnings,
		sentence: run.Sentence(),
	}, nil
}
