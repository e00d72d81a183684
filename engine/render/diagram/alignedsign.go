package diagram

import (
	"fmt"
	"strconv"
	"strings"

	"interleave/engine/scene/nested"
)

// Limits of what the caption of a sequence names.
const (
	maxCaptionEntries = 5
	maxCaptionFields  = 3 // of one entry
)

// alignedSign returns the sign in the caption of a column, such as "= same". Only a difference in a sequence gets a
// colour, since the other values of processes differ all the time.
func (r *renderer) alignedSign(a nested.AlignedColumn) sign {
	first := firstDifferingSlot(a)
	switch {
	case len(a.Rows) < 2:
		return sign{}
	case a.Relation == nested.Same:
		return sign{text: "= same"}
	case a.Relation == nested.Unaligned:
		return sign{text: "positions may not match"}
	case !a.IsSequence || first < 0:
		return sign{text: "≠ differs"}
	}
	var clauses []string
	if len(a.FirstDifferences) > 0 {
		clauses = append(clauses, describeDifferences(a.FirstDifferences))
	} else if a.Relation == nested.Differs { // a sequence has a gap
		clauses = append(clauses, "differs at entry "+a.Slots[first].Name)
	}
	if len(a.Shorter) > 0 {
		clauses = append(clauses, r.describeProcesses(a.Shorter, "is", "are")+" shorter")
	}
	if lack := r.describeLack(a); lack != "" {
		clauses = append(clauses, lack)
	}
	return sign{class: "differs", text: "≠ " + strings.Join(clauses, "; ")}
}

// describeDifferences returns a clause such as "seenBy differs at entry 1, op at 10".
func describeDifferences(fields []nested.AlignedField) string {
	var parts []string
	for len(fields) > 0 && len(parts) < maxCaptionEntries {
		var names []string
		position := fields[0].Text
		for ; len(fields) > 0 && fields[0].Text == position; fields = fields[1:] {
			if fields[0].Name != "" {
				names = append(names, fields[0].Name)
			}
		}
		words := " at "
		if parts == nil {
			words = " differ" + textIf(len(names) < 2, "s") + " at entry "
		} else if names == nil {
			words = "and at "
		}
		parts = append(parts, strings.TrimSpace(joinFieldNames(names)+words+position))
	}
	return strings.Join(parts, ", ") + textIf(len(fields) > 0, ", others later")
}

func joinFieldNames(names []string) string {
	if len(names) > maxCaptionFields {
		return strings.Join(names[:maxCaptionFields-1], ", ") + " and others"
	}
	if last := len(names) - 1; last > 0 {
		return strings.Join(names[:last], ", ") + " and " + names[last]
	}
	return strings.Join(names, "")
}

// describeLack returns a clause such as "p2 lacks entry 4", or "" if there is nothing to say. It covers processes
// that lack an entry but do not count as shorter, because a field of their entries differs too. That field may be
// only bookkeeping, so the first missing entries are still worth naming.
func (r *renderer) describeLack(a nested.AlignedColumn) string {
	if len(a.FirstDifferences) == 0 || a.FirstDifferences[0].Name == "" {
		return ""
	}
	gap := a.FirstGap
	if gap.Nodes == nil {
		return ""
	}
	subject := r.describeProcesses(gap.Nodes, "lacks", "lack")
	if gap.First == gap.Last {
		return fmt.Sprintf("%s entry %d", subject, gap.First)
	}
	return fmt.Sprintf("%s entries %d–%d", subject, gap.First, gap.Last)
}

// describeProcesses returns the names of the nodes, followed by the singular or plural verb: "a and b are". A name
// that is a number becomes "process 2", or it would read as a position.
func (r *renderer) describeProcesses(nodes []string, singular, plural string) string {
	if len(nodes) > 2 {
		return "several " + plural
	}
	var names []string
	for _, node := range nodes {
		_, err := strconv.Atoi(r.nodeTitle(node))
		names = append(names, textIf(err == nil, "process ")+r.nodeTitle(node))
	}
	if len(names) == 1 {
		return names[0] + " " + singular
	}
	return strings.Join(names, " and ") + " " + plural
}
