package engine

// Kind says when a property must hold.
type Kind string

// The kinds of property.
const (
	KindAlways     Kind = "always"     // in every reachable state
	KindEventually Kind = "eventually" // on every fair schedule, sooner or later
	KindReachable  Kind = "reachable"  // in some reachable state; it shows that a fix still lets work succeed
)

// Property is a condition that a model must satisfy. Fails returns the zero Reason in a state where it
// holds. Otherwise it returns what is wrong, with the component and the values.
type Property[S comparable] struct {
	Name  string // key, "agreement"
	Title string // a sentence, "Replicas agree on every entry"
	Kind  Kind
	Fails func(*S) Reason
	// Unpromised marks an optional property: the system does not require it in this setup. It is still
	// checked, but a violation is no defect.
	Unpromised bool
	// Again means that an eventually-property must hold again and again, not just once.
	Again bool
	// Inapplicable says why the property cannot fail in this setup, such as "no OM can crash".
	// It stays in the list, so that its position is the same in all setups.
	Inapplicable string
}

// Always returns an invariant: a property that must hold in every reachable state. name is its key
// and title a sentence. The function fails returns what is wrong in a state, or the zero Reason if
// nothing is.
func Always[S comparable](name, title string, fails func(*S) Reason) Property[S] {
	return Property[S]{Name: name, Title: title, Kind: KindAlways, Fails: fails}
}

// Eventually returns a liveness property: every fair schedule must reach a state in which it holds.
// The parameters are those of [Always].
func Eventually[S comparable](name, title string, fails func(*S) Reason) Property[S] {
	return Property[S]{Name: name, Title: title, Kind: KindEventually, Fails: fails}
}

// AlwaysEventually returns a liveness property that must hold again and again on every fair
// schedule: whenever it fails, it will hold later. The parameters are those of [Always].
func AlwaysEventually[S comparable](name, title string, fails func(*S) Reason) Property[S] {
	return Property[S]{Name: name, Title: title, Kind: KindEventually, Fails: fails, Again: true}
}

// Reachable returns a property that must hold in at least one reachable state. The parameters are
// those of [Always].
func Reachable[S comparable](name, title string, fails func(*S) Reason) Property[S] {
	return Property[S]{Name: name, Title: title, Kind: KindReachable, Fails: fails}
}

// An Outcome is the result of checking a property, such as [Holds] or [Violated].
type Outcome string

// The outcomes. In a replay, an eventually-property is Unknown unless [Trace.Finalized] finds it
// Violated. A reachable-property is NotReached until a step meets it.
const (
	Holds      Outcome = "holds"
	Violated   Outcome = "broken" // the property is violated
	Reached    Outcome = "reached"
	NotReached Outcome = "not-reached"
	Unknown    Outcome = "unknown"
)

// PropertyStatus is the outcome of one property at one step.
type PropertyStatus struct {
	Property string
	Title    string
	Kind     Kind
	Again    bool // an eventually-property must hold again and again
	Result   Outcome
	Reason   string   // what is wrong, in words; empty if the property holds or was reached
	Never    string   // for a failing eventually-property, what never happens if the run is over
	Cells    []string // keys of the cells that show what is wrong; empty if it holds
	Optional bool     // see Property.Unpromised

	Inapplicable string // why it cannot fail in this setup; Title then says so too
}

// IsRequiredViolation reports whether the property is violated although it is required in this setup. That may be a
// failure, or only a latent defect.
func (s PropertyStatus) IsRequiredViolation() bool { return s.Result == Violated && !s.Optional }

func (p Property[S]) evaluate(s *S, names Names) PropertyStatus {
	v := PropertyStatus{
		Property:     p.Name,
		Title:        p.Title,
		Kind:         p.Kind,
		Again:        p.Again,
		Optional:     p.Unpromised,
		Inapplicable: p.Inapplicable,
	}
	if p.Inapplicable != "" {
		v.Title += " (does not apply: " + p.Inapplicable + ")"
	}
	r := p.Fails(s)
	v.Reason = r.Say(names)
	v.Cells = r.Cells(names)
	switch {
	case p.Kind == KindAlways && r.Well():
		v.Result = Holds
	case p.Kind == KindAlways:
		v.Result = Violated
	case p.Kind == KindReachable && r.Well():
		v.Result = Reached
	case p.Kind == KindReachable:
		v.Result = NotReached
	default:
		v.Result = Unknown
		v.Never = r.Never(names)
	}
	return v
}

// Word returns the outcome as a sentence says it. JSON and stored results have the outcome itself.
func (o Outcome) Word() string {
	if o == Violated {
		return "violated"
	}
	return string(o)
}
