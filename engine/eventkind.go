package engine

// EventKind is a group of actions whose events share one slot on their node. The slot shows one of
// them, and folds the others into the node's menu.
type EventKind struct {
	Actions []string // by name; the slot shows an event of the first one that can happen
	Idle    string   // what the slot says while it has no event: "nothing to flush"
	// OneAtATime promises that no node ever has two events of the kind to choose from. A node that
	// has only such kinds needs no room for folded events.
	OneAtATime bool
}
