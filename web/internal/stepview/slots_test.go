package stepview

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
)

// eventInfos returns an event for each code. Its action is the code without digits, and "x" is a fault.
func eventInfos(codes string) (all []engine.EventInfo) {
	for code := range strings.FieldsSeq(codes) {
		e := engine.EventInfo{Code: code, Action: strings.TrimRight(code, "0123456789"), Label: "n1 does " + code}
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
		{"few events stand apart", "a1 a2 b1 b2", "a1 | a2 | b1 | b2", nil, 4},
		{"faults fold", "a x1 x2", "a", nil, 2},
		{"a declared fault has a slot", "a x", "x | a", []engine.EventKind{{Actions: []string{"x"}}}, 2},
		{"the last slot takes the rest", "a b c d e f g h i", "a | b | c | d | e | f | g h i", nil, maxSlots + 1},
	} {
		plan := planSlots(c.kinds, eventInfos(c.events), "n1")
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

func TestFillSlots(t *testing.T) {
	type labels = map[string]analysis.Label
	plan := planSlots(nil, eventInfos("a1 a2 a3 b1 b2 x"), "n1")
	for _, c := range []struct {
		name, can, planned string
		labels             labels
		want               string
	}{
		{"a kind keeps its place", "b2", "", nil, "- b2 -"},
		{"the others fold", "a3 a2 x", "", nil, "a2 - -"},
		{"the run's next event is in sight", "a1 a3", "a3", nil, "a3 - -"},
		{"also a fault", "a1 x", "x", nil, "a1 - x"},
		{"a label in sight needs no spare slot", "a1 a2", "", labels{"a1": analysis.DoesHarm}, "a1 - -"},
		{"a folded label takes the spare slot", "a1 a2 x", "", labels{"a2": analysis.PreventsHarm, "x": analysis.BeginsWay}, "a1 - x"},
		{"a label replaces nothing", "a1 a2 x", "x", labels{"a2": analysis.DoesHarm}, "a1 - x"},
	} {
		var n nodeEvents
		for _, info := range eventInfos(c.can) {
			n.enabled = append(n.enabled, Event{Choice: engine.Choice{Event: info}, Ahead: info.Code == c.planned, label: c.labels[info.Code]})
		}
		n.fillSlots(plan, true)
		var shown []string
		for _, slot := range n.slots {
			code := "-"
			if slot.event != nil {
				code = slot.event.Event.Code
			}
			shown = append(shown, code)
		}
		if got := strings.Join(shown, " "); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestSlotTexts(t *testing.T) {
	for sentence, want := range map[string]string{
		"crashes": "crashes",
		"learns from om2 that entry 5 is committed: all of the configuration": "learns from om2 that entry 5 is committed: all of the configuration | learns from om2 that entry 5 is committed | brief",
		"ReceiveAppendEntries(n1, n2)":                                        "ReceiveAppendEntries(n1, n2) | brief",
	} {
		var got []string
		for _, wording := range slotTexts(sentence, "brief", true) {
			got = append(got, wording.text)
		}
		if strings.Join(got, " | ") != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
