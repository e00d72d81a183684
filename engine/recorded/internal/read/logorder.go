package read

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
)

// logOrder decides the order of the lines of logs.
type logOrder struct {
	lines   []logLine
	given   []int   // the positions of all lines
	streams [][]int // the lines of each process in each file, sorted by the name of the process
	clock   *logClock
	vector  *logClock // a vector clock that the log has in addition to clock, or nil

	wasMisread bool // release 0.21 read one of the log's clocks differently
}

func newLogOrder(lines []logLine, layout logLayout) *logOrder {
	type key struct {
		file    *logFile
		process string
	}
	o := &logOrder{lines: lines}
	numbers := map[key]int{}
	for n, l := range lines {
		i, known := numbers[key{l.file, l.process}]
		if !known {
			i = len(o.streams)
			numbers[key{l.file, l.process}] = i
			o.streams = append(o.streams, nil)
		}
		o.given = append(o.given, n)
		o.streams[i] = append(o.streams[i], n)
	}
	slices.SortStableFunc(o.streams, func(a, b []int) int {
		first, second := lines[a[0]].process, lines[b[0]].process
		return cmp.Or(len(first)-len(second), strings.Compare(first, second))
	})
	if layout.Time == noField {
		return o
	}
	for _, c := range findClocks(lines, o.streams, layout) {
		o.wasMisread = o.wasMisread || c.wasMisread
		if o.clock == nil {
			o.clock = c
		} else if c.kind == vectorClock && o.vector == nil {
			o.vector = c
		}
	}
	return o
}

// orderLines returns the lines of all files in the order of the run. The notes and warnings of the
// trace say how they were ordered.
func (r *logReader) orderLines(ctx context.Context, lines []logLine) ([]logLine, error) {
	o := newLogOrder(lines, r.layout)
	if o.clock == nil && r.fields.Time != "" && r.fields.Time != noField {
		return nil, fmt.Errorf("the field %s is no time or clock in most lines of each process: choose another one with --time", r.fields.Time)
	}
	r.trace.wasMisread = o.wasMisread
	if o.clock != nil {
		r.trace.warn(o.doubtTimes()...)
	}
	var order []int
	var err error
	if lines[0].file.name == "" {
		order, err = r.orderFile(ctx, o)
	} else {
		order, err = r.mergeFiles(ctx, o)
	}
	sorted := make([]logLine, len(order))
	for i, n := range order {
		sorted[i] = lines[n]
	}
	return sorted, err
}

// mergeFiles returns the order of the lines of several files.
func (r *logReader) mergeFiles(ctx context.Context, o *logOrder) ([]int, error) {
	order, warnings, err := o.sortLines(ctx, r.fields.Time != "")
	if err == nil {
		err = o.checkOneRun()
	}
	if err != nil {
		return nil, err
	}
	r.trace.reading += mergedMarker
	if o.clock != nil && o.clock.name == threadTimeField && r.fields.Time == "" {
		r.trace.reading += byStartMarker
	}
	r.trace.warn(warnings...)
	if o.clock == nil {
		r.trace.warn("The logs are merged without a time or a clock. Only their messages order the lines of different processes: name a field with --time.")
	} else {
		r.trace.Note += " The files are merged by " + o.clock.describe() + "." + o.describeTies(order)
	}
	return order, nil
}

// orderFile returns the order of the lines of a single file. It sorts them by the clock where that order is
// unambiguous.
func (r *logReader) orderFile(ctx context.Context, o *logOrder) ([]int, error) {
	if o.clock == nil {
		r.trace.warn(r.doubtBlocks(o)...)
		return o.given, nil
	}
	hasEarlyReceipt := pairMessages(o.lines) != nil
	if o.vector != nil && len(o.clock.linesOutOfOrder(o.lines, o.given)) == 0 && len(o.vector.linesOutOfOrder(o.lines, o.given)) > 0 {
		o.clock = o.vector
		o.vector = nil
	}
	back := o.clock.linesOutOfOrder(o.lines, o.given)
	if len(back) == 0 && !hasEarlyReceipt {
		return o.given, nil
	}
	fault := "A message is received before it is sent, as far as " + o.clock.describe() + " tells."
	if len(back) > 0 {
		fault = o.clockGoesBackWarning(back)
	}
	isForced := r.fields.Time != ""
	isJoined := o.looksConcatenated()
	order, warnings, err := o.sortLines(ctx, isForced)
	isClear := warnings == nil && o.clock.kind <= vectorClock
	canMendReceipt := func() bool { return hasEarlyReceipt && len(o.clock.linesWhereClockGoesBack(o.streams)) == 0 }
	isSorted := isForced || isClear || isJoined || canMendReceipt()
	switch {
	case err != nil:
		return nil, err
	case !isSorted || slices.IsSorted(order):
		if len(back) > 0 && o.clock.kind != logicalTime {
			r.trace.warn(fault + " The lines keep the order of the file." + o.timeFlagHint())
		}
	default:
		r.trace.reading += sortedMarker
		r.trace.warn(fault + " The lines are put in order." + o.describeTies(order) + " --time none keeps the order of the file.")
		r.trace.warn(warnings...)
		return order, nil
	}
	return o.given, nil
}

// doubtBlocks returns a warning if a tool has listed the logs of nodes one after another, without times.
func (r *logReader) doubtBlocks(o *logOrder) []string {
	isFromTool := r.layout.Process == prefixField || r.layout.fallbackProcessField == prefixField
	hasBlocks := len(o.lines) > len(o.streams) && o.looksConcatenated()
	if !isFromTool || !hasBlocks || r.fields.Time == noField {
		return nil
	}
	return []string{"The file lists one node after another, and no time orders them. So this may not be the order of the run: " +
		"add times, as with --timestamps of kubectl and docker."}
}

// looksConcatenated reports whether the lines of each process stand together, as in files that were
// concatenated.
func (o *logOrder) looksConcatenated() bool {
	hasGap := func(stream []int) bool { return stream[len(stream)-1]-stream[0] >= len(stream) }
	return len(o.streams) > 1 && !slices.ContainsFunc(o.streams, hasGap)
}

// sortLines merges the streams into one order. The lines of a stream keep their order, with two exceptions. If the
// log has its newest line first, the streams are reversed. Otherwise, if the clock is exact or isForced is set,
// they are sorted by the clock.
func (o *logOrder) sortLines(ctx context.Context, isForced bool) (order []int, warnings []string, err error) {
	if c := o.clock; c != nil {
		byStamp := func(a, b int) int { return c.stamps[a].compare(c.stamps[b]) }
		isNotDescending := func(stream []int) bool {
			return !slices.IsSortedFunc(stream, func(a, b int) int { return byStamp(b, a) })
		}
		isDescending := c.kind == wallTime && len(o.lines) > 2 && !slices.ContainsFunc(o.streams, isNotDescending)
		isReversed := isDescending && len(c.linesWhereClockGoesBack(o.streams)) > 0
		for _, stream := range o.streams {
			if isReversed {
				slices.Reverse(stream)
			} else if isForced || c.isExact {
				slices.SortStableFunc(stream, byStamp)
			}
		}
		if back := c.linesWhereClockGoesBack(o.streams); len(back) > 0 {
			warnings = []string{o.clockGoesBackWarning(back) + " The lines of one process keep their order." + o.timeFlagHint()}
		}
	}
	order, held, err := o.mergeStreams(ctx)
	if err == nil && o.vector != nil && len(o.vector.linesOutOfOrder(o.lines, order)) > 0 {
		o.clock = o.vector
		o.vector = nil
		return o.sortLines(ctx, false)
	}
	const effect = " The clocks of the processes seem to differ, and each receipt is put after its sending."
	warnings = append(warnings, held.formatWarning(
		"Line %s has an earlier time than the sending of its message."+effect,
		"Lines %s have earlier times than the sendings of their messages."+effect,
	)...)
	return order, warnings, err
}

// mergeStreams merges the streams by repeatedly taking the earliest of their next lines. A line that receives a
// message waits for the line that sends it. held lists the lines that had to wait although their stamp is earlier.
func (o *logOrder) mergeStreams(ctx context.Context) (order []int, held problemList, err error) {
	compare := func(a, b int) int {
		if o.clock == nil {
			return 0
		}
		return o.clock.stamps[a].compare(o.clock.stamps[b])
	}
	causes := o.causesOfLines(compare)
	isDone := make([]bool, len(o.lines))
	waits := func(n int) bool {
		return slices.ContainsFunc(causes[n], func(c cause) bool { return !isDone[c.line] && (c.isUnique || compare(c.line, n) <= 0) })
	}
	for rest := slices.Clone(o.streams); len(rest) > 0 && ctx.Err() == nil; {
		best := 0
		bestWaits := waits(rest[0][0])
		for i := 1; i < len(rest); i++ {
			if isEarlier := compare(rest[i][0], rest[best][0]) < 0; isEarlier || bestWaits {
				if w := waits(rest[i][0]); !w || bestWaits && isEarlier {
					best = i
					bestWaits = w
				}
			}
		}
		n := rest[best][0]
		if slices.ContainsFunc(causes[n], func(c cause) bool { return isDone[c.line] && c.isUnique && compare(c.line, n) > 0 }) {
			held.addLine(o.lines[n])
		}
		order = append(order, n)
		isDone[n] = true
		rest[best] = rest[best][1:]
		if len(rest[best]) == 0 {
			rest = slices.Delete(rest, best, best+1)
		}
	}
	return order, held, ctx.Err()
}

// causesOfLines returns the causes of each line. Equal messages are paired in the order of their
// stamps.
func (o *logOrder) causesOfLines(compare func(a, b int) int) [][]cause {
	order := slices.Concat(o.streams...)
	slices.SortStableFunc(order, compare)
	sorted := make([]logLine, len(order))
	for i, n := range order {
		sorted[i] = o.lines[n]
	}
	all := make([][]cause, len(order))
	for i, causes := range findCauses(sorted) {
		for _, c := range causes {
			all[order[i]] = append(all[order[i]], cause{order[c.line], c.isUnique})
		}
	}
	return all
}

// checkOneRun returns an error if two files have lines of one process, and do not follow each other.
func (o *logOrder) checkOneRun() error {
	endsBefore := func(a, b []int) bool {
		return o.clock != nil && o.clock.stamps[a[len(a)-1]].compare(o.clock.stamps[b[0]]) <= 0
	}
	for i, a := range o.streams {
		for _, b := range o.streams[i+1:] {
			first, second := o.lines[a[0]], o.lines[b[0]]
			if first.process != second.process {
				break
			}
			if !endsBefore(a, b) && !endsBefore(b, a) {
				return fmt.Errorf("%s and %s seem to have different runs, since both have lines of %s and no time puts one file after the other: open them one by one, or use --process %s",
					min(first.file.name, second.file.name), max(first.file.name, second.file.name), first.process, fileField)
			}
		}
	}
	return nil
}

func (o *logOrder) clockGoesBackWarning(back []int) string {
	var places problemList
	for _, n := range back {
		places.addLine(o.lines[n])
	}
	subject := "T" + strings.ReplaceAll(o.clock.describe()[1:], "%", "%%")
	return places.formatWarning(subject+" goes back in line %s.", subject+" goes back in lines %s.")[0]
}

// timeFlagHint returns a sentence on the flag that sorts the lines by the clock anyway, or "" if
// the clock is not in one field.
func (o *logOrder) timeFlagHint() string {
	if o.clock.name == "" || o.clock.hasSeveralFields {
		return ""
	}
	return " --time " + o.clock.name + " sorts them."
}

// describeTies says whether the clock leaves the order of some lines open.
func (o *logOrder) describeTies(order []int) string {
	for i := 1; i < len(order); i++ {
		a, b := order[i-1], order[i]
		isOpen := o.clock.kind == vectorClock || o.clock.kind == logicalTime || o.clock.stamps[a] == o.clock.stamps[b]
		if isOpen && o.lines[a].process != o.lines[b].process {
			return " Where neither that nor a message decides, this is one possible order."
		}
	}
	return ""
}
