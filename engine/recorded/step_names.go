package recorded

import (
	"fmt"
	"regexp"
	"slices"

	"interleave/engine"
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

// nameSource is a variable from which the steps of a trace can be named.
type nameSource struct {
	trace     *stateTrace
	variable  int
	isHistory bool // each step adds its action to it
	isLikely  bool
	field     string // the field of the variable that has the action; "" for the whole variable
}

func (s *nameSource) variableName() string { return s.trace.States[0].Vars[s.variable].Name }

func (s *nameSource) choiceKey() string {
	return fmt.Sprintf("from%d%s", s.variable+1, keySuffixFromName(s.variableName()))
}

// actionAfter returns the action that leads on from a state, as the variable has it.
func (s *nameSource) actionAfter(from int) (calledAction, bool) {
	to, _, more := s.trace.successor(from)
	if !more {
		return calledAction{}, false
	}
	v := s.trace.States[to].Vars[s.variable].Value
	if s.isHistory {
		v = appendedMember(s.trace.States[from].Vars[s.variable].Value, v)
	}
	if s.field != "" {
		v = nestedField(v, s.field)
	}
	return actionFromValue(v, 3)
}

// actionIn returns the last action of a state, as the variable has it. vars must be unpacked.
func (s *nameSource) actionIn(vars []Var) (calledAction, bool) {
	for _, v := range vars {
		if v.Name != s.variableName() {
			continue
		}
		if a, ok := actionFromValue(v.Value, 3); ok {
			return a, true
		}
	}
	return calledAction{}, false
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
func actionFromValue(v value.Value, depth int) (calledAction, bool) {
	const maxName = 60
	switch {
	case v.Kind == value.Text || v.Kind == value.Word:
		return calledAction{Action: Action{Name: v.Text}}, v.Text != "" && v.Text != "TRUE" && v.Text != "FALSE" && len(v.Text) <= maxName
	case depth == 0 || len(v.Items) == 0:
		return calledAction{}, false
	case v.Kind == value.Sequence && !v.Items[0].HasMembers():
		a, ok := actionFromValue(v.Items[0], 0)
		a.Args = summarizeArguments(v.Items[1:])
		return a, ok
	case v.Notation == value.Variant && v.Items[0].Kind != value.Set && v.Items[0].HasMembers():
		a := calledAction{Action: Action{Name: v.Keys[0].Text, Args: summarizeArguments(v.Items[0].Items)}}
		if keys := v.Items[0].Keys; len(keys) > 1 {
			a.fields = summarizeArguments(keys)
		}
		return a, true
	case v.Notation == value.Variant:
		return calledAction{Action: Action{Name: v.Keys[0].Text, Args: summarizeArguments(v.Items)}}, true
	case v.Kind == value.Record:
		for _, field := range nameFields {
			if a, ok := actionFromValue(nestedField(v, field), depth-1); ok {
				return a, true
			}
		}
	}
	return calledAction{}, false
}

func summarizeArguments(values []value.Value) []string {
	const maxArguments = 6
	var args []string
	for _, v := range values[:min(len(values), maxArguments)] {
		args = append(args, summarizeValue(v, maxSummary))
	}
	return args
}

// nameSources lists the variables that name most steps of a trace, the likeliest first.
type nameSources []*nameSource

// findNameSources returns the variables that could name the steps, the likeliest first. It returns
// nil for a trace whose steps have names of their own.
func (c *processLayout) findNameSources() nameSources {
	t := c.trace
	if t.hasOwnStepNames() {
		return nil
	}
	var likely, others nameSources
	for i, v := range t.States[0].Vars {
		if c.isPerProcess[v.Name] || c.channels[v.Name] != nil || len(likely)+len(others) == maxChoices-2 {
			continue
		}
		for _, isHistory := range []bool{true, false} {
			s := &nameSource{trace: t, variable: i, isHistory: isHistory}
			if isHistory && t.sampled || !s.namesMostSteps() { // the states of a sample do not follow each other
				continue
			}
			hasField := nestedField(v.Value, "action").Kind != value.None || nestedField(v.Value, "lastAction").Kind != value.None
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

func (t *stateTrace) hasOwnStepNames() bool {
	return t.Log || slices.ContainsFunc(t.States[1:], func(s State) bool { return !genericAction.MatchString(s.Action.Name) })
}

// findNamingField returns a field such as action_taken that names the steps, or nil. Only pages use it, because
// the labels in JSON must stay as they are.
func (c *processLayout) findNamingField() *nameSource {
	if c.trace.hasOwnStepNames() {
		return nil
	}
	for i, v := range c.trace.States[0].Vars {
		if v.Value.Kind != value.Record {
			continue
		}
		for _, key := range v.Value.Keys {
			if s := (&nameSource{trace: c.trace, variable: i, field: key.Text}); actionVariable.MatchString(key.Text) && s.namesMostSteps() {
				return s
			}
		}
	}
	return nil
}

// namesMostSteps reports whether the variable changes, and has a name for more than half of the steps.
func (s *nameSource) namesMostSteps() bool {
	steps := s.trace.stepCount()
	unnamed := 0
	changes := false
	for from := 0; from < steps && 2*unnamed < steps; from++ {
		if _, ok := s.actionAfter(from); !ok {
			unnamed++
		}
		to, _, _ := s.trace.successor(from)
		changes = changes || !s.trace.States[to].Vars[s.variable].Value.Equal(s.trace.States[from].Vars[s.variable].Value)
	}
	return changes && 2*unnamed < steps
}

// defaultSource returns the source that names the steps unless a reader chooses another, or nil.
func (all nameSources) defaultSource() *nameSource {
	if len(all) > 0 && all[0].isLikely {
		return all[0]
	}
	return nil
}

// chosenSource returns the source of a setup, or nil.
func (all nameSources) chosenSource(u engine.Setup) *nameSource {
	if len(all) == 0 || u.Is(NamesSetting, "auto") {
		return all.defaultSource()
	}
	if i := slices.IndexFunc(all, func(s *nameSource) bool { return u.Is(NamesSetting, s.choiceKey()) }); i >= 0 {
		return all[i]
	}
	return nil
}

// settings returns the setting that chooses a source, if there is any.
func (all nameSources) settings() []engine.Switch {
	if len(all) == 0 {
		return nil
	}
	auto := engine.Option{Key: "auto", Title: "found in the file"}
	if s := all.defaultSource(); s != nil {
		auto.Note = "the variable " + s.variableName()
	}
	choices := []engine.Option{auto, {Key: "none", Title: "no variable"}}
	for _, s := range all {
		choices = append(choices, engine.Option{Key: s.choiceKey(), Title: "the variable " + s.variableName()})
	}
	return []engine.Switch{{Key: NamesSetting, Title: "names of steps", Choices: choices}}
}

// describeGuess returns a note on which variable names the steps by default, or "" if none does.
func (all nameSources) describeGuess() string {
	if s := all.defaultSource(); s != nil {
		return fmt.Sprintf("By default the variable %s names the steps. That is a guess: the setting %s takes another variable, or none.", s.variableName(), NamesSetting)
	}
	return ""
}

// namedAction returns the action that leads on from a state, with the name that the setup gives it.
func (r *traceMachine) namedAction(from int) calledAction { return r.actionNamedBy(r.source, from) }

// actionNamedBy is like namedAction for any source, which may be nil.
func (r *traceMachine) actionNamedBy(source *nameSource, from int) calledAction {
	_, action, _ := r.trace.successor(from)
	return calledAction{Action: action}.renamedBy(source, from)
}

// findNameSources returns the variables that could name the steps, or nil if the edges have names
// of their own.
func (a *graphSet) findNameSources() nameSources {
	if a.hasOwnStepNames() {
		return nil
	}
	return a.guess.findNameSources()
}

func (a *graphSet) hasOwnStepNames() bool {
	hasOwnName := func(label string) bool { return !genericAction.MatchString(parseActionCall(label).Name) }
	for _, v := range a.versions {
		if !v.Graph.Unlabelled && slices.ContainsFunc(v.Graph.Labels, hasOwnName) {
			return true
		}
	}
	return false
}

// namedAction returns the action of an event that leads to a state, with the name that the setup
// gives it.
func (s *graphMachine) namedAction(h *graphEvent, to int) (_ calledAction, isNamed bool) {
	if s.source == nil {
		return calledAction{Action: h.action}, false
	}
	if a, ok := s.source.actionIn(s.varsWithoutWrappers(to)); ok {
		return a, true
	}
	return calledAction{Action: h.action}, false
}

// genericAction matches what a checker calls a step if it knows no better.
var genericAction = regexp.MustCompile(`(?i)^(?:\w+::)*(?:step|_?(?:mc_?)?next|action|unknown|transition \d+|)$`)
