package match

import (
	"cmp"
	"math"
	"slices"

	"interleave/engine/match/logs"
	"interleave/engine/symptom"
)

// A log says nothing about the time before its first line or after its last. The functions in this file tell which time
// the logs cover.

// noSpan contains no time. Its union with a span is that span.
var noSpan = symptom.Span{First: math.MaxInt64, Last: math.MinInt64}

func union(a, b symptom.Span) symptom.Span {
	return symptom.Span{First: min(a.First, b.First), Last: max(a.Last, b.Last)}
}

func spanOf(log *logs.Log) symptom.Span { return symptom.Span{First: log.First, Last: log.Last} }

// filesOf returns the files of a component's log.
func (l *Lines) filesOf(component string) []*logs.Log {
	if files, ok := l.logFiles[component]; ok {
		return files
	}
	i := slices.IndexFunc(l.written, func(w Written) bool { return w.Component == component })
	return []*logs.Log{&l.written[i].Log}
}

// rotationGap is how many milliseconds may lie between two rotated files that count as one. A longer gap may hide a
// whole file.
const rotationGap = 1000

// spanOfFile returns the time that the file of an entry covers. Files that overlap it, as copies do, or that follow it
// within [rotationGap] count with it.
func (l *Lines) spanOfFile(component string, e logs.Entry) symptom.Span {
	var spans []symptom.Span
	for _, file := range l.filesOf(component) {
		mayHaveEntry := file.Audit > 0
		if !e.IsAudit() {
			mayHaveEntry = !file.AuditOnly() && file.Least <= logs.Rank(e.Level)
		}
		if mayHaveEntry {
			spans = append(spans, spanOf(file))
		}
	}
	spans = append(spans, symptom.Span{First: e.At, Last: e.At})
	slices.SortFunc(spans, func(a, b symptom.Span) int { return cmp.Compare(a.First, b.First) })
	joined := spans[0]
	for _, next := range spans[1:] {
		switch {
		case next.First <= joined.Last+rotationGap:
			joined = union(joined, next)
		case joined.Contains(e.At):
			return joined
		default:
			joined = next
		}
	}
	return joined
}

// spanOfLog returns the time from the first line of a node's log to the last, or [noSpan]. Audit logs do not count,
// because they are rotated and copied separately.
func (l *Lines) spanOfLog(component string) symptom.Span {
	span := noSpan
	for _, file := range l.filesOf(component) {
		if !file.AuditOnly() && len(file.Entries)+file.Others > 0 {
			span = union(span, spanOf(file))
		}
	}
	return span
}

// logSpans reports whether a node's log covers a time of another node's clock.
func (l *Lines) logSpans(component string, at int64) bool {
	span := l.spanOfLog(component)
	return span.First <= at-l.skew && at+l.skew < span.Last
}

// describeSpan says which time the logs that can show the bug cover. There must be such a log.
func (l *Lines) describeSpan() string {
	const negligible = 60_000 // milliseconds: no two logs begin at the same moment
	some := noSpan
	all := symptom.Span{First: math.MinInt64, Last: math.MaxInt64}
	for _, w := range l.relevantLogs() {
		span := l.spanOfLog(w.Component)
		if span == noSpan {
			span = spanOf(&w.Log)
		}
		some = union(some, spanOf(&w.Log))
		all = symptom.Span{First: max(all.First, span.First), Last: min(all.Last, span.Last)}
	}
	text := "The logs reach " + formatSpan(some)
	switch {
	case all.First-some.First < negligible && some.Last-all.Last < negligible:
		return text + "."
	case all.First > all.Last:
		return text + ", but at no time is there a log of every node."
	}
	return text + ", but there is a log of every node only " + formatSpan(all) + "."
}

func formatSpan(s symptom.Span) string {
	return "from " + logs.FormatTime(s.First) + " to " + logs.FormatTime(s.Last)
}
