package recorded

import (
	"regexp"
	"slices"
	"strings"
)

// channelRole says what it means that a message is in a channel.
type channelRole int8

const (
	inNetwork channelRole = iota // it is on its way
	inBuffer                     // its sender has not sent it yet
	wasLost
	wasRead
	wasKept // its receiver has moved it here from another of its variables
)

// Names of variables that hold messages which are not on their way.
var (
	bufferName = regexp.MustCompile(`(?i)pending_?(msgs|messages)|out(box|going|bound)|send_?(buf|queue)|unsent|to_?send`)
	lostName   = regexp.MustCompile(`(?i)lost|dropped`)
	readName   = regexp.MustCompile(`(?i)received|rcvd|recvd|delivered|processed|handled|consumed`)
	unreadName = regexp.MustCompile(`(?i)(un|not_?|to_?be_?)(rec|rcv|deliv|proc|hand|cons)`)
)

// holdingProcess returns the process whose node shows a message of the channel.
func (ch *channel) holdingProcess(l channelMessage) string {
	if ch.role == inBuffer {
		return l.from
	}
	return l.to
}

func (ch *channel) groupByHolder(letters []channelMessage) map[string][]channelMessage {
	groups := map[string][]channelMessage{}
	for _, l := range letters {
		groups[ch.holdingProcess(l)] = append(groups[ch.holdingProcess(l)], l)
	}
	return groups
}

// describeRole says in a few words what the channel holds.
func (ch *channel) describeRole() string {
	if ch.role == inNetwork && ch.keepsAll && ch.hasSets {
		return "sent"
	}
	return [...]string{inNetwork: "in flight", inBuffer: "not sent yet", wasLost: "lost", wasRead: "received", wasKept: "received"}[ch.role]
}

// assignChannelRoles finds the channels that are not the network. These are a sender's buffer, whose messages
// move on to another channel, and variables that record lost or received messages.
func (c *processLayout) assignChannelRoles() {
	forwards, takes := c.findForwardedAndTaken()
	vars := c.trace.States[0].Vars
	for _, v := range vars {
		ch := c.channels[v.Name]
		if ch == nil || !ch.keepsAll {
			continue
		}
		switch {
		case lostName.MatchString(v.Name):
			ch.role = wasLost
		case readName.MatchString(v.Name) && !unreadName.MatchString(v.Name):
			ch.role = wasRead
		}
	}
	hasNetwork := slices.ContainsFunc(vars, func(v Var) bool {
		if bufferName.MatchString(v.Name) {
			return false
		}
		if ch := c.channels[v.Name]; ch != nil {
			return ch.role == inNetwork
		}
		// A network that stays empty was not recognized as a channel.
		return hasNetworkName(v.Name) && v.Value.HasMembers() && len(v.Value.Items) == 0
	})
	for i, v := range vars {
		ch := c.channels[v.Name]
		if ch == nil || ch.role != inNetwork || takes[ch] {
			continue
		}
		if forwards[ch] || (hasNetwork && bufferName.MatchString(v.Name)) {
			ch.role = inBuffer
			ch.holders = map[string]bool{}
			c.surveyChannel(ch, i)
		}
	}
	c.markReceiverStores()
}

// arrivals says where the messages that enter a channel come from.
type arrivals struct {
	from    map[*channel]bool // the other channels that had them before
	isFresh bool              // some message came from no other channel, or is not stored at its receiver
}

// markReceiverStores finds the variables in which processes keep messages that they took from the network, whatever
// the variables are called. In such a variable, every message from another process was in the network before.
func (c *processLayout) markReceiverStores() {
	all := c.observeArrivals()
	isStore := func(ch *channel) bool {
		if ch.role != inNetwork {
			return ch.role == wasRead
		}
		return all[ch] != nil && !all[ch].isFresh && len(all[ch].from) > 0
	}
	roles := map[*channel]channelRole{}
	for ch, a := range all {
		if !isStore(ch) {
			continue
		}
		for source := range a.from {
			if isStore(source) && source.role == inNetwork {
				roles[ch] = wasKept
			}
		}
		if ch.role == inNetwork && roles[ch] != wasKept {
			roles[ch] = wasRead
		}
	}
	for ch, r := range roles {
		ch.role = r
		ch.isStore = true
	}
}

// observeArrivals returns the arrivals of each channel that gets messages.
func (c *processLayout) observeArrivals() map[*channel]*arrivals {
	all := map[*channel]*arrivals{}
	for i := 1; i < len(c.trace.States) && len(c.channels) > 1 && !c.trace.sampled; i++ {
		for _, change := range c.trace.changesBetween(i-1, i) {
			ch := c.channels[change.name]
			if ch == nil || ch.role == inBuffer || ch.role == wasLost {
				continue
			}
			if all[ch] != nil && all[ch].isFresh && ch.role == inNetwork { // already known to be no store
				continue
			}
			if all[ch] == nil {
				all[ch] = &arrivals{from: map[*channel]bool{}}
			}
			came, _ := c.addedAndRemovedMessages(ch, change)
			came = slices.DeleteFunc(came, func(l channelMessage) bool { return l.from == l.to && l.to != "" }) // a vote for itself
			isRecord := readName.MatchString(change.name) && !unreadName.MatchString(change.name)
			for _, l := range came {
				all[ch].isFresh = all[ch].isFresh || !isRecord && !strings.HasPrefix(l.selector, "["+l.to+"]")
			}
			if len(came) > 0 && (!all[ch].isFresh || ch.role == wasRead) {
				c.noteSourceChannels(ch, all[ch], came, c.trace.varsAt(i-1))
			}
		}
	}
	return all
}

// noteSourceChannels notes the other channels that had some messages in the state before they came.
func (c *processLayout) noteSourceChannels(ch *channel, a *arrivals, came []channelMessage, before []Var) {
	isFound := make([]bool, len(came))
	for _, v := range before {
		if other := c.channels[v.Name]; other != nil && other != ch && other.role == inNetwork {
			find := c.newNetworkLookup([]Var{v})
			for i, l := range came {
				if _, ok := find(l); ok {
					isFound[i] = true
					a.from[other] = true
				}
			}
		}
	}
	a.isFresh = a.isFresh || slices.Contains(isFound, false)
}

// findForwardedAndTaken returns two sets of channels. From a channel in forwards, a sender moves its own messages
// to another channel. From a channel in takes, a receiver removes messages.
func (c *processLayout) findForwardedAndTaken() (forwards, takes map[*channel]bool) {
	forwards = map[*channel]bool{}
	takes = map[*channel]bool{}
	for i := 1; i < len(c.trace.States) && len(c.channels) > 1 && !c.trace.sampled; i++ {
		changes := c.trace.changesBetween(i-1, i)
		actor := c.actingProcess(c.withoutChannelChanges(changes), c.trace.States[i].Action)
		var came []channelMessage
		went := map[*channel][]channelMessage{}
		for _, change := range changes {
			if ch := c.channels[change.name]; ch != nil {
				in, out := c.addedAndRemovedMessages(ch, change)
				came = append(came, in...)
				went[ch] = out
			}
		}
		isOwn := func(l channelMessage) bool { return l.from == actor && l.to != actor }
		isAddressed := func(l channelMessage) bool { return l.to == actor && l.from != actor }
		for ch, letters := range went {
			gone := subtractMessages(letters, came)
			forwards[ch] = forwards[ch] || slices.ContainsFunc(subtractMessages(letters, gone), isOwn)
			takes[ch] = takes[ch] || slices.ContainsFunc(gone, isAddressed)
		}
	}
	return forwards, takes
}

// isBuffer reports whether the channel holds messages that are not sent yet.
func (ch *channel) isBuffer() bool { return ch.role == inBuffer }

// isShared reports whether the channel is one collection, and not one for each process or pair.
func (ch *channel) isShared() bool { return ch.keys == 0 }

// isKeyedBySender reports whether the cells may have a message at its sender, although it is shown at its receiver.
func (ch *channel) isKeyedBySender() bool { return ch.keys == 2 || ch.reversed && ch.role != inBuffer }
