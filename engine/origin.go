package engine

// Origin says where the states and events of a scenario come from.
type Origin int

// The origins of a scenario.
const (
	OriginModel Origin = iota // rules written in Go
	OriginTrace               // one run that a model checker has recorded and judged
	OriginLog                 // one run that a program has logged, without a verdict
	OriginGraph               // the states and transitions that a model checker has dumped
)

// HasProperties reports whether scenarios of this origin have properties that judge every state.
func (o Origin) HasProperties() bool { return o == OriginModel || o == OriginTrace }

// CanBranch reports whether scenarios of this origin know more than one order of events.
func (o Origin) CanBranch() bool { return o == OriginModel || o == OriginGraph }

// A Finding holds a model checker's verdict on the counterexample that was opened with a state
// graph. The counterexample is the scenario's Run, in the first version of the graph.
type Finding struct {
	Title  string // the title of the property, such as the name of an invariant
	Reason string // the checker's verdict, without a full stop

	// Property names the reachability property that is met in the violating state. It is empty if
	// the verdict is about the whole run, as for liveness.
	Property string
}

// A Definition holds the text of a property in the specification that was opened with its
// counterexample. The text is searched for names, and never evaluated.
type Definition struct {
	Name      string   // empty: it is a formula that the checker has written
	Text      string   // if the property only renames an operator, that operator's text follows
	Operators []string // the definitions that it uses, directly or not
	Variables []string // the variables in Text, and then the variables in Operators
	Lacks     []string // the modules that the specification builds on, and that were not opened
}

// Coverage says how much of a model's state space a state graph has.
type Coverage int

// The values of Coverage. A graph alone never proves that it is complete.
const (
	CoverageUnknown  Coverage = iota
	CoveragePartial           // the file is truncated, or the checker stopped early
	CoverageFinished          // the checker's output says that it finished its search
)

// Coverage returns whether the setup's state graph, opened from a model checker's file, comes from a
// finished search or is partial. It returns [CoverageUnknown] if the scenario does not say.
func (s Setup) Coverage() Coverage {
	if coverage := s.Scenario().Coverage; coverage != nil {
		return coverage(s)
	}
	return CoverageUnknown
}

// FileTrace is one of several traces in a file. Each is a scenario of its own.
type FileTrace struct {
	ID    string
	Title string
	// IsViolation is true if the file reports that this trace violates a property.
	IsViolation bool

	// Open returns the scenario. It builds it once, and is safe for concurrent use.
	Open func() (*Scenario, error)
}

// inferOrigin returns s.Origin if it is set, and otherwise derives it from s.Graph and s.Recorded.
func (s *Scenario) inferOrigin() Origin {
	switch {
	case s.Origin != OriginModel:
		return s.Origin
	case s.Graph != "":
		return OriginGraph
	case s.Recorded != "":
		return OriginTrace
	}
	return OriginModel
}
