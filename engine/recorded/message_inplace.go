package recorded

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine/value"
)

// messagesReadInPlace returns the messages that the actor of a step reads and leaves in the network:
// those that the action has as arguments, or else the one that fits the step best.
func (c *processLayout) messagesReadInPlace(m stateStep, actor string, t channelTraffic) []channelMessage {
	if actor == noProcess || len(c.channels) == 0 {
		return nil
	}
	moved := slices.Concat(t.came, t.went, t.queued, t.lost, t.read)
	var read []channelMessage
	for _, arg := range m.action.argumentsAndPicks() {
		if !strings.HasPrefix(arg, "[") {
			continue
		}
		body := c.comparableBody(parseOrOpaque(arg))
		hasBody := func(l channelMessage) bool { return l.comparable.Equal(body) }
		if slices.ContainsFunc(moved, hasBody) {
			continue
		}
		readable := c.readableMessages(m.before(), actor, func(*channel) bool { return true })
		if i := slices.IndexFunc(readable, hasBody); i >= 0 {
			read = append(read, readable[i])
		}
	}
	hasTakenMessage := len(t.went) > 0 || len(t.read) > 0 || len(t.lost) > 0
	if len(read) > 0 || hasTakenMessage {
		return read
	}
	return c.findCopiedMessage(m, actor, slices.Concat(t.came, t.queued))
}

// readableMessages returns one copy of each broadcast in the network, and of each message to the
// actor in the channels that isSearched accepts.
func (c *processLayout) readableMessages(vars []Var, actor string, isSearched func(*channel) bool) (all []channelMessage) {
	for _, v := range vars {
		if ch := c.channels[v.Name]; ch != nil && ch.role == inNetwork {
			letters, _ := c.messagesInChannel(ch, v.Value)
			for _, l := range letters {
				l.copies = 1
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
func (c *processLayout) findCopiedMessage(m stateStep, actor string, sent []channelMessage) []channelMessage {
	// Messages are read in place from one shared network that keeps them all. A sample has no
	// consecutive states, so it cannot show that none is removed.
	neverShrinks := func(ch *channel) bool { return ch.keepsAll && ch.keys == 0 && !c.trace.sampled }
	hasBroadcasts := func(ch *channel) bool { return ch.holders[""] } // a broadcast has no receiver
	if !c.hasChannel(hasBroadcasts) && !c.hasChannel(neverShrinks) {
		return nil
	}
	evidence := c.newReceiptEvidence(m, actor)
	gained := evidence.gained[actor]
	args := map[string]bool{}
	if gained == nil {
		return nil
	}
	for _, arg := range m.action.argumentsAndPicks() {
		args[arg] = true
	}
	before := m.before()
	action := spaceWords(m.action.Name)
	readable := c.readableMessages(before, actor, neverShrinks)
	isTypeNamed := false
	if receivingWord.MatchString(action) {
		named := slices.DeleteFunc(slices.Clone(readable), func(l channelMessage) bool { return !namesTypeOf(action, l) })
		isTypeNamed = len(named) > 0
		if isTypeNamed {
			readable = named
		}
	} else {
		gained = c.foreignValues(gained, args, actor, before, sent)
		args = nil
	}
	var best []channelMessage
	most := 0
	for _, l := range readable {
		content := messageContent(l.body)
		copied := evidence.countValues(content, gained)
		if copied == 0 && !isTypeNamed {
			continue
		}
		// A copied value counts twice as much as an argument. The 1 lets a message win by its type alone.
		fit := 1 + 2*copied + evidence.countValues(content, args)
		switch {
		case fit > most:
			best = []channelMessage{l}
			most = fit
		case fit == most:
			best = nil
		}
	}
	return best
}

func (c *processLayout) hasChannel(is func(*channel) bool) bool {
	for _, ch := range c.channels {
		if ch.role == inNetwork && is(ch) {
			return true
		}
	}
	return false
}

// namesTypeOf reports whether an action's name contains the type of a message. For example, "receive prepare"
// contains the type PrepareMsg. action is a result of [spaceWords].
func namesTypeOf(action string, l channelMessage) bool {
	if _, ok := findTypeField(l.body); !ok && !isTagged(l.body) {
		return false
	}
	kind := spaceWords(messageLabel(l.body))
	kind = cmp.Or(strings.TrimSuffix(strings.TrimSuffix(kind, " msg"), " message"), kind)
	return strings.Contains(" "+action+" ", " "+kind+" ")
}

// foreignValues returns the values in gained that the actor must have got from elsewhere. These are names that it
// did not have before, did not get as arguments, and does not send in this step.
func (c *processLayout) foreignValues(gained, args map[string]bool, actor string, before []Var, sent []channelMessage) map[string]bool {
	own := map[string]bool{"TRUE": true, "FALSE": true}
	for _, v := range before {
		if c.isPerProcess[v.Name] && c.channels[v.Name] == nil {
			part, _ := v.Value.Part(actor)
			collectGainedValues(own, memberPair{after: part})
		}
	}
	for _, l := range sent {
		collectGainedValues(own, memberPair{after: l.body})
	}
	foreign := map[string]bool{}
	for text := range gained {
		isKnown := own[text] || args[text]
		isProcess := c.has(text)
		mayMatchByChance := isNumber(text) || isPlaceholderName(text) || isProcess
		foreign[text] = !isKnown && !mayMatchByChance
	}
	return foreign
}

// comparableBody returns a message in the form in which it is compared with others.
func (c *processLayout) comparableBody(body value.Value) value.Value {
	if c.trace.lacksSets {
		return asInJSON(body)
	}
	return body
}
