package infer

import (
	"slices"

	"interleave/engine/recorded/internal/trace"
)

// Earlier releases guessed other processes for some traces. Scripts and notes name the cells and places of those
// guesses, so this file repeats them. Its results must not change.

// compareWithFormerGuesses sets lay.formerGuesses and lay.guessRevision. t is the trace with only its stable keys.
func (lay *Topology) compareWithFormerGuesses(t *trace.Trace, candidates []*processCandidate, e nameEvidence) {
	for i, rules := range []guessRules{rulesOfRevision6(), rulesOfRevision7(t, candidates, e)} {
		former := guessByRules(t, candidates, e, rules).ProcessSet
		if !slices.Equal(former.Names, lay.Names) || former.keyVariable == "" && lay.keyVariable != "" {
			lay.formerGuesses = append(lay.formerGuesses, former)
			lay.guessRevision = 7 + i
		}
	}
}

// rulesOfRevision6 took the fields of records and the keys of a store for processes, and found no numbered replicas.
func rulesOfRevision6() guessRules {
	never := func(*processCandidate) bool { return false }
	return guessRules{areFields: never, areStoreKeys: never, areReplicas: func(int) bool { return false }}
}

// rulesOfRevision7 needed less evidence than today's rules. For example, any map outranked several functions on strings.
func rulesOfRevision7(t *trace.Trace, candidates []*processCandidate, e nameEvidence) guessRules {
	better := map[string]bool{}
	for _, c := range candidates {
		if c.mayBeFields(e) || trace.IsNumber(c.names[0]) {
			continue
		}
		for _, name := range c.names {
			better[name] = true
		}
	}
	return guessRules{
		areFields: func(c *processCandidate) bool {
			isOutranked := len(better) > 0 && !c.hasNameIn(better)
			return c.mayBeFields(e) && (slices.ContainsFunc(c.names, isUsualField) || isOutranked)
		},
		areStoreKeys: func(c *processCandidate) bool { return c.mayBeStoreKeys(e) },
		areReplicas:  func(variable int) bool { return hasGrowingField(t, variable) },
	}
}

// wasSplit reports whether a former guess gave each of its processes a part of a variable that is shared now.
func (lay *Topology) wasSplit(variable string) bool {
	splits := func(former ProcessSet) bool { return former.IsPerProcess[variable] }
	return !lay.IsPerProcess[variable] && slices.ContainsFunc(lay.formerGuesses, splits)
}

// wasShared reports whether a former guess had one shared cell for a variable that is split now.
func (lay *Topology) wasShared(variable string) bool {
	if !lay.IsPerProcess[variable] {
		return false
	}
	shares := func(former ProcessSet) bool { return !former.IsPerProcess[variable] }
	// While the constants were the first state, no variable had the same keys in all states.
	return lay.Trace.SkipsConstants || slices.ContainsFunc(lay.formerGuesses, shares)
}
