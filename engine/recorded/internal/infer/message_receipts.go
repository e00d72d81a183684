package infer

import (
	"regexp"
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// exchangingName matches the names of actions in which several processes get their messages.
var exchangingName = regexp.MustCompile(`(?i)rec(ei)?v|rcv|deliver|exchange|hear|collect`)

// receiptEvidence holds the evidence of who has taken the messages that leave the network in one
// step. Rounds of synchronous protocols deliver to many processes at once.
type receiptEvidence struct {
	topology    *Topology
	action      string
	actor       string
	changed     []string                   // the processes whose own values change
	gained      map[string]map[string]bool // the plain values that are new in each
	sharedGains map[string]bool            // the same for shared variables, apart from counters
	isForAll    bool                       // the action's name matches exchangingName
	endFields   []string
}

func (lay *Topology) newReceiptEvidence(m stateStep, actor string) receiptEvidence {
	r := receiptEvidence{
		topology:    lay,
		action:      m.action.Name,
		actor:       actor,
		sharedGains: map[string]bool{},
		gained:      map[string]map[string]bool{},
		endFields:   slices.Concat(lay.ends.Senders, lay.ends.Receivers),
	}
	if faultName.MatchString(m.action.Name) || discardingName.MatchString(m.action.Name) {
		return r
	}
	own := lay.WithoutChannelChanges(m.changes)
	r.changed = lay.ChangedProcesses(own)
	r.isForAll = exchangingName.MatchString(m.action.Name)
	r.changed = r.changed[:min(len(r.changed), trace.MaxGuessedProcesses)]
	for _, change := range own {
		if !lay.IsPerProcess[change.Name] {
			r.noteSharedGains(change)
			continue
		}
		for _, part := range trace.ChangedParts(change.Before, change.After) {
			if r.gained[part.Name] == nil {
				r.gained[part.Name] = map[string]bool{}
			}
			collectGainedValues(r.gained[part.Name], trace.MemberPair{Before: part.Before, After: part.After})
		}
	}
	return r
}

func (r receiptEvidence) noteSharedGains(c trace.Change) {
	if lostName.MatchString(c.Name) {
		return
	}
	for _, d := range value.Inside(c.Before, c.After) {
		if d.Old.Kind != value.Number {
			collectGainedValues(r.sharedGains, trace.MemberPair{Before: d.Old, After: d.Now})
		}
	}
}

// isHandled reports whether a step shows that a message has arrived, although no value of its
// receiver changes. senders has the processes that send a message in the step.
func (r receiptEvidence) isHandled(l Message, senders map[string]bool) bool {
	switch words := spaceWords(r.action); {
	case l.to == "" || discardingName.MatchString(r.action):
		return false
	case r.actor == NoProcess && isReceiving(r.action) && r.topology.hasGuessedReceiver(l):
		return true
	case faultName.MatchString(r.action):
		return false
	case senders[l.to]: // the receiver answers
		return true
	case receivingWord.MatchString(words) && namesTypeOf(words, l) && !strings.Contains(words, "timeout"):
		return true
	}
	return r.actor == NoProcess && r.countValues(l.Body, r.sharedGains) > 0
}

// collectGainedValues adds the plain values that a member has gained.
func collectGainedValues(gains map[string]bool, m trace.MemberPair) {
	if m.Before.Equal(m.After) {
		return
	}
	switch {
	case trace.AreComparable(m.Before, m.After):
		for _, inner := range trace.PairMembers(m.Before, m.After) {
			collectGainedValues(gains, inner)
		}
	case m.After.HasMembers():
		for _, item := range m.After.Items {
			collectGainedValues(gains, trace.MemberPair{After: item})
		}
	case m.After.Kind != value.None:
		gains[m.After.Text] = true
	}
}

// receiversOf returns the processes that have received a message in this step. They include the actor if byActor is
// set, and the addressee if its values change. A broadcast is received by each changed process that takes in some
// of its content, or by all changed processes if the action's name says that it delivers.
func (r receiptEvidence) receiversOf(l Message, byActor bool) []string {
	var all []string
	if byActor {
		all = append(all, r.actor)
	}
	for _, name := range r.changed {
		takesContent := func() bool { return r.countValues(l.Body, r.gained[name]) > 0 || r.gained[name][l.From] }
		isBroadcast := l.to == "" && (r.isForAll || takesContent())
		if name != r.actor && (l.to == name || isBroadcast) {
			all = append(all, name)
		}
	}
	return all
}

// countValues counts the plain values inside v that are in values. It skips the sender and receiver fields.
func (r receiptEvidence) countValues(v value.Value, values map[string]bool) (n int) {
	for i, item := range v.Items {
		if v.Kind != value.Record || !trace.ContainsFold(r.endFields, v.Keys[i].Text) {
			n += r.countValues(item, values)
		}
	}
	if !v.HasMembers() && values[v.Text] {
		n++
	}
	return n
}
