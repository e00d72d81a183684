package match

import (
	"maps"
	"slices"

	"interleave/engine/symptom"
)

// An excerpt that somebody has cut, masked or reformatted no longer equals its log, so it becomes a node of its own.
// It still has the deciding request at the same time. The functions in this file keep such a log from being the
// second witness that the answer no-sign needs.

// diagnoseWithoutCopies judges a subject again, without the logs that may repeat another log. It returns false unless
// that makes the answer maybe.
func (l *Lines) diagnoseWithoutCopies(e symptom.Evidence, requests []symptom.Request) (symptom.Diagnosis, bool) {
	rest := *l
	doubt := ""
	for _, r := range requests {
		if !slices.Contains(e.Logs, r.Line.Component) {
			continue // its log has been set aside
		}
		i := slices.IndexFunc(e.Lines, func(s symptom.Seen) bool { return rest.mayBeSameLine(r.Line, s) })
		if i < 0 {
			continue
		}
		longer, shorter := r.Line, e.Lines[i]
		if len(e.Of(longer.Component).Lines) < len(e.Of(shorter.Component).Lines) {
			longer, shorter = shorter, longer
		}
		doubt = longer.Node + " and " + shorter.Node + " may be one node, because their logs have this request at the same time."
		e = withoutLog(e, shorter.Component)
		rest.cluster = rest.withNodeSetAside(shorter.Component, longer.Component)
	}
	if doubt == "" {
		return symptom.Diagnosis{}, false
	}
	guide := l.scenario.Symptoms
	d := guide.Diagnose(e)
	if d.Answer == symptom.NoSign {
		d, _ = rest.diagnoseMissingAnswers(guide.Requests(e))
	}
	d.Reason += " " + doubt
	d.Advice = "If they are two nodes, put their numbers into the names of the files. " + d.Advice
	return d, d.Answer == symptom.Maybe
}

// mayBeSameLine reports whether two lines of different logs can be one line of one node.
func (c *cluster) mayBeSameLine(a, b symptom.Seen) bool {
	if a.Name != b.Name || a.At/1000 != b.At/1000 {
		return false
	}
	x, y := c.nodeOf[a.Component], c.nodeOf[b.Component]
	if x == y || haveConflictingNames(x, y) { // both are nil if the caller has named the nodes
		return false
	}
	return a.At == b.At || x.mayLackMilliseconds(a) || y.mayLackMilliseconds(b)
}

// mayLackMilliseconds reports whether a line of a node may come from a file whose times are whole seconds.
func (n *node) mayLackMilliseconds(line symptom.Seen) bool {
	return line.At%1000 == 0 && slices.ContainsFunc(n.sources, func(s source) bool { return !s.lines.hasMilliseconds })
}

// withoutLog returns the evidence without the log of a component.
func withoutLog(e symptom.Evidence, component string) symptom.Evidence {
	e.Lines = slices.DeleteFunc(slices.Clone(e.Lines), func(s symptom.Seen) bool { return s.Component == component })
	e.Logs = slices.DeleteFunc(slices.Clone(e.Logs), func(key string) bool { return key == component })
	return e
}

// withNodeSetAside returns the cluster without the log of one component. The component that stays gets its names, so
// that one log cannot stand for two nodes whose names differ.
func (c cluster) withNodeSetAside(aside, stays string) cluster {
	joined := *c.nodeOf[stays]
	joined.sources = slices.Clip(joined.sources)
	joined.absorbNode(c.nodeOf[aside])
	c.nodeOf = maps.Clone(c.nodeOf)
	c.nodeOf[stays] = &joined
	delete(c.nodeOf, aside)
	c.written = slices.DeleteFunc(slices.Clone(c.written), func(w Written) bool { return w.Component == aside })
	var nodes []*node
	for _, w := range c.written {
		nodes = append(nodes, c.nodeOf[w.Component])
	}
	c.absent = c.findAbsent(nodes)
	return c
}
