package analysis

// An audience is who reads a result: a person on a page, or a program that reads JSON or the terminal.
// The two differ in two independent ways, each of which has its own value.
type audience struct {
	criteria criteria // what counts as a failure
	wording  *wording // how it is said
}

// criteria are the rules of judgement that go beyond a model's properties. The zero value has none of
// them, and judges by the properties alone.
type criteria struct {
	// allowsWaits excuses a run that makes no progress only until the reader ends a fault, for example
	// until a paused thread is resumed. See wait.go.
	allowsWaits bool
	// reportsStalls tells of a node that is stuck although no property says so. See stall.go.
	reportsStalls bool
	// comparesData announces convergence when the data in the diagram agrees, and not already when the
	// model's own comparison does. See convergence.go.
	comparesData bool
	// sharesLargerSearch searches every box as far as the unpatched box needed. See largersearch.go.
	sharesLargerSearch bool
}

// pages is the audience of [NewPageAccount]. The other audience is in released.go.
var pages = audience{
	criteria: criteria{allowsWaits: true, reportsStalls: true, comparesData: true, sharesLargerSearch: true},
	wording:  &pageWording,
}
