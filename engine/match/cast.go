package match

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/match/logs"
	"interleave/engine/symptom"
)

// mapNodesToComponents returns the component of the model that each node plays. If the cluster has more nodes than
// the model, it prefers the nodes that the answer rests on, and then the nodes with the most lines about the
// subject.
func (l *Lines) mapNodesToComponents() map[string]string {
	plays := map[string]string{}
	isCast := map[string]bool{}
	var further []component // chosen nodes that the model does not have
	for _, node := range l.mostRelevantNodes() {
		if slices.Contains(l.model, node) || node.role == "" {
			plays[node.key] = node.key
			isCast[node.key] = true
		} else {
			further = append(further, node)
		}
	}
	for _, node := range further {
		i := slices.IndexFunc(l.model, func(c component) bool { return c.role == node.role && !isCast[c.key] })
		plays[node.key] = l.model[i].key
		isCast[l.model[i].key] = true
	}
	for _, role := range l.diagnosis.Roles {
		was := plays[role.Log]
		for other, part := range plays {
			if part == role.Model && was != "" {
				plays[other] = was
			}
		}
		if was != "" {
			plays[role.Log] = role.Model
		}
	}
	return plays
}

// mostRelevantNodes returns the nodes that matter most, of each role as many as the model has.
func (l *Lines) mostRelevantNodes() []component {
	weight := map[string]int{}
	for _, r := range l.records {
		weight[r.component]++
	}
	for key := range weight {
		if slices.ContainsFunc(l.diagnosis.Lines, func(s symptom.Seen) bool { return s.Component == key }) ||
			slices.ContainsFunc(l.diagnosis.Roles, func(r symptom.Role) bool { return r.Log == key }) {
			weight[key] += len(l.records)
		}
	}
	ranked := slices.Clone(l.written)
	slices.SortStableFunc(ranked, func(a, b Written) int { return cmp.Compare(weight[b.Component], weight[a.Component]) })
	var all []component
	taken := map[string]int{}
	for _, w := range ranked {
		node, ok := l.model.findByName(w.Component)
		switch {
		case !ok || node.key != w.Component:
			all = append(all, component{key: w.Component})
		case taken[node.role] < len(l.model.withRole(node.role)) && (weight[node.key] > 0 || slices.Contains(l.model, node)):
			all = append(all, node)
			taken[node.role]++
		}
	}
	return all
}

// componentsWithoutLog returns the components of a setup that would write a log, but to which none of the
// given logs is mapped.
func (l *Lines) componentsWithoutLog(u engine.Setup) components {
	m := u.Machine()
	panels := m.View(m.Start(), nil).Panels
	return slices.DeleteFunc(slices.Clone(l.model), func(c component) bool {
		isPlayed := slices.ContainsFunc(l.written, func(w Written) bool { return l.plays[w.Component] == c.key })
		return isPlayed || !slices.ContainsFunc(panels, func(p engine.Panel) bool { return p.Key == c.key })
	})
}

// countUnseenNodes counts the nodes of a setup that have no log, and that no line names.
func (l *Lines) countUnseenNodes(u engine.Setup) (n int) {
	named := map[Value]bool{}
	spare := map[string]int{} // by role: the number of nodes that lines name, minus those that have a log
	for _, r := range l.records {
		for _, v := range r.named {
			if !named[v] && v.Log != "null" { // the leader that Ratis names before an election
				named[v] = true
				spare[v.Kind]++
			}
		}
	}
	for _, w := range l.written {
		if c, ok := l.model.findByName(l.plays[w.Component]); ok {
			spare[c.role]--
		}
	}
	for _, c := range l.componentsWithoutLog(u) {
		spare[c.role]--
		if spare[c.role] < 0 {
			n++
		}
	}
	return n
}

// unloggedNodeTitles returns the titles of the nodes of a run that have no log. Every cluster has
// an SCM, so that counts only if it takes a step.
func (l *Lines) unloggedNodeTitles(u engine.Setup, f *Fit) (titles []string) {
	run := engine.Replay(u.Machine(), f.Schedule)
	for _, c := range l.componentsWithoutLog(u) {
		takesPart := !c.isOnly
		for n := 1; n <= run.Len(); n++ {
			takesPart = takesPart || run.Event(n).Component == c.key
		}
		if takesPart {
			titles = append(titles, c.title)
		}
	}
	return titles
}

// roleOfLines guesses which role wrote some entries. It returns the role of the first component that uses the first
// entry's logger in a preset, or else the role of the model's first component.
func (c *Collection) roleOfLines(entries []logs.Entry) string {
	role := ""
	forEachPresetLine(c.scenario, func(line engine.LogLine) {
		if one, ok := c.model.findByName(line.Component); ok && role == "" && line.Class == entries[0].Class {
			role = one.role
		}
	})
	return cmp.Or(role, c.model[0].role)
}
