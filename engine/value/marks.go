package value

import "strings"

// Mark says what became of a piece of a value.
type Mark int8

// The marks.
const (
	Same Mark = iota
	Added
	Removed
)

// Piece is a part of a printed value.
type Piece struct {
	Text string
	Mark Mark
}

// Changed prints after as a list of pieces, and marks what was added or removed since before. It compares sets,
// sequences and records member by member.
func Changed(before, after Value) []Piece {
	var w pieceWriter
	w.writeChange(before, after)
	w.flush()
	return w.pieces
}

// pieceWriter joins texts of the same mark into one piece.
type pieceWriter struct {
	pieces []Piece
	text   strings.Builder // of the piece that is being written
	mark   Mark
}

func (w *pieceWriter) write(text string, mark Mark) {
	if text == "" {
		return
	}
	if mark != w.mark {
		w.flush()
	}
	w.mark = mark
	w.text.WriteString(text)
}

func (w *pieceWriter) flush() {
	if w.text.Len() > 0 {
		w.pieces = append(w.pieces, Piece{w.text.String(), w.mark})
		w.text.Reset()
	}
}

func (w *pieceWriter) writeChange(before, after Value) {
	isSetOrSequence := after.Kind == Set || after.Kind == Sequence
	hasItemsToCompare := len(before.Items) > 0 && (len(after.Items) > 0 || isSetOrSequence)
	switch {
	case before.Equal(after):
		w.write(after.String(), Same)
	case (before.Kind == Opaque || before.Kind == Set) && before.Expanded().Equal(after.Expanded()):
		w.write(after.String(), Same)
	case before.Kind == Opaque && after.Kind == Set && before.Expanded().Kind == Set:
		w.writeSetChanges(before.Expanded(), after)
	case before.Kind != after.Kind || !hasItemsToCompare:
		w.write(after.String(), Added)
	case after.Kind == Record || after.Kind == Map:
		w.writeFieldChanges(before, after)
	case after.Kind == Set:
		w.writeSetChanges(before, after)
	case after.Kind == Sequence:
		w.writeSequenceChanges(before, after)
	default:
		w.write(after.String(), Added)
	}
}

// writeFieldChanges compares two records or maps key by key. It writes the entries that are gone
// last.
func (w *pieceWriter) writeFieldChanges(before, after Value) {
	brackets := bracketsOfKind[after.Kind]
	w.write(brackets[0], Same)
	was, is := NewIndex(before.Keys), NewIndex(after.Keys)
	for i, key := range after.Keys {
		at := was.Find(key, i)
		if at < 0 {
			w.write(after.memberPrefix(i)+after.Items[i].String(), Added)
			continue
		}
		w.write(after.memberPrefix(i), Same)
		w.writeChange(before.Items[at], after.Items[i])
	}
	for i, key := range before.Keys {
		if is.Find(key, i) < 0 {
			w.write(" "+before.Items[i].formatWithKey(before, i), Removed)
		}
	}
	w.write(brackets[1], Same)
}

// formatWithKey returns v as member i of a record or a map, with its key in front.
func (v Value) formatWithKey(of Value, i int) string {
	one := Value{Kind: of.Kind, Keys: of.Keys[i : i+1]}
	return one.memberPrefix(0) + v.String()
}

func (w *pieceWriter) writeSetChanges(before, after Value) {
	var all []markedMember
	was, is := NewIndex(before.Items), NewIndex(after.Items)
	for i, item := range after.Items {
		mark := Same
		if was.Find(item, i) < 0 {
			mark = Added
		}
		all = append(all, markedMember{mark: mark, item: item})
	}
	for i, item := range before.Items {
		if is.Find(item, i) < 0 {
			all = append(all, markedMember{mark: Removed, item: item})
		}
	}
	w.writeMembers(Set, all)
}

// writeSequenceChanges compares two sequences, and leaves their common beginning and end unmarked.
// If they are equally long, it compares the other members one by one.
func (w *pieceWriter) writeSequenceChanges(before, after Value) {
	b, a := before.Items, after.Items
	first := 0
	for first < len(a) && first < len(b) && a[first].Equal(b[first]) {
		first++
	}
	last := 0
	for last < len(a)-first && last < len(b)-first && a[len(a)-1-last].Equal(b[len(b)-1-last]) {
		last++
	}
	var all []markedMember
	for i, item := range a[:len(a)-last] {
		switch {
		case i < first:
			all = append(all, markedMember{item: item})
		case len(a) == len(b):
			all = append(all, markedMember{item: item, was: &b[i]})
		default:
			all = append(all, markedMember{mark: Added, item: item})
		}
	}
	if len(a) != len(b) {
		for _, item := range b[first : len(b)-last] {
			all = append(all, markedMember{mark: Removed, item: item})
		}
	}
	for _, item := range a[len(a)-last:] {
		all = append(all, markedMember{item: item})
	}
	w.writeMembers(Sequence, all)
}

// markedMember is a member of a set or a sequence.
type markedMember struct {
	mark Mark
	item Value
	was  *Value // the member that had this position before; nil if there is nothing to compare
}

// writeMembers writes members with commas between them. The comma beside a removed member is marked as
// removed too, so that the text that remains is a valid list.
func (w *pieceWriter) writeMembers(kind Kind, all []markedMember) {
	w.write(bracketsOfKind[kind][0], Same)
	kept := false
	for i, e := range all {
		if i > 0 {
			comma := Removed
			if kept && e.mark != Removed {
				comma = Same
			}
			w.write(", ", comma)
		}
		kept = kept || e.mark != Removed
		if e.was != nil {
			w.writeChange(*e.was, e.item)
		} else {
			w.write(e.item.String(), e.mark)
		}
	}
	w.write(bracketsOfKind[kind][1], Same)
}
