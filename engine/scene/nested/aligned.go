package nested

// AlignedColumn sets one value of an opened trace beside the same value of the other processes.
type AlignedColumn struct {
	Variable   string // the title of the places that have it
	Path       string // the variable, a field of it, or "rest of" it if some fields have their own columns
	IsSequence bool   // otherwise it has one slot
	Width      int    // the letters that a line of each slot has room for
	Lines      int    // of each slot
	Slots      []AlignedSlot
	Rows       map[string][]AlignedValue // a value for each slot, by the key of a node
	Relation   Relation
	Shorter    []string // the keys of the nodes whose sequence is a prefix of a longer one
	// FirstDifferences says where each field of the entries first differs, in the order of the
	// sequence. Text is the position.
	FirstDifferences []AlignedField
	FirstGap         AlignedGap // of the nodes that are not in Shorter
}

// AlignedGap is a range of positions at which some nodes lack the entries that others have. It may begin and end
// inside a fold.
type AlignedGap struct {
	Nodes       []string // their keys; nil if there is no gap
	First, Last int
}

// Relation says how the processes compare in a column or a slot.
type Relation int8

// The relations.
const (
	Same      Relation = iota
	Shorter            // some lack entries, and no others differ
	Differs            // which may be harmless
	Unaligned          // a sequence may have lost entries at its front, so positions are not compared
)

// AlignedSlot is a position of a sequence, or several that are folded.
type AlignedSlot struct {
	Name      string // "6" or "1–14"
	Relation  Relation
	IsFold    bool
	Essential bool // a small screen shows its values
}

// AlignedValue is the content of a slot. Unequal values of a column never have the same Summary,
// except in folds.
type AlignedValue struct {
	Summary  []AlignedField
	Fields   []AlignedField // what it opens to; nil if Summary has everything
	IsAbsent bool
	Changed  bool
}

// AlignedField is a field of a value, or without a name the whole value.
type AlignedField struct {
	Name, Text string
	Differs    bool // from the same field of another process in this slot
}
