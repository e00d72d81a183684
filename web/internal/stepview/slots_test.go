package stepview

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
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

func TestPlacements(t *testing.T) {
	events := eventInfos("a1 a2 a3 b1 b2 c d o p r x")
	for i, e := range events {
		events[i].Fair = !strings.Contains("o p r x", e.Action)
	}
	plan := planSlots([]engine.EventKind{{Actions: []string{"a"}}, {Actions: []string{"b", "c"}}}, events).indexed().limited(false)
	// The slots are for a, for b and c, and for d. o and p are optional, r is a restart, and x is a fault.
	for _, c := range []struct{ name, before, possible, want string }{
		{"a kind has its place", "", "b2", "- b2 -"},
		{"further choices and faults stay in the menu", "", "a1 a2 a3 x", "a1 - -"},
		{"two choices are both buttons", "", "a2 a3", "a2 - a3"},
		{"another action borrows a slot", "", "b1 b2 c", "b2 b1 c"},
		{"an event keeps a borrowed slot", "- b1 c", "c", "- - c"},
		{"even from its owner", "- b1 c", "b1 c d", "d b1 c"},
		{"a successor gets the same slot", "- - c", "b1", "- - b1"},
		{"a slot that was just in use is lent last", "- b1 d", "b1 c", "c b1 -"},
		{"a fourth action waits", "a1 b1 d", "a1 b1 c d", "a1 b1 d"},
		{"only one optional event borrows", "", "o p", "- - o"},
		{"a restart prefers an idle slot", "- b1 o", "b1 o r", "r b1 o"},
		{"or displaces an optional event", "o b1 d", "b1 d o r", "r b1 d"},
	} {
		var before placement
		for code := range strings.FieldsSeq(c.before) {
			before = append(before, strings.Trim(code, "-"))
		}
		isImpossible := func(e engine.EventInfo) bool { return !slices.Contains(strings.Fields(c.possible), e.Code) }
		var got []string
		for _, code := range plan.nextPlacement(before, situation{possible: slices.DeleteFunc(slices.Clone(plan.events), isImpossible), revives: hasCode("r")}) {
			got = append(got, cmp.Or(code, "-"))
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestMenuMarksWhatHasNoButton(t *testing.T) {
	for want, mark := range map[string]func(*Event){
		"":  func(*Event) {},
		"!": func(e *Event) { e.label = analysis.DoesHarm },
		"▶": func(e *Event) { e.startsTail = true },
	} {
		a := parseLink(t, "hdds-17458?v=crash.on")
		om1 := newSlotReader(t, a.Scenario).nodesAt(a, mark)[0]
		if got, _ := om1.menuMark(); got != want {
			t.Errorf("the menu has the sign %q, want %q", got, want)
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
