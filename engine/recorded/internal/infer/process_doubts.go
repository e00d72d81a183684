package infer

import (
	"regexp"
	"slices"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// TLC prints a function on strings like a record, and a function on 1..n like a sequence. So the same text may mean
// processes, or just fields and entries. This file has the rules that decide between the two readings.

var (
	// participantName matches a variable or a key of something that acts.
	participantName = regexp.MustCompile(`(?i)client|worker|session|user|reader|writer|consumer|producer|proc|thread|txn|transaction`)
	// numberedKey matches the names that specifications give to the keys and values of a store.
	numberedKey = regexp.MustCompile(`(?i)^(?:k|key|v|val|value|x|o|obj|object|item)_?\d+$`)
	// usualFields are names that records have, and processes do not.
	usualFields = []string{
		"epoch", "term", "round", "view", "ballot", "index", "offset", "height", "slot", "checkpoint", "version",
		"key", "value", "type", "status", "id",
	}
)

// maxClusterSize is the most keys that are taken for processes on weak evidence, or offered as processes.
const maxClusterSize = 12

// guessRules decide the cases that the shape of a variable leaves open.
type guessRules struct {
	areFields    func(*processCandidate) bool // its keys are the fields of records
	areStoreKeys func(*processCandidate) bool // its keys are the x of Read(s1, x), not the c1 of Reply(s1, c1)
	areReplicas  func(variable int) bool      // the records in this sequence are processes
}

// currentRules returns today's rules. Each rule applies only if the trace has evidence for it. Otherwise the
// simpler reading is used, and the page offers the other one.
func currentRules(t *trace.Trace, e nameEvidence) guessRules {
	return guessRules{
		areFields:    func(c *processCandidate) bool { return c.mayBeFields(e) && slices.ContainsFunc(c.names, isUsualField) },
		areStoreKeys: func(c *processCandidate) bool { return c.mayBeStoreKeys(e) && c.looksLikeStore() },
		areReplicas:  func(variable int) bool { return hasGrowingField(t, variable) && hasCopiedEntry(t, variable) },
	}
}

// mayBeStoreKeys reports whether the keys of c never act, and are not named like clients or disks.
func (c *processCandidate) mayBeStoreKeys(e nameEvidence) bool {
	if c.hasNameIn(e.actors) || participantName.MatchString(c.variables[0].Name) || participantName.MatchString(c.names[0]) {
		return false
	}
	return !differOnlyInNumber(c.names) || numberedKey.MatchString(c.names[0])
}

// looksLikeStore reports whether c has keys such as k1, or records with nothing but fields such as value and version.
func (c *processCandidate) looksLikeStore() bool {
	fields := c.variables[0].Value.Items[0].Parts()
	return numberedKey.MatchString(c.names[0]) || !slices.ContainsFunc(fields, func(name string) bool { return !isUsualField(name) })
}

func isUsualField(name string) bool { return trace.ContainsFold(usualFields, name) }

// mayBeFields reports whether the only evidence for c is that several records have its names as fields.
func (c *processCandidate) mayBeFields(e nameEvidence) bool {
	isNoRecord := func(v trace.Var) bool { return v.Value.Kind != value.Record || v.Name == "pc" }
	isNamed := c.hasNameIn(e.arguments) || c.hasNameIn(e.ends)
	return !slices.ContainsFunc(c.variables, isNoRecord) && !isNamed && !differOnlyInNumber(c.names)
}

// findNumberedReplicas returns the position of a sequence of fixed length whose members are records with a log
// of their own, or -1.
func findNumberedReplicas(t *trace.Trace, rules guessRules) int {
	for i, v := range t.States[0].Vars {
		count := len(t.Keys[i])
		if v.Value.Kind != value.Sequence || count < 2 || count > maxClusterSize {
			continue
		}
		if members := (processCandidate{variables: []trace.Var{v}}); members.hasRecords() && rules.areReplicas(i) {
			return i
		}
	}
	return -1
}

// hasGrowingField reports whether some member of a variable has a sequence that becomes longer than at the start.
func hasGrowingField(t *trace.Trace, variable int) (grows bool) {
	start := t.States[0].Vars[variable].Value
	t.EachValue(variable, func(now value.Value) {
		for i, member := range now.Items[:min(len(now.Items), len(start.Items))] {
			for j, key := range member.Keys {
				was, _ := start.Items[i].Part(key.Text)
				field := member.Items[j]
				grows = grows || field.Kind == value.Sequence && len(field.Items) > len(was.Items)
			}
		}
	})
	return grows
}

// hasCopiedEntry reports whether two members of a variable ever have sequences that begin with the same entry.
// The logs of replicas do, but the segments of one log do not.
func hasCopiedEntry(t *trace.Trace, variable int) (isCopied bool) {
	t.EachValue(variable, func(now value.Value) {
		firstEntries := map[string][]value.Value{} // by field
		for _, member := range now.Items {
			for i, key := range member.Keys {
				if log := member.Items[i]; log.Kind == value.Sequence && len(log.Items) > 0 {
					isCopied = isCopied || slices.ContainsFunc(firstEntries[key.Text], log.Items[0].Equal)
					firstEntries[key.Text] = append(firstEntries[key.Text], log.Items[0])
				}
			}
		}
	})
	return isCopied
}
