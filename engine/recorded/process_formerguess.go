package recorded

import "slices"

// Earlier releases guessed other processes for some traces. Scripts and notes name the cells and places of those
// guesses, so this file repeats them. Its results must not change.

// compareWithFormerGuesses sets c.formerGuesses and c.guessRevision. t is the trace with only its stable keys.
func (c *processLayout) compareWithFormerGuesses(t *stateTrace, candidates []*processCandidate, e nameEvidence) {
	for i, rules := range []guessRules{rulesOfRevision6(), t.rulesOfRevision7(candidates, e)} {
		former := t.guessByRules(candidates, e, rules).processSet
		if !slices.Equal(former.names, c.names) || former.keyVariable == "" && c.keyVariable != "" {
			c.formerGuesses = append(c.formerGuesses, former)
			c.guessRevision = 7 + i
		}
	}
}

// rulesOfRevision6 took the fields of records and the keys of a store for processes, and found no numbered replicas.
func rulesOfRevision6() guessRules {
	never := func(*processCandidate) bool { return false }
	return guessRules{areFields: never, areStoreKeys: never, areReplicas: func(int) bool { return false }}
}

// rulesOfRevision7 needed less evidence than today's rules. For example, any map outranked several functions on strings.
func (t *stateTrace) rulesOfRevision7(candidates []*processCandidate, e nameEvidence) guessRules {
	better := map[string]bool{}
	for _, c := range candidates {
		if c.mayBeFields(e) || isNumber(c.names[0]) {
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
		areReplicas:  t.hasGrowingField,
	}
}

// wasSplit reports whether a former guess gave each of its processes a part of a variable that is shared now.
func (c *processLayout) wasSplit(variable string) bool {
	splits := func(former processSet) bool { return former.isPerProcess[variable] }
	return !c.isPerProcess[variable] && slices.ContainsFunc(c.formerGuesses, splits)
}

// wasShared reports whether a former guess had one shared cell for a variable that is split now.
func (c *processLayout) wasShared(variable string) bool {
	if !c.isPerProcess[variable] {
		return false
	}
	shares := func(former processSet) bool { return !former.isPerProcess[variable] }
	// While the constants were the first state, no variable had the same keys in all states.
	return c.trace.skipsConstants || slices.ContainsFunc(c.formerGuesses, shares)
}
