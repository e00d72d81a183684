package draw

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"

	"interleave/engine/recorded/internal/infer"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/scene"
	"interleave/engine/scene/nested"
	"interleave/engine/value"
)

// Limits of a scene.
const (
	maxNodes      = 24 // with more processes, only the block that contains the acting process is drawn
	maxEssentials = 3  // see showsOnSmallScreen
)

// drawing is a step of an opened file that is being drawn.
type drawing struct {
	*Drawer
	ranking          ranking     // of the changes of the step
	before, after    []trace.Var // with wrappers unpacked
	excerpt          *excerpt    // the part of a log's state that before and after have; nil: all of it
	step             int
	actor            string // the key of the process that takes the step, if it is known
	log              changeLog
	state            int    // the index of the state, in a trace or a log
	isLast           bool   // the run ends there
	stepNameVariable string // the variable that names the steps, which the headline already shows

	columns  []*columnPlan
	losses   []frontLosses // by column
	lossStep int           // the step number to compare with those in losses

	first      int // the position of the first process that has a node
	nodes      []scene.Node
	sharedNode scene.Node // what belongs to no process
}

// drawScene draws a node for each process, and a wide one for what they share.
func (d *drawing) drawScene() scene.Scene {
	d.before, d.after = expandIntervals(d.before), expandIntervals(d.after)
	changes := trace.ChangedVars(d.before, d.after)
	d.sharedNode = scene.Node{Key: trace.SharedKey, Title: d.SharedTitle(), Size: scene.Wide}
	if len(d.Names) == 0 {
		d.sharedNode.Title = "variables"
	}
	d.first = d.firstDrawnProcess(changes)
	d.sharedNode.Role = d.describeDrawnPart()
	for _, name := range d.Names[min(d.first, len(d.Names)):min(d.first+maxNodes, len(d.Names))] {
		d.nodes = append(d.nodes, scene.Node{Key: d.ProcessKey(name), Title: name})
	}
	for _, i := range d.variableOrder() {
		d.addVariable(d.before[i], d.after[i])
	}
	for i, node := range d.nodes {
		if len(node.Places) == 0 && d.IsSilentProcess(node.Title) {
			d.nodes[i].Size = scene.Outside
		}
	}
	if len(d.sharedNode.Places) > 0 || len(d.nodes) == 0 || d.sharedNode.Role != "" {
		d.nodes = append(d.nodes, d.sharedNode)
	}
	if d.excerpt != nil { // the outline and the comparison need all processes
		return scene.Scene{Nodes: d.nodes, Edits: d.listEdits(changes)}
	}
	outline := sync.OnceValue(d.outlineNodes)
	return scene.Scene{
		Nodes:      d.nodes,
		Edits:      d.listEdits(changes),
		Comparison: sync.OnceValue(func() *nested.Comparison { return d.comparisonTable(outline()) }),
		Aligned:    d.alignColumns(),
		Outline:    outline,
	}
}

// firstDrawnProcess returns the position at which the block of the acting process begins.
func (d *drawing) firstDrawnProcess(changes []trace.Change) int {
	if d.excerpt != nil {
		return d.excerpt.first
	}
	if len(d.Names) <= maxNodes {
		return 0
	}
	if changed := d.ChangedProcesses(changes); len(changed) > 0 {
		return d.Positions[changed[0]] / maxNodes * maxNodes
	}
	return 0
}

// expandIntervals returns the variables with a set in the place of each interval.
func expandIntervals(vars []trace.Var) []trace.Var {
	expanded := make([]trace.Var, len(vars))
	for i, v := range vars {
		expanded[i] = trace.Var{Name: v.Name, Value: v.Value.Expanded()}
	}
	return expanded
}

func (d *drawing) isDrawn(v trace.Var) bool {
	return !d.hidden[d.Wrappers.OriginalVariable(v.Name)] && !isPicture(v.Value)
}

// variableOrder returns the positions of the variables that are drawn: those that the violated
// property reads, what a process is doing, plain values, sequences, messages, other collections, and
// last what never changes.
func (d *drawing) variableOrder() []int {
	var positions []int
	ranks := make([]int, len(d.after))
	for i, v := range d.after {
		switch f := d.forms()[v.Name]; {
		case !d.isDrawn(v):
			continue
		case d.isRead(v.Name):
			ranks[i] = slices.Index(d.reads.variables, d.Wrappers.OriginalVariable(v.Name)) - len(d.reads.variables)
		case d.Channels[v.Name] != nil:
			ranks[i] = 3
		case f.isConstant:
			ranks[i] = 5
		case f.depth == 0 && (v.Name == "pc" || isRoleVariable(v.Name)):
			ranks[i] = 0
		case f.depth == 0:
			ranks[i] = 1
		case f.kinds[value.Sequence] && !f.kinds[value.Map] || strings.EqualFold(v.Name, "log"):
			ranks[i] = 2
		default:
			ranks[i] = 4
		}
		positions = append(positions, i)
	}
	slices.SortStableFunc(positions, func(a, b int) int {
		return cmp.Or(ranks[a]-ranks[b], strings.Compare(strings.ToLower(d.after[a].Name), strings.ToLower(d.after[b].Name)))
	})
	return positions
}

// isRead reports whether the violated property reads a variable.
func (d *drawing) isRead(variable string) bool {
	return slices.Contains(d.reads.variables, d.Wrappers.OriginalVariable(variable))
}

func isRoleVariable(variable string) bool { return variable == "role" || variable == "state" }

// addVariable adds the places of a variable to the nodes.
func (d *drawing) addVariable(before, after trace.Var) {
	name := after.Name
	f := d.forms()[after.Name]
	if ch := d.Channels[name]; ch != nil {
		if was, is, ok := d.MessagesAroundStep(ch, before.Value, after.Value); ok {
			d.addChannel(name, was, is)
			return
		}
	}
	if !d.IsPerProcess[name] {
		whole := trace.MemberPair{Before: before.Value, After: after.Value}
		tree := (&treeBuilder{Drawer: d.Drawer}).buildTree(whole, f, 0)
		d.addPlace(&d.sharedNode, trackedValue{variable: name}, tree)
		return
	}
	was := d.splitByNode(before.Value)
	is := d.splitByNode(after.Value)
	for i := range d.nodes {
		node := &d.nodes[i]
		at := d.first + i
		s := trackedValue{variable: name, process: node.Title}
		m := trace.MemberPair{Before: d.Spell(name, was[i]), After: d.Spell(name, is[i])}
		if !d.hasValueForProcess(name, node.Title) {
			continue
		}
		tree := (&treeBuilder{Drawer: d.Drawer}).buildTree(m, f, 0)
		tree.Stale = d.Trace.NamesProcesses() && m.After.Kind != value.None && d.Trace.Journal.IsStale(name, at, d.state)
		d.addPlace(node, s, tree)
		if role := m.After; isRoleVariable(name) && (role.Kind == value.Word || role.Kind == value.Text) {
			node.Role = trace.SummarizeValue(role, trace.MaxSummary)
			node.Leads = strings.HasSuffix(strings.ToLower(role.Text), "leader")
		}
	}
}

// hasValueForProcess reports whether a variable has a value for a process at some time.
func (d *drawing) hasValueForProcess(variable, process string) bool {
	if d.Trace.NamesProcesses() {
		return d.Trace.Journal.IsEverWritten(variable, d.Positions[process])
	}
	return d.HasCell(variable, process)
}

// addChannel shows each message at its receiver, or in the buffer of its sender, and those
// without such a process in the shared node.
func (d *drawing) addChannel(name string, before, after map[string][]infer.Message) {
	ch := d.Channels[name]
	add := func(node *scene.Node, receiver, hint string) {
		tree := (&treeBuilder{Drawer: d.Drawer}).buildMessageTree(before[receiver], after[receiver], d.forms()[name])
		d.addPlace(node, trackedValue{variable: name, process: receiver}, tree)
		place := &node.Places[len(node.Places)-1]
		place.Hint = hint
		if ch.IsKeyedBySender() {
			place.Cells = d.cellKeys(name, "")
		}
	}
	hint := ch.DescribeRole()
	isAddressed := len(ch.Holders) > 1 || !ch.Holders[""]
	var holders []*scene.Node
	var former []string // the keys of places where an earlier release may have drawn it, as a sender's buffer
	for i := range d.nodes {
		node := &d.nodes[i]
		mayReceive := isAddressed && len(node.Places) > 0
		isPeer := mayReceive && (ch.IsShared() || d.hasValueForProcess(name, node.Title))
		if isPeer || ch.Holders[node.Title] || len(after[node.Title]) > 0 {
			add(node, node.Title, hint)
			holders = append(holders, node)
		} else {
			former = append(former, node.Key+"/"+scene.KeyOf(name))
		}
	}
	for _, node := range holders {
		place := &node.Places[len(node.Places)-1]
		place.Was = append(place.Was, former...)
	}
	if ch.Holders[""] || len(after[""]) > 0 {
		add(&d.sharedNode, "", hint+", to no receiver in particular")
	}
}

func (d *drawing) addPlace(node *scene.Node, s trackedValue, tree nested.Tree) {
	variable := d.Wrappers.OriginalVariable(s.variable)
	tree.Key = variable
	tree.Since = d.log.lastChange(s, d.step)
	if tree.Layout == nested.Fields {
		for i := range tree.Members {
			s.field = tree.Members[i].Key
			tree.Members[i].Since = d.log.lastChange(s, d.step)
		}
	}
	if node.Places == nil { // a place is large, and most nodes have one for each variable
		node.Places = make([]scene.Place, 0, min(len(d.after), maxExcerptFields))
	}
	node.Places = append(node.Places, scene.Place{
		Title:     s.variable,
		Tree:      &tree,
		Cells:     d.cellKeys(s.variable, s.process),
		Was:       d.formerPlaces(s),
		Essential: tree.Change != nested.Unchanged || d.isRead(s.variable) || showsOnSmallScreen(node.Places, tree.Layout),
	})
}

// formerPlaces returns the keys under which earlier releases may have drawn this part of a variable, so that
// notes saved then still point at it. It may have been in the shared node, among the messages of another process,
// or at the processes of an earlier guess.
func (d *drawing) formerPlaces(s trackedValue) (was []string) {
	key := "/" + scene.KeyOf(s.variable)
	for _, node := range d.nodes {
		if d.MayBeChannel[s.variable] && d.Channels[s.variable] == nil && !d.hasValueForProcess(s.variable, node.Title) {
			was = append(was, node.Key+key)
		}
	}
	if ch := d.Channels[s.variable]; s.process != "" && (ch == nil || !ch.Holders[""]) {
		was = append(was, trace.SharedKey+key)
	}
	if s.process == "" {
		for _, name := range d.FormerOwners(s.variable) {
			was = append(was, d.ProcessKey(name)+key)
		}
	}
	return was
}

// showsOnSmallScreen reports whether a small screen shows a node's next place even if it has not changed. That
// holds for the first few places, the first sequence and the first list of messages. before has the earlier places.
func showsOnSmallScreen(before []scene.Place, layout nested.Layout) bool {
	if len(before) < maxEssentials {
		return true
	}
	hasLayout := func(p scene.Place) bool { return p.Tree.Layout == layout }
	return (layout == nested.Sequence || layout == nested.Mail) && !slices.ContainsFunc(before, hasLayout)
}

// cellKeys returns the keys of the cells that have the part of a variable at one node.
func (d *drawing) cellKeys(variable, process string) []string {
	owners := []string{infer.NoProcess}
	switch {
	case d.IsPerProcess[variable] && d.Has(process) && d.HasCell(variable, process):
		owners = []string{process}
	case d.IsPerProcess[variable]:
		owners = slices.DeleteFunc(slices.Clone(d.Names), func(name string) bool { return !d.HasCell(variable, name) })
	}
	keys := make([]string, len(owners))
	for i, owner := range owners {
		keys[i] = d.ProcessKey(owner) + "/" + d.VariableKey(variable)
	}
	return keys
}

// describeEntry returns the text of a message with its copies and its ends, on one line.
func describeEntry(l infer.Message, text string) string {
	return describeMessage(l.RouteText(), l.Copies, text)
}

func describeMessage(route string, copies int, text string) string {
	if copies > 1 {
		text = fmt.Sprintf("%d × %s", copies, text)
	}
	if route != "" {
		return route + ": " + text
	}
	return text
}
