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

// Changed prints a value with what came and what went since before, each member of a
// set, a sequence or a record for itself.
func Changed(before, after Value) []Piece {
	var w writer
	w.change(before, after)
	w.flush()
	return w.pieces
}

// writer joins texts of the same mark into one piece.
type writer struct {
	pieces []Piece
	text   strings.Builder // of the piece that is being written
	mark   Mark
}

func (w *writer) write(text string, mark Mark) {
	if text == "" {
		return
	}
	if mark != w.mark {
		w.flush()
	}
	w.mark = mark
	w.text.WriteString(text)
}

func (w *writer) flush() {
	if w.text.Len() > 0 {
		w.pieces = append(w.pieces, Piece{w.text.String(), w.mark})
		w.text.Reset()
	}
}

func (w *writer) change(before, after Value) {
	switch {
	case before.Equal(after):
		w.write(after.String(), Same)
	case before.Kind != after.Kind || len(before.Items) == 0 || len(after.Items) == 0 && after.Kind != Set && after.Kind != Sequence:
		w.write(after.String(), Added)
	case after.Kind == Record || after.Kind == Map:
		w.fields(before, after)
	case after.Kind == Set:
		w.members(before, after)
	case after.Kind == Sequence:
		w.positions(before, after)
	default:
		w.write(after.String(), Added)
	}
}

// fields go side by side; those that are gone come last.
func (w *writer) fields(before, after Value) {
	brackets := around[after.Kind]
	w.write(brackets[0], Same)
	was, is := NewIndex(before.Keys), NewIndex(after.Keys)
	for i, key := range after.Keys {
		at := was.Find(key, i)
		if at < 0 {
			w.write(after.before(i)+after.Items[i].String(), Added)
			continue
		}
		w.write(after.before(i), Same)
		w.change(before.Items[at], after.Items[i])
	}
	for i, key := range before.Keys {
		if is.Find(key, i) < 0 {
			w.write(" "+before.Items[i].keyed(before, i), Removed)
		}
	}
	w.write(brackets[1], Same)
}

// keyed is a member with its key in front.
func (v Value) keyed(of Value, i int) string {
	one := Value{Kind: of.Kind, Keys: of.Keys[i : i+1]}
	return one.before(0) + v.String()
}

func (w *writer) members(before, after Value) {
	var all []entry
	was, is := NewIndex(before.Items), NewIndex(after.Items)
	for i, item := range after.Items {
		mark := Same
		if was.Find(item, i) < 0 {
			mark = Added
		}
		all = append(all, entry{mark: mark, item: item})
	}
	for i, item := range before.Items {
		if is.Find(item, i) < 0 {
			all = append(all, entry{mark: Removed, item: item})
		}
	}
	w.list(Set, all)
}

// positions keeps what both begin and end with. Where as many members went as came, the
// inside of each is compared.
func (w *writer) positions(before, after Value) {
	b, a := before.Items, after.Items
	first := 0
	for first < len(a) && first < len(b) && a[first].Equal(b[first]) {
		first++
	}
	last := 0
	for last < len(a)-first && last < len(b)-first && a[len(a)-1-last].Equal(b[len(b)-1-last]) {
		last++
	}
	var all []entry
	for i, item := range a[:len(a)-last] {
		switch {
		case i < first:
			all = append(all, entry{item: item})
		case len(a) == len(b):
			all = append(all, entry{item: item, was: &b[i]})
		default:
			all = append(all, entry{mark: Added, item: item})
		}
	}
	if len(a) != len(b) {
		for _, item := range b[first : len(b)-last] {
			all = append(all, entry{mark: Removed, item: item})
		}
	}
	for _, item := range a[len(a)-last:] {
		all = append(all, entry{item: item})
	}
	w.list(Sequence, all)
}

// entry is a member of a set or a sequence.
type entry struct {
	mark Mark
	item Value
	was  *Value // what stood in its place; nil: nothing is to be compared
}

// list writes members with commas between them. A comma goes with a member that is gone.
func (w *writer) list(kind Kind, all []entry) {
	w.write(around[kind][0], Same)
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
			w.change(*e.was, e.item)
		} else {
			w.write(e.item.String(), e.mark)
		}
	}
	w.write(around[kind][1], Same)
}
