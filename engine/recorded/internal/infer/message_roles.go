package infer

import (
	"regexp"
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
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
func (ch *Channel) holdingProcess(l Message) string {
	if ch.role == inBuffer {
		return l.From
	}
	return l.to
}

func (ch *Channel) groupByHolder(letters []Message) map[string][]Message {
	groups := map[string][]Message{}
	for _, l := range letters {
		groups[ch.holdingProcess(l)] = append(groups[ch.holdingProcess(l)], l)
	}
	return groups
}

// DescribeRole says in a few words what the channel holds.
func (ch *Channel) DescribeRole() string {
	if ch.role == inNetwork && ch.keepsAll && ch.hasSets {
		return "sent"
	}
	return [...]string{inNetwork: "in flight", inBuffer: "not sent yet", wasLost: "lost", wasRead: "received", wasKept: "received"}[ch.role]
}

// assignChannelRoles finds the channels that are not the network. These are a sender's buffer, whose messages
// move on to another channel, and variables that record lost or received messages.
func (lay *Topology) assignChannelRoles() {
	forwards, takes := lay.findForwardedAndTaken()
	vars := lay.Trace.States[0].Vars
	for _, v := range vars {
		ch := lay.Channels[v.Name]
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
	hasNetwork := slices.ContainsFunc(vars, func(v trace.Var) bool {
		if bufferName.MatchString(v.Name) {
			return false
		}
		if ch := lay.Channels[v.Name]; ch != nil {
			return ch.role == inNetwork
		}
		// A network that stays empty was not recognized as a channel.
		return hasNetworkName(v.Name) && v.Value.HasMembers() && len(v.Value.Items) == 0
	})
	for i, v := range vars {
		ch := lay.Channels[v.Name]
		if ch == nil || ch.role != inNetwork || takes[ch] {
			continue
		}
		if forwards[ch] || (hasNetwork && bufferName.MatchString(v.Name)) {
			ch.role = inBuffer
			ch.Holders = map[string]bool{}
			lay.surveyChannel(ch, i)
		}
	}
	lay.markReceiverStores()
}

// arrivals says where the messages that enter a channel come from.
type arrivals struct {
	from    map[*Channel]bool // the other channels that had them before
	isFresh bool              // some message came from no other channel, or is not stored at its receiver
}

// markReceiverStores finds the variables in which processes keep messages that they took from the network, whatever
// the variables are called. In such a variable, every message from another process was in the network before.
func (lay *Topology) markReceiverStores() {
	all := lay.observeArrivals()
	isStore := func(ch *Channel) bool {
		if ch.role != inNetwork {
			return ch.role == wasRead
		}
		return all[ch] != nil && !all[ch].isFresh && len(all[ch].from) > 0
	}
	roles := map[*Channel]channelRole{}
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
func (lay *Topology) observeArrivals() map[*Channel]*arrivals {
	all := map[*Channel]*arrivals{}
	for i := 1; i < len(lay.Trace.States) && len(lay.Channels) > 1 && !lay.Trace.IsSample; i++ {
		for _, change := range lay.Trace.ChangesBetween(i-1, i) {
			ch := lay.Channels[change.Name]
			if ch == nil || ch.role == inBuffer || ch.role == wasLost {
				continue
			}
			if all[ch] != nil && all[ch].isFresh && ch.role == inNetwork { // already known to be no store
				continue
			}
			if all[ch] == nil {
				all[ch] = &arrivals{from: map[*Channel]bool{}}
			}
			came, _ := lay.addedAndRemovedMessages(ch, change)
			came = slices.DeleteFunc(came, func(l Message) bool { return l.From == l.to && l.to != "" }) // a vote for itself
			isRecord := readName.MatchString(change.Name) && !unreadName.MatchString(change.Name)
			for _, l := range came {
				all[ch].isFresh = all[ch].isFresh || !isRecord && !strings.HasPrefix(l.Selector, "["+l.to+"]")
			}
			if len(came) > 0 && (!all[ch].isFresh || ch.role == wasRead) {
				lay.noteSourceChannels(ch, all[ch], came, lay.Trace.VarsAt(i-1))
			}
		}
	}
	return all
}

// noteSourceChannels notes the other channels that had some messages in the state before they came.
func (lay *Topology) noteSourceChannels(ch *Channel, a *arrivals, came []Message, before []trace.Var) {
	isFound := make([]bool, len(came))
	for _, v := range before {
		if other := lay.Channels[v.Name]; other != nil && other != ch && other.role == inNetwork {
			find := lay.newNetworkLookup([]trace.Var{v})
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
func (lay *Topology) findForwardedAndTaken() (forwards, takes map[*Channel]bool) {
	forwards = map[*Channel]bool{}
	takes = map[*Channel]bool{}
	for i := 1; i < len(lay.Trace.States) && len(lay.Channels) > 1 && !lay.Trace.IsSample; i++ {
		changes := lay.Trace.ChangesBetween(i-1, i)
		actor := lay.ActingProcess(lay.WithoutChannelChanges(changes), lay.Trace.States[i].Action)
		var came []Message
		went := map[*Channel][]Message{}
		for _, change := range changes {
			if ch := lay.Channels[change.Name]; ch != nil {
				in, out := lay.addedAndRemovedMessages(ch, change)
				came = append(came, in...)
				went[ch] = out
			}
		}
		isOwn := func(l Message) bool { return l.From == actor && l.to != actor }
		isAddressed := func(l Message) bool { return l.to == actor && l.From != actor }
		for ch, letters := range went {
			gone := SubtractMessages(letters, came)
			forwards[ch] = forwards[ch] || slices.ContainsFunc(SubtractMessages(letters, gone), isOwn)
			takes[ch] = takes[ch] || slices.ContainsFunc(gone, isAddressed)
		}
	}
	return forwards, takes
}

// IsBuffer reports whether the channel holds messages that are not sent yet.
func (ch *Channel) IsBuffer() bool { return ch.role == inBuffer }

// IsShared reports whether the channel is one collection, and not one for each process or pair.
func (ch *Channel) IsShared() bool { return ch.keys == 0 }

// IsKeyedBySender reports whether the cells may have a message at its sender, although it is shown at its receiver.
func (ch *Channel) IsKeyedBySender() bool { return ch.keys == 2 || ch.reversed && ch.role != inBuffer }
