package stategraph

import "bytes"

// With -dump dot,constrained, TLC also writes an edge wherever a guard or a constraint was false. Only the statement
// after such an edge shows that for certain: it has the edge's target, filled in light yellow. TLC writes the target
// again if it reaches that state in another way.

// A heldEdge is the last edge that was read, until the next statement shows whether it is a step.
type heldEdge struct {
	isHeld   bool
	from, to int64 // fingerprints
	label    []byte
}

// readEdge reads an edge from a state. rest begins with its target.
func (r *reader) readEdge(from int64, rest []byte) {
	r.addHeldEdge()
	to, rest := cutFingerprint(rest)
	if rest == nil {
		r.skipLine(r.lineNumber)
		return
	}
	if bytes.HasPrefix(rest, []byte(` [style="dashed"`)) { // a stuttering step
		return
	}
	_, label, _ := bytes.Cut(rest, []byte(`label="`))
	r.held = heldEdge{true, from, to, append(r.held.label[:0], label[:indexOfClosingQuote(label)]...)}
}

// dropRefusedStep drops the held edge if the statement of a state marks it as refused, and reports whether it did.
func (r *reader) dropRefusedStep(state int64, statement []byte) bool {
	isMarked := bytes.HasSuffix(bytes.TrimSuffix(statement, []byte(";")), []byte("fillcolor=lightyellow]"))
	if !isMarked || !r.held.isHeld || r.held.to != state {
		return false
	}
	r.g.Refused++
	r.held.isHeld = r.limits.KeepsRefused
	return !r.limits.KeepsRefused
}

// addHeldEdge adds the held edge to the graph, if there is one.
func (r *reader) addHeldEdge() {
	e := &r.held
	if !e.isHeld {
		return
	}
	e.isHeld = false
	if r.source < 0 || e.from != r.sourceFingerprint {
		r.source = r.ensureState(e.from)
		r.sourceFingerprint = e.from
		r.runs.add(edgeRun{uint32(r.source), uint32(r.g.edges.n)})
	}
	label, known := r.labels[string(e.label)]
	if !known {
		label = uint32(len(r.g.Labels))
		r.labels[string(e.label)] = label
		r.g.Labels = append(r.g.Labels, unescapeLabel(e.label))
		r.hasEdgeLabels = r.hasEdgeLabels || len(e.label) > 0
	}
	r.g.edges.add(Edge{To: uint32(r.ensureState(e.to)), Label: label})
}
