package infer

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// messagesReadInPlace returns the messages that the actor of a step reads and leaves in the network:
// those that the action has as arguments, or else the one that fits the step best.
func (lay *Topology) messagesReadInPlace(m stateStep, actor string, t channelTraffic) []Message {
	if actor == NoProcess || len(lay.Channels) == 0 {
		return nil
	}
	moved := slices.Concat(t.came, t.went, t.queued, t.lost, t.read)
	var read []Message
	for _, arg := range m.action.ArgumentsAndPicks() {
		if !strings.HasPrefix(arg, "[") {
			continue
		}
		body := lay.comparableBody(trace.ParseOrOpaque(arg))
		hasBody := func(l Message) bool { return l.comparable.Equal(body) }
		if slices.ContainsFunc(moved, hasBody) {
			continue
		}
		readable := lay.readableMessages(m.before(), actor, func(*Channel) bool { return true })
		if i := slices.IndexFunc(readable, hasBody); i >= 0 {
			read = append(read, readable[i])
		}
	}
	hasTakenMessage := len(t.went) > 0 || len(t.read) > 0 || len(t.lost) > 0
	if len(read) > 0 || hasTakenMessage {
		return read
	}
	return lay.findCopiedMessage(m, actor, slices.Concat(t.came, t.queued))
}

// readableMessages returns one copy of each broadcast in the network, and of each message to the
// actor in the channels that isSearched accepts.
func (lay *Topology) readableMessages(vars []trace.Var, actor string, isSearched func(*Channel) bool) (all []Message) {
	for _, v := range vars {
		if ch := lay.Channels[v.Name]; ch != nil && ch.role == inNetwork {
			letters, _ := lay.messagesInChannel(ch, v.Value)
			for _, l := range letters {
				l.Copies = 1
				isBroadcast := l.to == ""
				if isBroadcast || (l.to == actor && isSearched(ch)) {
					all = append(all, l)
				}
			}
		}
	}
	return all
}

// findCopiedMessage returns the message whose content the actor takes into its own values. It returns
// none if several fit equally well. A number or a truth value may be equal by chance. Such values
// count only in an action with a name like ReceiveVote, which says that a message is received.
func (lay *Topology) findCopiedMessage(m stateStep, actor string, sent []Message) []Message {
	// Messages are read in place from one shared network that keeps them all. A sample has no
	// consecutive states, so it cannot show that none is removed.
	neverShrinks := func(ch *Channel) bool { return ch.keepsAll && ch.keys == 0 && !lay.Trace.IsSample }
	hasBroadcasts := func(ch *Channel) bool { return ch.Holders[""] } // a broadcast has no receiver
	if !lay.hasChannel(hasBroadcasts) && !lay.hasChannel(neverShrinks) {
		return nil
	}
	evidence := lay.newReceiptEvidence(m, actor)
	gained := evidence.gained[actor]
	args := map[string]bool{}
	if gained == nil {
		return nil
	}
	for _, arg := range m.action.ArgumentsAndPicks() {
		args[arg] = true
	}
	before := m.before()
	action := spaceWords(m.action.Name)
	readable := lay.readableMessages(before, actor, neverShrinks)
	isTypeNamed := false
	if receivingWord.MatchString(action) {
		named := slices.DeleteFunc(slices.Clone(readable), func(l Message) bool { return !namesTypeOf(action, l) })
		isTypeNamed = len(named) > 0
		if isTypeNamed {
			readable = named
		}
	} else {
		gained = lay.foreignValues(gained, args, actor, before, sent)
		args = nil
	}
	var best []Message
	most := 0
	for _, l := range readable {
		content := trace.MessageContent(l.Body)
		copied := evidence.countValues(content, gained)
		if copied == 0 && !isTypeNamed {
			continue
		}
		// A copied value counts twice as much as an argument. The 1 lets a message win by its type alone.
		fit := 1 + 2*copied + evidence.countValues(content, args)
		switch {
		case fit > most:
			best = []Message{l}
			most = fit
		case fit == most:
			best = nil
		}
	}
	return best
}

func (lay *Topology) hasChannel(is func(*Channel) bool) bool {
	for _, ch := range lay.Channels {
		if ch.role == inNetwork && is(ch) {
			return true
		}
	}
	return false
}

// namesTypeOf reports whether an action's name contains the type of a message. For example, "receive prepare"
// contains the type PrepareMsg. action is a result of [spaceWords].
func namesTypeOf(action string, l Message) bool {
	if _, ok := trace.FindTypeField(l.Body); !ok && !trace.IsTagged(l.Body) {
		return false
	}
	kind := spaceWords(trace.MessageLabel(l.Body))
	kind = cmp.Or(strings.TrimSuffix(strings.TrimSuffix(kind, " msg"), " message"), kind)
	return strings.Contains(" "+action+" ", " "+kind+" ")
}

// foreignValues returns the values in gained that the actor must have got from elsewhere. These are names that it
// did not have before, did not get as arguments, and does not send in this step.
func (lay *Topology) foreignValues(gained, args map[string]bool, actor string, before []trace.Var, sent []Message) map[string]bool {
	own := map[string]bool{"TRUE": true, "FALSE": true}
	for _, v := range before {
		if lay.IsPerProcess[v.Name] && lay.Channels[v.Name] == nil {
			part, _ := v.Value.Part(actor)
			collectGainedValues(own, trace.MemberPair{After: part})
		}
	}
	for _, l := range sent {
		collectGainedValues(own, trace.MemberPair{After: l.Body})
	}
	foreign := map[string]bool{}
	for text := range gained {
		isKnown := own[text] || args[text]
		isProcess := lay.Has(text)
		mayMatchByChance := trace.IsNumber(text) || trace.IsPlaceholderName(text) || isProcess
		foreign[text] = !isKnown && !mayMatchByChance
	}
	return foreign
}

// comparableBody returns a message in the form in which it is compared with others.
func (lay *Topology) comparableBody(body value.Value) value.Value {
	if lay.Trace.LacksSets {
		return asInJSON(body)
	}
	return body
}

// asInJSON returns a value as TLC's JSON has it outside of keys: with strings for model values,
// sequences for sets, and records for functions.
func asInJSON(v value.Value) value.Value {
	switch {
	case v.Kind == value.Word && v.Text != "TRUE" && v.Text != "FALSE":
		return value.Of(value.Text, v.Text)
	case !v.HasMembers():
		return v
	}
	plain := value.Value{Kind: value.Sequence, Items: make([]value.Value, len(v.Items))}
	for i, item := range v.Items {
		plain.Items[i] = asInJSON(item)
		if len(v.Keys) > 0 {
			plain.Kind = value.Record
			plain.Keys = append(plain.Keys, value.Of(value.Text, v.Keys[i].Name()))
		}
	}
	return plain
}
