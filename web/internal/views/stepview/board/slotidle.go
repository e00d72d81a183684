package board

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/sentences"
	"interleave/web/internal/controls"
	"interleave/web/internal/page"
	"interleave/web/internal/steprun"
)

// idlePart returns the disabled button that a slot shows while none of its events can happen. The model may choose
// which action names it, for example by whether the node is the leader. Its tooltip says why that action cannot
// happen now.
func (n *nodeEvents) idlePart(r *steprun.Run, slot plannedSlot) slotPart {
	if n.isFromFile {
		return slotPart{}
	}
	named := slot.mainEvent()
	text := slot.idle
	if slot.kind.IdleAction != nil {
		action := ""
		r.TryModelCall(func() { action = slot.kind.IdleAction(n.node) })
		if i := slices.IndexFunc(slot.events, func(e engine.EventInfo) bool { return e.Action == action }); i >= 0 {
			named = slot.events[i]
			text = slot.idleTextFor(named)
		}
	}
	reasons := []string{n.whyImpossible(r, named)}
	for _, choice := range slot.events {
		if slot.kind.Splits && choice.Action == named.Action && choice.Code != named.Code {
			reasons = append(reasons, n.whyImpossible(r, choice))
		}
	}
	return slotPart{info: named, text: text, idleReason: page.JoinNonEmpty("\n", reasons...)}
}

// whyImpossible returns the tip of an idle button: its event, and why that cannot happen now.
func (n *nodeEvents) whyImpossible(r *steprun.Run, e engine.EventInfo) string {
	reason := ""
	number, _ := r.Machine().Find(e.Code)
	r.TryModelCall(func() { _, _, reason = r.Machine().Step(r.State(), number) })
	if reason == "" {
		return ""
	}
	return sentences.HumanizeSettings(r.Addr().Scenario, e.Label+"\nNot now: "+n.explainBound(r, e, reason))
}

// mainEvent returns the event after which the idle button is named, or else the first.
func (s plannedSlot) mainEvent() engine.EventInfo {
	return s.events[max(0, slices.IndexFunc(s.events, s.isNamedAfter))]
}

func (s plannedSlot) isNamedAfter(e engine.EventInfo) bool {
	return strings.EqualFold(e.Action, s.idle) || strings.EqualFold(s.kind.IdleByAction[e.Action], s.idle)
}

// idleTextFor returns the text of an idle button that is named after the event e.
func (s plannedSlot) idleTextFor(e engine.EventInfo) string {
	text := s.kind.IdleByAction[e.Action]
	if text == "" {
		return controls.StateIndependentCommand(e)
	}
	for i, argument := range strings.Split(string(e.Event), ":")[1:] {
		text = strings.ReplaceAll(text, fmt.Sprintf("{%d}", i), argument)
	}
	return controls.CapitalizeAndTruncate(text)
}

// withDistinctIdleTexts returns a copy of p in which no two disabled buttons have the same text. Equal texts are
// replaced by the command of their event. If those are equal too, the event's arguments are added, as in "Send
// (om2)", and at last its code.
func (p slotPlan) withDistinctIdleTexts(titleOf func(component string) string) slotPlan {
	p = slices.Clone(p)
	withCommand := func(s plannedSlot) string {
		return controls.CapitalizeAndTruncate(cmp.Or(s.mainEvent().Brief, s.idle))
	}
	withArguments := func(s plannedSlot) string {
		arguments := strings.Fields(controls.EventArguments(s.mainEvent()))
		for i, name := range arguments {
			arguments[i] = cmp.Or(titleOf(name), name)
		}
		return s.idle + " (" + cmp.Or(strings.Join(arguments, " "), s.mainEvent().Code) + ")"
	}
	withCode := func(s plannedSlot) string {
		return controls.StateIndependentCommand(s.mainEvent()) + " (" + s.mainEvent().Code + ")"
	}
	for _, longerText := range []func(plannedSlot) string{withCommand, withArguments, withCode} {
		uses := map[string]int{}
		for _, slot := range p {
			uses[slot.idle]++
		}
		for i, slot := range p {
			if uses[slot.idle] > 1 {
				p[i].idle = longerText(slot)
				p[i].widest = widerText(slot.widest, p[i].idle)
			}
		}
	}
	return p
}
