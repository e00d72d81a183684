package traceinfo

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
