package board

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/render/textwidth"
	"interleave/engine/scene"
	"interleave/web/internal/controls"
	"interleave/web/internal/steprun"
)

// eventSlot is a fixed position for a button, so that buttons do not move between steps.
type eventSlot struct {
	parts  []slotPart // one, or several while the button is split
	widest string     // the slot keeps room for this text
	line   slotLine   // in a grid
}

// A slotPart is the button in a slot, or one of its two or three parts while it is split.
type slotPart struct {
	event *Event // nil if the part is idle
	info  engine.EventInfo

	command    string // in full, such as "Send to om3"
	text       string // what the part says, such as "om3"
	short      string // replaces text if the button is too narrow for that; "" if there is no such form
	idleReason string // why an idle part cannot be used
	aim        string // the second click of a double click counts only if it hits a part with the same aim
}

// isBlank reports whether none of the slot's events can happen.
func (s eventSlot) isBlank() bool {
	return !slices.ContainsFunc(s.parts, func(p slotPart) bool { return p.event != nil })
}

// mostParts returns how many events slot i can show at once.
func (n *nodeEvents) mostParts(i int) int {
	switch {
	case !n.plan[i].kind.Splits:
		return 1
	case n.node.Size == scene.Outside: // a client or the like is drawn across the whole width
		return 3
	}
	return 2
}

// fillSlots gives each slot the first of its events that can happen. A slot that splits takes up to mostParts of them.
func (n *nodeEvents) fillSlots() {
	n.slots = make([]eventSlot, len(n.plan))
	for i, planned := range n.plan {
		for _, info := range planned.events {
			if at := slices.IndexFunc(n.enabled, func(e Event) bool { return e.Event.Code == info.Code }); at >= 0 {
				n.addPart(i, &n.enabled[at])
			}
		}
	}
}

// addPart gives e a part of slot i, if there is room. Elections that share a part take the election that Next takes, or
// else the first. The others are only in the node's menu.
func (n *nodeEvents) addPart(i int, e *Event) {
	slot := &n.slots[i]
	if shared := n.sharedPart(i, *e); shared != nil {
		if e.comesNextInRun() {
			*shared = n.plan[i].livePart(e)
		}
		return
	}
	if len(slot.parts) < n.mostParts(i) {
		slot.parts = append(slot.parts, n.plan[i].livePart(e))
	}
}

// sharesPart reports whether an event of slot i is an election that shares its part with the node's other elections.
func (n *nodeEvents) sharesPart(i int, e engine.EventInfo) bool {
	return n.hasOneElection && n.plan[i].kind.Splits && steprun.IsElection(e)
}

// sharedPart returns the part of slot i that e would share with another election, or nil.
func (n *nodeEvents) sharedPart(i int, e Event) *slotPart {
	parts := n.slots[i].parts
	at := slices.IndexFunc(parts, func(p slotPart) bool { return p.info.Action == e.Event.Action })
	if at < 0 || !n.sharesPart(i, e.Event) {
		return nil
	}
	return &parts[at]
}

// showInjectedElection gives a button to an election that would end a halt, but needs another setting. It does not if
// the node can hold an election already, unless Next takes the election that needs the setting.
func (n *nodeEvents) showInjectedElection(r *steprun.Run) {
	canElect := slices.ContainsFunc(n.enabled, func(e Event) bool { return steprun.IsElection(e.Event) })
	election := r.InjectedElection(n.key)
	if election == nil {
		return
	}
	if e := injectedEvent(r, *election); !canElect || e.comesNextInRun() {
		n.showGuest(&e)
	}
}

// showGuest gives e a button although the plan has not, because the reader needs it: e is the next event of a
// preset, or an election that changes a setting. It takes e's own slot or else the last slot, and may displace
// another event.
func (n *nodeEvents) showGuest(e *Event) {
	if n.hasButton(*e) || len(n.slots) == 0 {
		return
	}
	i := n.plan.slotOf(e.Event)
	if i < 0 {
		i = len(n.slots) - 1
	}
	if slot := &n.slots[i]; n.sharedPart(i, *e) == nil {
		slot.parts = slot.parts[:min(len(slot.parts), n.mostParts(i)-1)]
	}
	n.addPart(i, e)
}

func (s plannedSlot) livePart(e *Event) slotPart {
	return slotPart{event: e, info: e.Event, aim: s.aimOf(e.Event)}
}

// aimOf returns the aim of e's button. The first click of a double click changes what the button does, and the
// second click counts only if the aim is still the same.
//
// The fair events of one kind share the aim "", because they are stages of the same work, such as starting a flush
// and finishing it. Other events get different aims: a double click on Restart must not also apply an entry.
func (s plannedSlot) aimOf(e engine.EventInfo) string {
	if s.kind.Splits {
		return e.Code
	}
	if s.isMixed || !e.Fair {
		return e.Action
	}
	return ""
}

func (n *nodeEvents) hasButton(e Event) bool {
	isOwnPart := func(p slotPart) bool { return p.event != nil && p.info.Code == e.Event.Code }
	return slices.ContainsFunc(n.slots, func(s eventSlot) bool { return slices.ContainsFunc(s.parts, isOwnPart) })
}

func (n *nodeEvents) command(e Event) string {
	if !n.isFromFile {
		return controls.EventCommand(e.CandidateEvent)
	}
	if e.Words.Brief != "" && e.Words.Brief != e.Event.Action { // A variable names the step.
		e.Event.Label = e.Words.Sentence
		e.Event.Brief = ""
	}
	return controls.StateIndependentCommand(controls.WithLabelAsCommand(e.Event))
}

// setButtonTexts sets the text of each part that has an event. If a text equals the text of an earlier button, the
// event's arguments are added to it.
func (n *nodeEvents) setButtonTexts() {
	taken := map[string]bool{}
	for i, slot := range n.slots {
		for k := range slot.parts {
			part := &slot.parts[k]
			part.command = n.command(*part.event)
			if taken[part.command] {
				part.command = controls.CommandWithArguments(part.command, part.info)
			}
			taken[part.command] = true
			part.text = part.command
			if short := shortCommand(n.kinds, part.info); short != part.command {
				part.short = short
			}
			if n.sharesPart(i, part.info) && n.plan[i].kind.IdleByAction[part.info.Action] != "" {
				part.text = n.plan[i].idleTextFor(part.info) // "Elect", whoever votes
			}
		}
	}
}

// shortCommand returns the short form that the model declares for an event's command, or "".
func shortCommand(kinds []engine.EventKind, e engine.EventInfo) string {
	for _, kind := range kinds {
		if short := kind.ShortByAction[e.Action]; short != "" {
			return controls.CapitalizeAndTruncate(short)
		}
	}
	return ""
}

// keepTakenPart keeps a split button split after the reader has clicked one half. The half that the last step has
// taken stays in slot i, disabled. Otherwise the other half would grow, and slide under the pointer.
func (n *nodeEvents) keepTakenPart(r *steprun.Run, i int) {
	step := r.Addr().Step
	slot := &n.slots[i]
	if step == 0 || len(slot.parts) >= n.mostParts(i) || !r.Trace().Steps[step].Happened() {
		return
	}
	taken := r.Trace().Event(step)
	position := n.plan[i].position(taken)
	isChoice := func(p slotPart) bool { return p.info.Action == taken.Action }
	isTaken := func(p slotPart) bool { return p.info.Code == taken.Code }
	if position < 0 || !slices.ContainsFunc(slot.parts, isChoice) || slices.ContainsFunc(slot.parts, isTaken) {
		return
	}
	if n.sharesPart(i, taken) {
		return
	}
	part := slotPart{
		info:       taken,
		command:    controls.StepCommand(r.Trace(), step),
		text:       controls.StepCommand(r.Trace(), step),
		short:      shortCommand(n.kinds, taken),
		idleReason: n.whyImpossible(r, taken),
		aim:        n.plan[i].aimOf(taken),
	}
	slot.parts = append(slot.parts, part)
	slices.SortStableFunc(slot.parts, func(a, b slotPart) int { return n.plan[i].position(a.info) - n.plan[i].position(b.info) })
}

// position returns the index of an event among those of the slot, or -1.
func (s plannedSlot) position(event engine.EventInfo) int {
	return slices.IndexFunc(s.events, func(e engine.EventInfo) bool { return e.Code == event.Code })
}

// labelParts shortens the texts of a split button. Choices of one action name their verb once, and then each its
// peer, as in "Send: om1 | om3". Different actions have their short commands, as in "Connect | Install".
func (s *eventSlot) labelParts(scenario *engine.Scenario) {
	if len(s.parts) < 2 {
		return
	}
	isChoiceOfPeer := true
	isOneAction := true
	for i := range s.parts {
		part := &s.parts[i]
		part.text = cmp.Or(part.short, part.text)
		part.short = ""
		isChoiceOfPeer = isChoiceOfPeer && part.peer(scenario) != ""
		isOneAction = isOneAction && part.info.Action == s.parts[0].info.Action
	}
	if !isOneAction || !isChoiceOfPeer {
		return
	}
	verb, _, _ := strings.Cut(s.parts[0].command, " ")
	if steprun.IsElection(s.parts[0].info) {
		// "Elect: om1" would seem to name the candidate rather than the voter, so it is "Elect with om1 | with om3".
		s.parts[0].text = strings.Replace(s.parts[0].text, " ", "\u00a0", 1) // a narrow part has room for two rows only
		for i := 1; i < len(s.parts); i++ {
			s.parts[i].text = strings.TrimPrefix(s.parts[i].text, verb+" ")
		}
		return
	}
	for i := range s.parts {
		s.parts[i].text = s.parts[i].peer(scenario)
	}
	s.parts[0].text = verb + ":\u00a0" + s.parts[0].text
}

// peer returns the title of the other node that is an argument of the part's event, or "".
func (p slotPart) peer(s *engine.Scenario) string {
	for _, word := range strings.Fields(controls.EventArguments(p.info)) {
		for _, c := range s.Components {
			if c.Key != p.info.Component && (word == c.Key || word == s.TitleOf(c.Key)) {
				return s.TitleOf(c.Key)
			}
		}
	}
	return ""
}

// neededWidth returns the width that the part's text needs, including the mark that precedes the event that Next
// takes.
func (p slotPart) neededWidth() textwidth.Em {
	const sign = 0.3 // less than the mark's width, because textwidth.Of overestimates
	return textwidth.Of(p.text) + sign
}

func (p slotPart) aimAttributes() templ.Attributes {
	if p.aim == "" {
		return nil
	}
	return templ.Attributes{"data-aim": p.aim}
}

// liveAttributes returns the attributes of a part that has an event. If the part may say less than the event's
// command, its tip begins with that command.
func (p slotPart) liveAttributes(prefix string) templ.Attributes {
	a := p.event.buttonAttributes(prefix)
	a["data-tip"] = p.event.tip()
	if p.short != "" || p.text != p.command {
		a["data-tip"] = p.command + "\n" + p.event.tip()
	}
	maps.Copy(a, p.aimAttributes())
	return a
}
