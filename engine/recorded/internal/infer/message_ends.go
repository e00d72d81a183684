package infer

import (
	"maps"
	"slices"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// guessEndFields looks for sender and receiver fields with unusual names, and adds them to lay.ends. They are two
// fields that name processes in most messages of a variable. If a message already has a sender and a usual receiver
// field, a third such field says what the message is about, such as a transaction. That field is never taken for a
// receiver.
func (lay *Topology) guessEndFields() {
	subjects := map[string]bool{}
	for i, v := range lay.Trace.States[0].Vars {
		if !hasNetworkName(v.Name) && !hasQueueName(v.Name) {
			continue
		}
		counts := map[trace.FieldPair]int{}
		records := 0
		areKnown := false
		lay.Trace.EachValue(i, func(now value.Value) {
			visitRecords(now, 3, func(record value.Value) {
				_, hasSender := trace.FindMessageField(record, lay.ends.Senders)
				_, hasReceiver := trace.FindMessageField(record, lay.ends.Receivers)
				if _, ok := trace.FindMessageField(record, trace.ReceiverFields); ok {
					lay.noteNonReceiverFields(record, subjects)
				}
				records++
				areKnown = areKnown || hasSender && hasReceiver
				if !areKnown {
					for _, pair := range trace.ProcessFieldPairs(record, lay.Has) {
						counts[pair]++
					}
				}
			})
		})
		for _, pair := range slices.SortedFunc(maps.Keys(counts), trace.CompareFieldPairs) {
			if areKnown || 2*counts[pair] <= records {
				continue
			}
			if pair, ok := pair.WithSenderFirst(lay.voteOnSender(v.Name, pair)); ok {
				lay.ends.Senders = append(slices.Clip(lay.ends.Senders), pair.First)
				lay.ends.Receivers = append(slices.Clip(lay.ends.Receivers), pair.Second)
				break
			}
		}
	}
	isSubject := func(name string) bool { return subjects[name] && !trace.ContainsFold(lay.ends.Senders, name) }
	lay.ends.Receivers = slices.DeleteFunc(slices.Clone(lay.ends.Receivers), isSubject)
}

// noteNonReceiverFields adds to subjects the fields of a message that cannot be its receiver, because they name
// another kind of process than its receiver field does. It does so only if a further field is left to name the
// sender.
func (lay *Topology) noteNonReceiverFields(record value.Value, subjects map[string]bool) {
	to, _ := trace.FindMessageField(record, trace.ReceiverFields)
	var others []int
	for i, key := range record.Keys {
		if item := record.Items[i]; !item.HasMembers() && lay.Has(item.Name()) && !trace.ContainsFold(trace.ReceiverFields, key.Text) {
			others = append(others, i)
		}
	}
	for _, i := range others {
		name := record.Items[i].Name()
		hasBoth := func(keys []string) bool { return slices.Contains(keys, name) && slices.Contains(keys, to.Name()) }
		if len(others) > 1 && !to.HasMembers() && !slices.ContainsFunc(lay.Trace.Keys, hasBoth) {
			subjects[record.Keys[i].Text] = true
		}
	}
}

// voteOnSender is like [trace.FieldPair.SenderVoteByName], for the records of a variable. The names decide only if both
// point the same way. Otherwise the sender is the only one of the two fields that names the process which adds a
// record.
func (lay *Topology) voteOnSender(variable string, pair trace.FieldPair) int {
	if hint := pair.SenderVoteByName(); hint*hint > 1 {
		return hint
	}
	bothFields := trace.RecordFromVars([]trace.Var{{Name: pair.First}, {Name: pair.Second}})
	_, hasKnownEnd := trace.FindMessageField(bothFields, slices.Concat(lay.ends.Senders, lay.ends.Receivers))
	if hasKnownEnd || trace.IsNumber(lay.Names[0]) || lay.Trace.IsSample { // the other field may be a leader or a term
		return 0
	}
	var adds [2]bool
	for i := 1; i < len(lay.Trace.States); i++ {
		changes := lay.Trace.ChangesBetween(i-1, i)
		n := slices.IndexFunc(changes, func(change trace.Change) bool { return change.Name == variable })
		if n < 0 {
			continue
		}
		var before, after []value.Value
		visitRecords(changes[n].Before, 3, func(record value.Value) { before = append(before, record) })
		visitRecords(changes[n].After, 3, func(record value.Value) { after = append(after, record) })
		actor := lay.ActingProcess(slices.Delete(changes, n, n+1), lay.Trace.States[i].Action)
		for _, record := range value.Subtract(after, before) {
			adds[0] = adds[0] || trace.NestedField(record, pair.First).Name() == actor
			adds[1] = adds[1] || trace.NestedField(record, pair.Second).Name() == actor
		}
	}
	return trace.Vote(adds[0], adds[1])
}
