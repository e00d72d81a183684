package infer

import (
	"fmt"
	"regexp"
	"slices"

	"interleave/engine"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// NamesSetting is the key of the setting that says which variable names the steps of a trace. Only
// a trace without names of its own has it.
const NamesSetting = "names"

var (
	// actionVariable and historyVariable match the names of variables that hold the last action, or all.
	actionVariable = regexp.MustCompile(`(?i)(?:^|[._])(?:(?:last|prev|previous|cur|curr|current|ghost|dbg|debug)_?(?:act|action|op|operation|event|step|transition|cmd|command)|` +
		`act|action|op|operation|event|transition|recorder)_?(?:taken|name|type|kind|label)?$|(?:^|[._])(?:step|rule|move)_?(?:taken|name|type|kind|label)$`)
	historyVariable = regexp.MustCompile(`(?i)trace|hist|actions|events|steps|ops$`)

	// nameFields are the fields in which a record may have the name of an action, the likeliest first.
	nameFields = []string{
		"action", "actionTaken", "lastAction", "last_action", "actionName", "action_name", "stepName",
		"step_name", "event", "op", "name", "kind", "type", "tag", "pc", "label",
	}
)

// NameSource is a variable from which the steps of a trace can be named.
type NameSource struct {
	trace     *trace.Trace
	variable  int
	isHistory bool // each step adds its action to it
	isLikely  bool
	field     string // the field of the variable that has the action; "" for the whole variable
}

// VariableName returns the name of the variable.
func (s *NameSource) VariableName() string { return s.trace.States[0].Vars[s.variable].Name }

func (s *NameSource) choiceKey() string {
	return fmt.Sprintf("from%d%s", s.variable+1, KeySuffixFromName(s.VariableName()))
}

// actionAfter returns the action that leads on from a state, as the variable has it.
func (s *NameSource) actionAfter(from int) (CalledAction, bool) {
	to, _, more := s.trace.Successor(from)
	if !more {
		return CalledAction{}, false
	}
	v := s.trace.States[to].Vars[s.variable].Value
	if s.isHistory {
		v = appendedMember(s.trace.States[from].Vars[s.variable].Value, v)
	}
	if s.field != "" {
		v = trace.NestedField(v, s.field)
	}
	return actionFromValue(v, 3)
}

// ActionIn returns the last action of a state, as the variable has it. vars must be unpacked.
func (s *NameSource) ActionIn(vars []trace.Var) (CalledAction, bool) {
	for _, v := range vars {
		if v.Name != s.VariableName() {
			continue
		}
		if a, ok := actionFromValue(v.Value, 3); ok {
			return a, true
		}
	}
	return CalledAction{}, false
}

// appendedMember returns the one member that a sequence or a map has gained at its end, or no
// value.
func appendedMember(before, after value.Value) value.Value {
	n := len(before.Items)
	if len(after.Items) != n+1 || after.Kind != value.Sequence && after.Kind != value.Map {
		return value.Value{}
	}
	if after.Kind == value.Map && before.Kind == value.Map { // ITF has keys in any order
		old := value.NewIndex(before.Keys)
		for i, key := range after.Keys {
			if old.Find(key, i) < 0 {
				return after.Items[i]
			}
		}
	}
	return after.Items[n]
}

// actionFromValue reads an action from a value such as "Vote", <<"Vote", n1>>, the variant Vote(n1), or
// [action |-> "Vote"]. depth limits how deep it looks into records.
func actionFromValue(v value.Value, depth int) (CalledAction, bool) {
	const maxName = 60
	switch {
	case v.Kind == value.Text || v.Kind == value.Word:
		isBoolean := v.Text == "TRUE" || v.Text == "FALSE"
		isName := v.Text != "" && !isBoolean && len(v.Text) <= maxName
		return CalledAction{Action: trace.Action{Name: v.Text}}, isName
	case depth == 0 || len(v.Items) == 0:
		return CalledAction{}, false
	case v.Kind == value.Sequence && !v.Items[0].HasMembers():
		a, ok := actionFromValue(v.Items[0], 0)
		a.Args = summarizeArguments(v.Items[1:])
		return a, ok
	case v.Notation == value.Variant && v.Items[0].Kind != value.Set && v.Items[0].HasMembers():
		a := CalledAction{Action: trace.Action{Name: v.Keys[0].Text, Args: summarizeArguments(v.Items[0].Items)}}
		if keys := v.Items[0].Keys; len(keys) > 1 {
			a.fields = summarizeArguments(keys)
		}
		return a, true
	case v.Notation == value.Variant:
		return CalledAction{Action: trace.Action{Name: v.Keys[0].Text, Args: summarizeArguments(v.Items)}}, true
	case v.Kind == value.Record:
		for _, field := range nameFields {
			if a, ok := actionFromValue(trace.NestedField(v, field), depth-1); ok {
				return a, true
			}
		}
	}
	return CalledAction{}, false
}

func summarizeArguments(values []value.Value) []string {
	const maxArguments = 6
	var args []string
	for _, v := range values[:min(len(values), maxArguments)] {
		args = append(args, trace.SummarizeValue(v, trace.MaxSummary))
	}
	return args
}

// NameSources lists the variables that name most steps of a trace, the likeliest first.
type NameSources []*NameSource

// FindNameSources returns the variables that could name the steps, the likeliest first. It returns
// nil for a trace whose steps have names of their own.
func (lay *Topology) FindNameSources() NameSources {
	t := lay.Trace
	if HasOwnStepNames(t) {
		return nil
	}
	var likely, others NameSources
	for i, v := range t.States[0].Vars {
		if lay.IsPerProcess[v.Name] || lay.Channels[v.Name] != nil || len(likely)+len(others) == maxChoices-2 {
			continue
		}
		for _, isHistory := range []bool{true, false} {
			s := &NameSource{trace: t, variable: i, isHistory: isHistory}
			if isHistory && t.IsSample || !s.namesMostSteps() { // the states of a sample do not follow each other
				continue
			}
			hasField := trace.NestedField(v.Value, "action").Kind != value.None || trace.NestedField(v.Value, "lastAction").Kind != value.None
			isNamedAsHistory := isHistory && historyVariable.MatchString(v.Name)
			s.isLikely = actionVariable.MatchString(v.Name) || isNamedAsHistory || hasField
			if s.isLikely {
				likely = append(likely, s)
			} else {
				others = append(others, s)
			}
			break
		}
	}
	return append(likely, others...)
}

// HasOwnStepNames reports whether a trace is a log, or has an action whose name says more than "Next" does.
func HasOwnStepNames(t *trace.Trace) bool {
	return t.Log || slices.ContainsFunc(t.States[1:], func(s trace.State) bool { return !trace.GenericAction.MatchString(s.Action.Name) })
}

// FindNamingField returns a field such as action_taken that names the steps, or nil. Only pages use it, because
// the labels in JSON must stay as they are.
func (lay *Topology) FindNamingField() *NameSource {
	if HasOwnStepNames(lay.Trace) {
		return nil
	}
	for i, v := range lay.Trace.States[0].Vars {
		if v.Value.Kind != value.Record {
			continue
		}
		for _, key := range v.Value.Keys {
			if s := (&NameSource{trace: lay.Trace, variable: i, field: key.Text}); actionVariable.MatchString(key.Text) && s.namesMostSteps() {
				return s
			}
		}
	}
	return nil
}

// namesMostSteps reports whether the variable changes, and has a name for more than half of the steps.
func (s *NameSource) namesMostSteps() bool {
	steps := s.trace.StepCount()
	unnamed := 0
	changes := false
	for from := 0; from < steps && 2*unnamed < steps; from++ {
		if _, ok := s.actionAfter(from); !ok {
			unnamed++
		}
		to, _, _ := s.trace.Successor(from)
		changes = changes || !s.trace.States[to].Vars[s.variable].Value.Equal(s.trace.States[from].Vars[s.variable].Value)
	}
	return changes && 2*unnamed < steps
}

// defaultSource returns the source that names the steps unless a reader chooses another, or nil.
func (all NameSources) defaultSource() *NameSource {
	if len(all) > 0 && all[0].isLikely {
		return all[0]
	}
	return nil
}

// Chosen returns the source of a setup, or nil.
func (all NameSources) Chosen(u engine.Setup) *NameSource {
	if len(all) == 0 || u.Is(NamesSetting, "auto") {
		return all.defaultSource()
	}
	if i := slices.IndexFunc(all, func(s *NameSource) bool { return u.Is(NamesSetting, s.choiceKey()) }); i >= 0 {
		return all[i]
	}
	return nil
}

// Settings returns the setting that chooses a source, if there is any.
func (all NameSources) Settings() []engine.Switch {
	if len(all) == 0 {
		return nil
	}
	auto := engine.Option{Key: "auto", Title: "found in the file"}
	if s := all.defaultSource(); s != nil {
		auto.Note = "the variable " + s.VariableName()
	}
	choices := []engine.Option{auto, {Key: "none", Title: "no variable"}}
	for _, s := range all {
		choices = append(choices, engine.Option{Key: s.choiceKey(), Title: "the variable " + s.VariableName()})
	}
	return []engine.Switch{{Key: NamesSetting, Title: "names of steps", Choices: choices}}
}

// DescribeGuess returns a note on which variable names the steps by default, or "" if none does.
func (all NameSources) DescribeGuess() string {
	if s := all.defaultSource(); s != nil {
		return fmt.Sprintf("By default the variable %s names the steps. That is a guess: the setting %s takes another variable, or none.", s.VariableName(), NamesSetting)
	}
	return ""
}
