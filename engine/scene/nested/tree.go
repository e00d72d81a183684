// Package nested has the shapes in which a scene draws the nested values of an opened file.
package nested

// Tree is a nested value of a recorded state, laid out and marked with what its step has changed.
type Tree struct {
	Layout  Layout
	Key     string // its field, key or position in the value around it; at the root, its variable
	Text    string // the value of a leaf, or the summary of a value that folds
	Was     string // the value before the step, if it was replaced
	Change  Change
	Since   int    // the step that last changed it; 0: none did, or it is not tracked at this depth
	Folds   bool   // the members show only when it is opened
	Open    bool   // it folds, and is open at first
	Route   string // of a message: "s1 → s2"
	Copies  int    // of a message in a bag, if there are several
	From    string // of a message: the key of the node that has sent it
	Width   int    // the letters that each slot of a sequence has room for
	Lines   int    // the lines of each slot of a sequence, or the messages that mail has room for
	Free    int    // the empty slots behind the members of a sequence
	Skipped int    // the members before this one that are left out
	More    int    // the members at the end that are left out
	Tucked  bool   // an unchanged member of a long list, which shows only on request
	Stale   bool   // of a log: the last line of its process does not have it
	Members []Tree
}

// Layout says how a tree arranges its members.
type Layout int8

// The layouts of a tree.
const (
	Leaf     Layout = iota // no members
	Fields                 // a row for each member, with its key
	Pairs                  // short members with their keys, side by side
	Sequence               // a row of numbered slots
	Group                  // the members of a set
	Mail                   // messages
)

// Change says what a step has done to a value.
type Change int8

// The changes.
const (
	Unchanged Change = iota
	Added
	Removed
	Replaced
	ChangedInside // one of its members has changed
)

// Edit is one change of a step: "log[s2][3].term: 1 → 2".
type Edit struct {
	Variable      string
	Path          string // begins with the variable
	Change        Change
	Before, After string // one of them is empty if the value was added or removed
}

// Comparison sets each value that a step changes beside the same value of the other processes.
type Comparison struct {
	Processes []string // the titles of its columns
	Omitted   []string // the titles of the processes that have values, but no column
	Rows      []ComparedRow
	More      int  // the rows that are left out
	Grows     bool // it takes the room that its rows need, as the run ends here
	// IsOfProperty means that its rows are the variables that the violated property reads, in every step.
	// The diagram draws the aligned columns in place of such a comparison.
	IsOfProperty bool
}

// ComparedRow is the value at one path: one for each process, or a single one that they share.
type ComparedRow struct {
	Path   string
	Shared bool
	Values []ComparedValue
}

// ComparedValue is a value in short, with the one before the step if that was replaced.
type ComparedValue struct {
	Text, Was string
	Changed   bool
}
