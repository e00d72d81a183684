package read

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// Names that programs give their times and clocks, the likeliest first.
var (
	timeNames = []string{
		"@timestamp", "timestamp", "time", "ts", "h_ts", "datetime", "asctime", "date", "@t", "t", "at", "when",
		"time_ns", "time_us", "time_ms", "ts_ns", "ts_us", "ts_ms", "timestamp_ns", "timestamp_us",
		"timestamp_ms", "timemillis", "instant",
	}
	clockNames  = []string{"clock", "lamport", "lamport_clock", "logical_time", "lc", "hlc"}
	vectorNames = []string{"vc", "vclock", "vector_clock", "vectorclock", "clock", "clocks"}
)

// clockKind says how much the stamps of a clock tell about the order of lines.
type clockKind int8

const (
	wallTime    clockKind = iota // dates, or numbers as large as those since 1970
	vectorClock                  // the stamp is the sum of its entries
	smallTime                    // numbers so small that they could also be a value of the protocol
	logicalTime                  // a Lamport clock, which may lag far behind at some processes
)

// stamp is a point in time, or the reading of a clock.
type stamp struct {
	whole    int64
	fraction float64
}

func (s stamp) compare(other stamp) int {
	return cmp.Or(cmp.Compare(s.whole, other.whole), cmp.Compare(s.fraction, other.fraction))
}

// logClock has a stamp for each line of a log.
type logClock struct {
	name   string // of its field
	kind   clockKind
	stamps []stamp
	// isExact is set for a vector clock that numbers the lines of each process, however they are shuffled.
	isExact bool

	hasSeveralFields bool        // each process has its own field, and name lists them
	forms            []stampForm // of each stream: how its last stamp is written
	wasMisread       bool        // release 0.21 did not read some of its stamps, or compared them wrongly
}

// describe names the clock in a sentence.
func (c *logClock) describe() string {
	if c.name == "" {
		return "the time before each object"
	}
	return "the field " + c.name
}

// findClocks returns the clocks that a log has, the likeliest first, or only the one that is given.
func findClocks(lines []logLine, streams [][]int, layout logLayout) (clocks []*logClock) {
	paths := clockFields(lines, layout)
	for _, path := range paths {
		if c := readClock(path, lines, streams, func(l logLine) value.Value { v, _ := lookupPath(l.object, path); return v }); c != nil {
			clocks = append(clocks, c)
		}
	}
	if layout.Time != "" {
		return clocks
	}
	if !slices.ContainsFunc(clocks, func(c *logClock) bool { return c.kind == wallTime }) {
		prefixOf := newPrefixReader()
		readPrefix := func(l logLine) value.Value { return value.Of(value.Text, dateTime.FindString(prefixOf(l))) }
		if c := readClock("", lines, streams, readPrefix); c != nil {
			clocks = append(clocks, c)
		}
	}
	clocks = slices.DeleteFunc(clocks, func(c *logClock) bool { // drop clocks that go back too often: durations, or stamps of messages
		n := len(c.linesWhereClockGoesBack(streams))
		if c.kind == wallTime || c.isExact {
			return false
		}
		goesBackOften := n > 2 && 4*n > len(lines)
		isNestedVector := c.kind == vectorClock && strings.Contains(c.name, ".")
		return goesBackOften || (isNestedVector && n > 0)
	})
	if layout.hasThreads && len(clocks) == 0 {
		readStart := func(l logLine) value.Value { return trace.NestedField(l.object, threadTimeField) }
		if c := readClock(threadTimeField, lines, streams, readStart); c != nil {
			return []*logClock{c}
		}
	}
	if len(clocks) == 0 {
		return joinTimeFields(paths, lines, streams)
	}
	slices.SortStableFunc(clocks, func(a, b *logClock) int { return int(a.kind - b.kind) })
	return clocks
}

// joinTimeFields returns a clock for processes that have their times in different fields, or nil.
func joinTimeFields(paths []string, lines []logLine, streams [][]int) []*logClock {
	var used []string
	c := readClock("", lines, streams, func(l logLine) value.Value {
		for _, path := range paths {
			v, _ := lookupPath(l.object, path)
			if _, form, ok := parseStamp(v); ok && form.perSecond > 0 {
				if !slices.Contains(used, path) {
					used = append(used, path)
				}
				return v
			}
		}
		return value.Value{}
	})
	if c == nil {
		return nil
	}
	c.name = strings.Join(used, " or ")
	c.hasSeveralFields = true
	c.wasMisread = true
	return []*logClock{c}
}

// clockFields returns the paths of the fields that are named like times or clocks.
func clockFields(lines []logLine, layout logLayout) []string {
	if layout.Time != "" {
		return []string{layout.Time}
	}
	names := slices.Concat(timeNames, clockNames, vectorNames)
	ranks := map[string]int{}
	rankOf := func(path, name string) {
		if _, known := ranks[path]; !known {
			ranks[path] = slices.Index(names, strings.ToLower(name))
		}
	}
	for _, l := range lines {
		for _, f := range layout.fieldsForLine(l).otherFields(l.object) {
			rankOf(f.path, f.Name)
			for i, key := range f.Value.Keys {
				if f.Value.Items[i].HasMembers() && trace.ContainsFold(vectorNames, key.Text) {
					rankOf(f.path+"."+key.Text, key.Text)
				}
			}
		}
	}
	var all []string
	for path, rank := range ranks {
		if rank >= 0 {
			all = append(all, path)
		}
	}
	slices.SortFunc(all, func(a, b string) int { return cmp.Or(ranks[a]-ranks[b], strings.Compare(a, b)) })
	const maxClocks = 8
	return all[:min(len(all), maxClocks)]
}

// readClock builds a clock from the stamps that read finds in the lines. It returns nil unless most lines have a
// stamp, and each process has at least one. A line without a stamp gets its neighbour's stamp.
func readClock(name string, lines []logLine, streams [][]int, read func(logLine) value.Value) *logClock {
	c := &logClock{name: name, kind: wallTime, stamps: make([]stamp, len(lines))}
	forms := make([]stampForm, len(lines))
	stamped := 0
	for _, stream := range streams {
		first := -1
		for i, n := range stream {
			s, form, ok := parseStamp(read(lines[n]))
			switch {
			case ok:
				c.stamps[n], forms[n] = s, form
				c.kind = max(c.kind, form.kind)
				stamped++
				if first < 0 {
					first = i
				}
			case i > 0:
				c.stamps[n], forms[n] = c.stamps[stream[i-1]], forms[stream[i-1]]
			}
		}
		if first < 0 {
			return nil
		}
		for _, n := range stream[:first] {
			c.stamps[n], forms[n] = c.stamps[stream[first]], forms[stream[first]]
		}
	}
	if 2*stamped <= len(lines) {
		return nil
	}
	c.wasMisread = convertMixedUnits(c.stamps, forms) || haveNewForm(forms)
	for _, stream := range streams {
		c.forms = append(c.forms, forms[stream[len(stream)-1]])
	}
	if c.kind == smallTime && trace.ContainsFold(clockNames, trace.LastPathElement(name)) {
		c.kind = logicalTime
	}
	c.isExact = c.kind == vectorClock && stamped == len(lines) && isVectorClockPerLine(lines, streams, read)
	return c
}

// isVectorClockPerLine reports whether a process's own count in the vector clock is different in each of its lines.
// Counts repeat if the clock was reset, or if it is the clock of a message.
func isVectorClockPerLine(lines []logLine, streams [][]int, read func(logLine) value.Value) bool {
	for _, stream := range streams {
		seen := map[string]bool{"": true, "0": true}
		for _, n := range stream {
			own, _ := read(lines[n]).Part(lines[n].process)
			if seen[own.Text] {
				return false
			}
			seen[own.Text] = true
		}
	}
	return true
}

// linesWhereClockGoesBack returns the lines whose stamp is less than that of the line before them
// in their stream.
func (c *logClock) linesWhereClockGoesBack(streams [][]int) (back []int) {
	for _, stream := range streams {
		for i := 1; i < len(stream); i++ {
			if c.stamps[stream[i]].compare(c.stamps[stream[i-1]]) < 0 {
				back = append(back, stream[i])
			}
		}
	}
	slices.Sort(back)
	return back
}

// linesOutOfOrder returns the lines that come too late in order: the clock says that they happened before an
// earlier line.
func (c *logClock) linesOutOfOrder(lines []logLine, order []int) (back []int) {
	if c.kind != vectorClock {
		return c.linesWhereClockGoesBack([][]int{order})
	}
	known := map[string]int64{}
	seen := map[string]bool{}
	for _, n := range order {
		v, _ := lookupPath(lines[n].object, c.name)
		isNews := len(v.Items) == 0 || seen[v.String()] || c.stamps[n] == stamp{}
		for i, entry := range v.Items {
			if count, _ := strconv.ParseInt(entry.Text, 10, 64); count > known[v.PartName(i)] {
				known[v.PartName(i)] = count
				isNews = true
			}
		}
		seen[v.String()] = true
		if !isNews {
			back = append(back, n)
		}
	}
	return back
}
