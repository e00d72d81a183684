package recorded

import (
	"regexp"
	"slices"
	"strings"

	"interleave/engine/value"
)

// TLC prints a function on strings like a record, and one on 1..n like a sequence. This file has the evidence that
// tells such processes from fields and entries.

var (
	// participantName matches a variable or a key of something that acts.
	participantName = regexp.MustCompile(`(?i)client|worker|session|user|reader|writer|consumer|producer|proc|thread|txn|transaction`)
	// numberedKey matches the names that specifications give to the keys and values of a store.
	numberedKey = regexp.MustCompile(`(?i)^(?:k|key|v|val|value|x|o|obj|object|item)_?\d+$`)
	// usualFields are names that records have, and processes do not.
	usualFields = []string{"epoch", "term", "round", "view", "ballot", "index", "offset", "height", "slot", "checkpoint", "version", "key", "value", "type", "status", "id"}
)

// hasParticipantName reports whether c is named like clients or disks, and not like the keys of a store.
func (c *processCandidate) hasParticipantName() bool {
	if participantName.MatchString(c.variables[0].Name) || participantName.MatchString(c.names[0]) {
		return true
	}
	return differOnlyInNumber(c.names) && !numberedKey.MatchString(c.names[0])
}

func hasUsualField(names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return containsFold(usualFields, name) })
}

// mayBeFields reports whether the only evidence for c is that several records have its names as fields.
func (c *processCandidate) mayBeFields(e nameEvidence) bool {
	isNoRecord := func(v Var) bool { return v.Value.Kind != value.Record || v.Name == "pc" }
	isNamed := c.hasNameIn(e.arguments) || c.hasNameIn(e.ends)
	return !slices.ContainsFunc(c.variables, isNoRecord) && !isNamed && !differOnlyInNumber(c.names)
}

// withoutRecordFields drops the candidates whose keys are probably the fields of a record. A candidate that may be
// fields is dropped if it has a usual field name, such as term, or if there are better candidates. Otherwise it
// stays, because a trace without arguments has no better evidence for processes such as alice and bob.
func withoutRecordFields(all []*processCandidate, e nameEvidence) []*processCandidate {
	better := map[string]bool{}
	for _, c := range all {
		if c.mayBeFields(e) || isNumber(c.names[0]) {
			continue
		}
		for _, name := range c.names {
			better[name] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(c *processCandidate) bool {
		isOutranked := len(better) > 0 && !c.hasNameIn(better)
		return c.mayBeFields(e) && (hasUsualField(c.names) || isOutranked)
	})
}

// findNumberedReplicas returns the position of a sequence of fixed length whose members are records with a log
// of their own, or -1.
func (t *Trace) findNumberedReplicas() int {
	for i, v := range t.States[0].Vars {
		count := len(t.keys[i])
		if v.Value.Kind != value.Sequence || count < 2 || count > maxRowProcesses {
			continue
		}
		if members := (processCandidate{variables: []Var{v}}); members.hasRecords() && t.hasGrowingField(i) {
			return i
		}
	}
	return -1
}

// hasGrowingField reports whether some member of a variable has a sequence that becomes longer than at the start.
func (t *Trace) hasGrowingField(variable int) (grows bool) {
	start := t.States[0].Vars[variable].Value
	t.eachValue(variable, func(now value.Value) {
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

// describeAlternative returns the keys of a variable, such as "x, y", if they might be the processes instead of
// those that were guessed. Otherwise it returns "".
func (c *processLayout) describeAlternative(v Var, keys []string) string {
	const mostNamed = 4
	if len(keys) > maxRowProcesses || hasUsualField(keys) || slices.ContainsFunc(keys, c.has) {
		return ""
	}
	if isNumber(keys[0]) && len(c.names) > 0 { // beside named processes, numbers count slots or rounds
		return ""
	}
	members := processCandidate{variables: []Var{v}}
	isFunctionOfRecords := v.Value.Kind != value.Record && members.hasRecords()
	if !isFunctionOfRecords && !c.formerGuess.isPerProcess[v.Name] {
		return ""
	}
	if len(keys) > mostNamed {
		keys = append(slices.Clip(keys[:mostNamed-1]), "…")
	}
	return strings.Join(keys, ", ")
}
