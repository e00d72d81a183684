package draw

import (
	"interleave/engine/internal/prefix"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/scene/nested"
	"interleave/engine/value"
)

func changeKind(m trace.MemberPair) nested.Change {
	switch {
	case m.Before.Equal(m.After):
		return nested.Unchanged
	case m.Before.Kind == value.None:
		return nested.Added
	case m.After.Kind == value.None:
		return nested.Removed
	case trace.AreComparable(m.Before, m.After):
		return nested.ChangedInside
	}
	return nested.Replaced
}

// shownValue returns the value that is drawn: the old one only if it has gone.
func shownValue(m trace.MemberPair) value.Value {
	if m.After.Kind == value.None {
		return m.Before
	}
	return m.After
}

// summarizeBothSides returns summaries of the value before and after the step. They differ if the
// values do.
func summarizeBothSides(m trace.MemberPair, limit int) (before, after string) {
	before, after = trace.SummarizeValue(m.Before, limit), trace.SummarizeValue(m.After, limit)
	if before == after && !m.Before.HasMembers() && m.Before.Kind != m.After.Kind { // 1 and "1"
		return m.Before.String(), m.After.String()
	}
	if before == after && m.Before.Text != m.After.Text {
		was, is := []rune(m.Before.Text), []rune(m.After.Text)
		at := prefix.CommonLength(was, is)
		return trace.CutAround(was, at, max(limit, trace.MaxSummary)), trace.CutAround(is, at, max(limit, trace.MaxSummary))
	}
	return before, after
}
