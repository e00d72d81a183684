package board

import (
	"cmp"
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
	for _, c := range []struct {
		name, kinds, events, want string
		limit                     int // 0: runSlots
	}{
		{name: "declared kinds come first", kinds: "other | f s", events: "a s f", want: "f s | a"},
		{name: "few choices stand apart", events: "a1 a2 b", want: "a1 | a2 | b"},
		{name: "many choices share a slot", events: "a1 a2 a3 a4 b", want: "a1 a2 a3 a4 | b"},
		{name: "choices displace no kind", events: "a1 a2 a3 b1 b2 c d", want: "a1 | a2 | a3 | b1 b2 | c | d"},
		{name: "another action joins the first choice", kinds: "a b", events: "a1 a2 b", want: "a1 b | a2"},
		{name: "an undeclared fault is in the menu", events: "a x1 x2", want: "a"},
		{name: "a fault fits one line", kinds: "x r", events: "a b r x", want: "x r | a | b"},
		{name: "a grid has only its remedy", kinds: "x r", events: "a b c r x", want: "a | b | c | r"},
		{name: "a challenge has the fault too", kinds: "x r", events: "a b c r x", limit: maxSlots, want: "x r | a | b | c"},
		{name: "the last slot takes the rest", events: "a b c d e f g h", want: "a | b | c | d | e | f g h"},
	} {
		var kinds []engine.EventKind
		for actions := range strings.SplitSeq(c.kinds, "|") {
			kinds = append(kinds, engine.EventKind{Actions: strings.Fields(actions)})
		}
		var slots []string
		for _, slot := range planSlots(groupByKind(kinds, eventInfos(c.events)), cmp.Or(c.limit, runSlots)) {
			var codes []string
			for _, e := range slot.events {
				codes = append(codes, e.Code)
			}
			slots = append(slots, strings.Join(codes, " "))
		}
		if got := strings.Join(slots, " | "); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestMenuMarksWhatHasNoButton(t *testing.T) {
	for want, mark := range map[string]func(*Event){
		"":  func(*Event) {},
		"✕": func(e *Event) { e.label = analysis.CausesFailure },
		"▶": func(e *Event) { e.startsTail = true },
	} {
		a := parseLink(t, "hdds-17458?v=crash.on")
		om1 := newSlotReader(t, a.Scenario).nodesAt(a, mark)[0]
		if got := om1.menuMark().sign; got != want {
			t.Errorf("the menu has the sign %q, want %q", got, want)
		}
	}
}

func TestNextComesFirstInTheMenu(t *testing.T) {
	a := parseLink(t, "hdds-16804?v=containers.11")
	sr := newSlotReader(t, a.Scenario)
	scm := sr.nodesAt(a, noSearch)[0]
	if got := scm.menuMark().sign; got != "+10" {
		t.Errorf("the menu has the sign %q, want one for ten more containers", got)
	}
	next := scm.enabled[5].Event.Code
	scm = sr.nodesAt(a, func(e *Event) { e.startsTail = e.Event.Code == next })[0]
	if got := scm.sections()[0].kinds[0].events[0].Event.Code; got != next {
		t.Errorf("the menu begins with %s, want %s", got, next)
	}
}
