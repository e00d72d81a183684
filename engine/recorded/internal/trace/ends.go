package trace

import (
	"cmp"
	"regexp"
	"slices"

	"interleave/engine/value"
)

// EndFields holds the names of the fields that have the sender and the receiver of a message.
type EndFields struct {
	Senders, Receivers []string
	IsNamed            bool // the user has named them
}

// EndFields returns the ends that the user has named, or else the usual ones.
func (t *Trace) EndFields() EndFields {
	if t.NamedEnds.IsNamed {
		return t.NamedEnds
	}
	return UsualEndFields()
}

// FieldPair is two fields of one record.
type FieldPair struct{ First, Second string }

// ProcessFieldPairs returns the pairs of fields of a record that name two different
// processes.
func ProcessFieldPairs(record value.Value, isProcess func(string) bool) (pairs []FieldPair) {
	const maxFields = 8
	var fields []string
	for i, key := range record.Keys {
		if item := record.Items[i]; record.Kind == value.Record && !item.HasMembers() && isProcess(item.Name()) && len(fields) < maxFields {
			fields = append(fields, key.Text)
		}
	}
	slices.Sort(fields)
	for i, first := range fields {
		for _, second := range fields[i+1:] {
			if NestedField(record, first).Name() != NestedField(record, second).Name() {
				pairs = append(pairs, FieldPair{first, second})
			}
		}
	}
	return pairs
}

var (
	senderHint   = regexp.MustCompile(`(?i)^(?:s|f)$|^(?:snd|send|src|fr|orig|tx)`)
	receiverHint = regexp.MustCompile(`(?i)^(?:r|d|t)$|^(?:rcv|recv|rec[ei]|rcpt|dst|dest|to|tgt|targ|rx)`)
)

// SenderVoteByName returns a positive number if the names suggest that the first field is the
// sender, and a negative one for the second.
func (p FieldPair) SenderVoteByName() int {
	bySender := Vote(senderHint.MatchString(p.First), senderHint.MatchString(p.Second))
	byReceiver := Vote(receiverHint.MatchString(p.Second), receiverHint.MatchString(p.First))
	return bySender + byReceiver
}

// Vote returns 1 if only pro is true, -1 if only contra is, and otherwise 0.
func Vote(pro, contra bool) int {
	switch {
	case pro == contra:
		return 0
	case pro:
		return 1
	}
	return -1
}

// WithSenderFirst returns the pair with the sender first. The first vote that is not 0 decides, and a negative vote
// swaps the fields. ok is false if all votes are 0.
func (p FieldPair) WithSenderFirst(votes ...int) (_ FieldPair, ok bool) {
	n := cmp.Or(votes...)
	if n < 0 {
		p.First, p.Second = p.Second, p.First
	}
	return p, n != 0
}

// CompareFieldPairs orders pairs by the names of their fields.
func CompareFieldPairs(a, b FieldPair) int {
	return cmp.Or(cmp.Compare(a.First, b.First), cmp.Compare(a.Second, b.Second))
}

// UsualEndFields returns the names that count unless the user gives others.
func UsualEndFields() EndFields {
	return EndFields{Senders: SenderFields, Receivers: ReceiverFields}
}
