package stepview

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/scenarios"
)

// eventInfos returns an event for each code. Its action is the code without digits, and "x" is a fault.
func eventInfos(codes string) (all []engine.EventInfo) {
	for code := range strings.FieldsSeq(codes) {
		e := engine.EventInfo{Code: code, Action: strings.TrimRight(code, "0123456789"), Component: "n1"}
		e.Event = engine.Event(e.Action + ":n1:" + code)
		if e.Action == "x" {
			e.Sign = engine.Fault
		}
		all = append(all, e)
	}
	return all
}

func TestPlanSlots(t *testing.T) {
	flush := engine.EventKind{Actions: []string{"f", "s"}, OneAtATime: true}
	for _, c := range []struct {
		name, events, want string
		kinds              []engine.EventKind
		size               int
	}{
		{"declared kinds come first", "a s f", "f s | a", []engine.EventKind{{Actions: []string{"other"}}, flush}, 2},
		{"by actions", "a1 a2 a3 b1 b2", "a1 a2 a3 | b1 b2", nil, 3},
		{"few events stand apart", "a1 a2 b", "a1 | a2 | b", nil, 3},
		{"faults fold", "a x1 x2", "a", nil, 2},
		{"a declared fault has a slot", "a x", "x | a", []engine.EventKind{{Actions: []string{"x"}}}, 2},
		{"the last slot takes the rest", "a b c d e f g h i j k l m", "a | b | c | d | e | f | g | h | i | j | k | l m", nil, maxSlots + 1},
	} {
		plan := planSlots(c.kinds, eventInfos(c.events))
		var slots []string
		for _, slot := range plan.slots {
			var codes []string
			for _, e := range slot.events {
				codes = append(codes, e.Code)
			}
			slots = append(slots, strings.Join(codes, " "))
		}
		if got := strings.Join(slots, " | "); got != c.want || plan.size() != c.size {
			t.Errorf("%s: got %q in %d slots, want %q in %d", c.name, got, plan.size(), c.want, c.size)
		}
	}
}

func TestLimitedSlots(t *testing.T) {
	long := []engine.EventKind{{Actions: []string{"a"}, Widest: "receive an empty response"}}
	for _, c := range []struct {
		kinds   []engine.EventKind
		isInBox bool
		want    int
	}{{nil, true, 3}, {long, false, 3}, {long, true, 2}} {
		if got := planSlots(c.kinds, eventInfos("a b c d e x")).limited(c.isInBox).size(); got != c.want {
			t.Errorf("%+v has %d slots", c, got)
		}
	}
}

func TestFillSlots(t *testing.T) {
	type labels = map[string]analysis.Label
	plan := planSlots([]engine.EventKind{{Actions: []string{"a"}}, {Actions: []string{"b", "c", "d"}}}, eventInfos("a1 a2 a3 b1 b2 c d x")).limited(false)
	for _, c := range []struct {
		name, can, planned string
		labels             labels
		want               string
	}{
		{"a kind keeps its place", "b2", "", nil, "- b2 -"},
		{"the others fold", "a3 a2 a1 x", "", nil, "a1 - -"},
		{"two choices are both buttons", "a3 a2 x", "", nil, "a2 - a3"},
		{"whichever is next", "a3 a2", "a3", nil, "a2 - a3"},
		{"the run's next event is in sight", "a1 a2 a3", "a3", nil, "a3 - -"},
		{"also a fault", "a1 x", "x", nil, "a1 - x"},
		{"a label in sight needs no spare slot", "a1 a2 a3", "", labels{"a1": analysis.DoesHarm}, "a1 - -"},
		{"a folded label takes the spare slot", "a1 a2 a3 x", "", labels{"a2": analysis.PreventsHarm, "x": analysis.DecidesHarm}, "a1 - x"},
		{"another action takes the spare slot", "b1 b2 c", "", nil, "- b1 c"},
		{"or a blank one", "b1 c d", "", nil, "d b1 c"},
		{"a fourth action is folded", "a1 b1 c d", "", nil, "a1 b1 c"},
		{"but the next one is never", "a1 b1 c x", "x", nil, "a1 b1 x"},
		{"a label without room is on the menu", "a1 a2 b1 c", "", labels{"a2": analysis.DoesHarm}, "a1 b1 c menu"},
		{"a label replaces nothing", "a1 a2 x", "x", labels{"a2": analysis.DoesHarm}, "a1 a2 x"},
	} {
		var n nodeEvents
		for _, info := range eventInfos(c.can) {
			n.enabled = append(n.enabled, Event{Choice: engine.Choice{Event: info}, Ahead: info.Code == c.planned, label: c.labels[info.Code]})
		}
		n.fillSlots(plan)
		var shown []string
		for _, slot := range n.slots {
			code := "-"
			if slot.event != nil {
				code = slot.event.Event.Code
			}
			shown = append(shown, code)
		}
		if n.menuLabel == analysis.DoesHarm {
			shown = append(shown, "menu")
		}
		if got := strings.Join(shown, " "); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestCommands(t *testing.T) {
	reader := engine.EventInfo{Event: "open-reader:om1:s1", Code: "or1-1", Action: "open-reader", Component: "om1"}
	long := engine.EventInfo{Label: "HandleRequest([type |-> append, from |-> n1])"}
	for want, got := range map[string]string{
		"Apply 4":        eventCommand(engine.Choice{Event: reader, Words: engine.Words{Brief: "apply 4"}}),
		"Open reader s1": eventCommand(engine.Choice{Event: reader, Words: engine.Words{Brief: reader.Action}}),
		"Open (s1)":      commandWithArguments("Open", reader),
		"Send(n1, n2)":   stateIndependentCommand(withLabelAsCommand(engine.EventInfo{Label: "Send(n1, n2)"})),
		"HandleRequest":  stateIndependentCommand(withLabelAsCommand(long)),
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestTaskButtonsOfOtherActionsHaveOtherNames(t *testing.T) {
	for _, s := range scenarios.All() {
		task, ok := s.Challenge("lesson")
		if !ok {
			t.Fatalf("%s has no task", s.ID)
		}
		offered := slices.DeleteFunc(slices.Clone(task.Setup.Machine().Events()), func(e engine.EventInfo) bool { return task.Button(e.Code) < 0 })
		actions := map[string]string{}
		for _, slot := range planTaskSlots(task, s.EventKinds, offered).slots {
			e := slot.events[0]
			name := e.Component + ": " + slot.idle
			if other, isTaken := actions[name]; isTaken && other != e.Action {
				t.Errorf("%s: %q stands for both %s and %s", s.ID, name, other, e.Action)
			}
			actions[name] = e.Action
		}
	}
}
