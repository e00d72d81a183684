package read

import (
	"fmt"
	"slices"

	"interleave/engine/recorded/internal/trace"
)

// tlcRun is a trace of TLC while it is read. Its states have only the variables that are printed.
type tlcRun struct {
	ParsedTrace
	err       error
	temporal  bool        // it must end in a loop or in stuttering
	closed    bool        // a line follows that TLC prints only after a whole trace
	isExcerpt bool        // it follows another run, and begins with a higher state than that one ends with
	dangling  bool        // a heading without values follows the last state
	repeats   bool        // an unchanged value was printed again, which suggests that -difftrace is off
	headless  problemList // states whose heading is lost
	torn      problemList // states with a blank line inside
	position  string      // of the expression that TLC could not evaluate

	printed map[string]string // the text of each variable's latest value
}

func (r *tlcReader) currentRun() *tlcRun {
	if len(r.runs) == 0 {
		return nil
	}
	return r.runs[len(r.runs)-1]
}

func (r *ParsedTrace) lastStateNumber() int { return r.States[len(r.States)-1].Number }

// addState adds a block with a heading to the current run, or begins the next run with it.
func (r *tlcReader) addState(b *assignmentBlock) {
	run := r.currentRun()
	number := b.heading.number
	switch {
	case run == nil || run.Ends != trace.Stopped || number <= run.lastStateNumber():
		r.beginRun(b)
	case b.heading.followsEnd:
		r.beginRun(b)
		run.wasMisread = true
		r.currentRun().isExcerpt = true
	default:
		r.adoptHeadlessBlocks(min(len(r.orphans), number-run.lastStateNumber()-1))
	}
	r.appendState(b, number, b.heading.parseAction())
}

// beginRun begins a new run. b is its first block that has a heading. If b is state 2, the block without a heading
// before it may become state 1.
func (r *tlcReader) beginRun(b *assignmentBlock) {
	var first *assignmentBlock
	if n := len(r.orphans); n > 0 && b.heading.number == 2 && slices.Contains(r.orphans[n-1].names, b.names[0]) {
		first = r.orphans[n-1]
		r.orphans = r.orphans[:n-1]
	}
	r.adoptTrailingBlocks()
	run := &tlcRun{ParsedTrace: *newRun("TLC"), printed: map[string]string{}}
	run.Finding, run.temporal = r.messages.takeFinding()
	run.isOfAction = run.Finding.Kind == Property && !run.temporal
	r.runs = append(r.runs, run)
	if first == nil {
		return
	}
	if _, err := r.parseBlock(first, 1); err != nil {
		return
	}
	run.headless.addNumber(1)
	r.appendState(first, 1, trace.Action{})
}

func (r *tlcReader) appendState(b *assignmentBlock, number int, action trace.Action) {
	run := r.currentRun()
	r.lines.use(b.lines...)
	r.lines.use(b.further...)
	if b.heading != nil {
		r.lines.use(b.heading.lines...)
	}
	vars, err := r.parseBlock(b, number)
	if run.err == nil {
		run.err = err
	}
	if action.Name == "" && len(run.States) > 0 {
		action.Name = "Next"
	}
	for i, name := range b.names {
		run.repeats = run.repeats || run.printed[name] == b.texts[i]
		run.printed[name] = b.texts[i]
	}
	if b.torn {
		run.torn.addNumber(number)
	}
	run.States = append(run.States, trace.State{Number: number, Action: action, Vars: vars})
	run.closed = false
	run.dangling = false
}

// adoptHeadlessBlocks turns up to limit blocks without a heading into states of the current run. It discards the
// remaining blocks, and any block that cannot be parsed or has a variable that the run lacks.
func (r *tlcReader) adoptHeadlessBlocks(limit int) {
	run := r.currentRun()
	for _, b := range r.orphans {
		isForeign := func(name string) bool { return run.printed[name] == "" }
		if limit <= 0 || slices.ContainsFunc(b.names, isForeign) {
			continue
		}
		number := run.lastStateNumber() + 1
		if _, err := r.parseBlock(b, number); err != nil {
			continue
		}
		limit--
		run.headless.addNumber(number)
		r.appendState(b, number, trace.Action{})
	}
	r.orphans = nil
}

// adoptTrailingBlocks adopts the blocks that directly follow the last state of a run. What follows
// other text may be a quoted specification.
func (r *tlcReader) adoptTrailingBlocks() {
	n := 0
	if run := r.currentRun(); run != nil && !run.closed {
		for n < len(r.orphans) && r.orphans[n].adjacent {
			n++
		}
	}
	r.adoptHeadlessBlocks(n)
}

// endHeading deals with a heading that no assignment follows.
func (r *tlcReader) endHeading() {
	h := r.heading
	run := r.currentRun()
	r.heading = nil
	if h == nil || run == nil || run.Ends != trace.Stopped {
		return
	}
	if h.ends == trace.Stopped {
		isNext := h.isCertainlyTLC() && h.number > run.lastStateNumber()
		if isNext && !h.followsEnd {
			r.lines.use(h.lines...)
			run.dangling = true
		}
		return
	}
	if h.followsEnd {
		run.wasMisread = true
		return
	}
	r.lines.use(h.lines...)
	r.adoptTrailingBlocks()
	run.Ends = h.ends
	run.closed = true
	if h.ends == trace.Stuttering {
		if last := run.lastStateNumber(); h.number > last+1 {
			run.warn(fmt.Sprintf("The states between state %d and the stuttering in state %d are missing.", last, h.number))
		}
		return
	}
	run.Loop = slices.IndexFunc(run.States, func(s trace.State) bool { return s.Number == h.number })
	run.Back = h.parseAction()
	if run.Back.Name == "" {
		run.Back.Name = "Next"
	}
	if run.Loop < 0 && run.isExcerpt {
		run.Ends = trace.Stopped
		run.warn(fmt.Sprintf("The run goes back to state %d, which this text lacks.", h.number))
	} else if run.Loop < 0 && run.err == nil {
		run.err = fmt.Errorf("the run goes back to state %d, and this text does not have that state: copy it from \"State 1\" on", h.number)
	}
}

// closeRun records a line that TLC prints only outside of a trace.
func (r *tlcReader) closeRun() {
	r.endHeading()
	r.adoptTrailingBlocks()
	if run := r.currentRun(); run != nil {
		run.closed = true
		run.position = r.messages.position
	}
	if search := r.messages.search; search != r.assignedSearch { // it has found the runs since the search before
		r.assignedSearch = search
		for i := len(r.runs) - 1; i >= 0 && r.runs[i].Search == nil; i-- {
			r.runs[i].Search = search
		}
	}
}

// finishTraces returns the traces. A later trace that cannot be read is left out with a warning.
func (r *tlcReader) finishTraces(o readOptions) ([]*ParsedTrace, error) {
	r.endBlock()
	r.endHeading()
	r.adoptTrailingBlocks()
	if len(r.runs) == 0 {
		return nil, r.messages.explainMissingTrace()
	}
	var traces []*ParsedTrace
	var unread problemList
	for i, run := range r.runs {
		if run.err == nil {
			if err := o.reserveMemoryForValues(run.countMissingValues(o)); err != nil {
				return nil, err
			}
			run.err = run.checkAndComplete(o, r.messages.opened)
		}
		switch {
		case run.err == nil:
			traces = append(traces, &run.ParsedTrace)
		case i == 0:
			return nil, run.err
		default:
			unread.addNumber(i + 1)
		}
	}
	warnings := unread.formatWarning(
		"Trace %s of the file is left out: it is cut or cannot be read.",
		"Traces %s of the file are left out: they are cut or cannot be read.",
	)
	lacksClosingLines := r.messages.opened && r.messages.search == nil
	kind := r.messages.next.Kind
	announcesTrace := kind != Unsaid && kind != Error
	if lacksClosingLines && (len(r.runs) > 1 || announcesTrace) {
		warnings = append(warnings, "The output ends before TLC's closing lines, so further traces may be missing.")
	}
	search := r.currentRun().Search
	if search != nil && search.Queued == 0 && r.currentRun().Ends != trace.Stopped {
		search.IsCompleted = true // TLC finds a deadlock or a loop only in states that it has expanded
	}
	for _, t := range traces {
		if r.messages.byApalache {
			t.Tool = "Apalache"
		}
		t.IsCorrected = r.wasCutAtFence
		t.warn(warnings...)
	}
	return traces, nil
}

// checkAndComplete checks the run for signs of missing parts, and gives each state all variables.
// opened says that the output has TLC's opening lines, and so should have its closing lines.
func (run *tlcRun) checkAndComplete(o readOptions, opened bool) error {
	states := run.States
	variables := len(run.printed)
	if err := o.checkSize(len(states), variables); err != nil {
		return err
	}
	isPartial := func(s trace.State) bool { return len(s.Vars) < variables }
	firstPartial := slices.IndexFunc(states, isPartial)
	last := len(states) - 1
	// -difftrace may repeat a value, but then most states are partial.
	mostlyPartial := last > 2 && 2*len(slices.DeleteFunc(slices.Clone(states), isPartial)) < len(states)
	// If only the last state is partial, the output may just be cut off.
	omitsVariables := firstPartial > 0 && (firstPartial < last || run.closed)
	isDiff := omitsVariables && (!run.repeats || mostlyPartial)
	run.warnOfMissingStates(1)
	run.warn(run.headless.formatWarning(
		"State %s has no heading, so its action is unknown.",
		"States %s have no heading, so their actions are unknown.",
	)...)
	if isDiff || !run.repeats {
		run.warn(run.torn.formatWarning(
			"State %s has a blank line inside. It may be two states, of which one has lost its heading.",
			"States %s have a blank line inside. Headings may be lost there.",
		)...)
	}
	if !isDiff {
		run.warnOfMissingVariables()
	}
	if run.Ends == trace.Stopped {
		switch {
		case run.dangling:
			run.markCut("the last heading has no values")
		case run.temporal:
			run.markCut("it does not say how the run goes on forever")
		case opened && !run.closed:
			run.markCut("TLC's closing lines are missing")
		case !run.closed && !isDiff && firstPartial == last:
			run.markCut("the last state is incomplete")
		}
	}
	if run.Finding.Kind == Deadlock && !run.IsCut && run.Ends == trace.Stopped {
		run.Ends = trace.Deadlocked
	}
	if run.Finding.Kind == Error && run.position != "" {
		run.Finding.Text += " (" + run.position + ")"
	}
	if firstPartial >= 0 {
		carryOverUnprintedValues(states)
	}
	run.Module = run.mostCommonModule()
	return nil
}

// carryOverUnprintedValues gives each state the earlier values of the variables that it does not
// print.
func carryOverUnprintedValues(states []trace.State) {
	position := map[string]int{}
	var vars []trace.Var
	for i, s := range states {
		vars = slices.Clone(vars)
		for _, v := range s.Vars {
			if at, known := position[v.Name]; known {
				vars[at] = v
			} else {
				position[v.Name] = len(vars)
				vars = append(vars, v)
			}
		}
		states[i].Vars = vars
	}
}
