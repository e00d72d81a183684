package hdds16832

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"interleave/engine"
	"interleave/engine/ozone/ha"
	"interleave/engine/ozone/raft"
	"interleave/engine/scene"
	"interleave/scenarios/kit"
)

// drawScene returns the scene of a state: the client above the three OMs.
func (m *model) drawScene(s *state, c scene.Context) scene.Scene {
	nodes := []scene.Node{m.drawClient(s, c)}
	for x := range int8(oms) {
		nodes = append(nodes, m.drawOM(s, x, c))
	}
	return scene.Scene{Nodes: nodes, Arrows: failedDownloads(s, c), Outlook: m.sceneCaption(s)}
}

// failedDownloads returns an arrow for each download that has just failed. It is no message: an OM
// whose provider lacks the leader has no address to send a request to.
func failedDownloads(s *state, c scene.Context) []scene.Arrow {
	var arrows []scene.Arrow
	for x := range int8(oms) {
		o := &s.oms[x]
		tried := o.install
		if tried.Status != ha.Failed && c.StateAt != nil && c.Step > 0 && o.process == up {
			tried = c.StateAt(c.Step - 1).(state).oms[x].install
		}
		if tried.Status != ha.Failed && (tried.Status != ha.Queued || o.install.Status != ha.Unavailable) {
			continue
		}
		text := "✕ download fails"
		if !o.members.Provider.Has(tried.From) {
			text += ": no address for " + omTitles[tried.From]
		}
		arrows = append(arrows, scene.Arrow{From: omKeys[x], To: omKeys[tried.From], Text: text, Fails: true})
	}
	return arrows
}

func (m *model) drawClient(s *state, c scene.Context) scene.Node {
	acknowledged, sent := s.writeProgress()
	var cells []string
	for k := 1; k <= m.maxWrites(); k++ {
		cells = append(cells, "client/write/"+strconv.Itoa(k))
	}
	waiting := scene.Item{Text: formatWriteRange(acknowledged+1, sent), Cells: cells}
	if sent > acknowledged {
		waiting.Look = scene.Blocked
		waiting.Flag = scene.Harm.If(c.IsBroken("one-failure-tolerated"))
	}
	places := []scene.Place{
		scene.ValuePlace("Acknowledged", scene.Item{Text: formatWriteRange(1, acknowledged), Cells: cells}),
		scene.ValuePlace("Waiting", waiting),
	}
	for i := range places {
		places[i].Essential = true
	}
	return scene.Node{Key: "client", Size: scene.Outside, Places: places}
}

// formatWriteRange names the writes with the numbers first to last.
func formatWriteRange(first, last int) string {
	switch {
	case first > last:
		return "none"
	case first == last:
		return fmt.Sprintf("write w%d", first)
	case first+1 == last:
		return fmt.Sprintf("w%d, w%d", first, last)
	}
	return fmt.Sprintf("w%d to w%d", first, last)
}

func (m *model) drawOM(s *state, x int8, c scene.Context) scene.Node {
	o := &s.oms[x]
	key := omKeys[x]
	node := s.ring[x].DrawNode(key)
	node.Condition = s.nodeCondition(x)
	if o.process != up {
		node.Role = ""
		node.Leads = false
	}
	node.Uncompared = node.Condition == scene.Stopped || node.Condition == scene.NotStarted // it is not in the ring
	blame := m.failureAndCauseFlags(s, x, c)
	peers, provider := o.members.DrawPeers(&m.rules[x], func(peer int8) scene.Flag {
		if blame.strandedByProvider && peer == s.leader() {
			return scene.Cause
		}
		return scene.Harm.If(c.IsBroken("provider-mirrors-peers"))
	})
	if o.hasDroppedSource() {
		markRemovedPeer(&provider, omTitles[o.install.From], scene.Cause.If(blame.install == scene.Harm))
	}
	namePeersInOneLine(&peers)
	namePeersInOneLine(&provider)
	install := o.install.Draw(&m.rules[x], blame.install)
	// The cell of the install does not tell whether the checkpoint has arrived. These two do.
	install.Cells = []string{key + "/database", key + "/last"}
	if failures := c.Tallies[key+"/error-lines"]; failures > 0 && o.install.Status == ha.Idle && blame.strandedByProvider {
		install.Hint = fmt.Sprint("after ", failures, " failure", kit.Only(failures > 1, "s"))
	}
	errors := scene.ValuePlace("ERROR lines", scene.Item{
		Text:  strconv.Itoa(c.Tallies[key+"/error-lines"]),
		Cells: []string{key + "/error-lines"},
	})

	for _, p := range []*scene.Place{&peers, &provider, &install} {
		p.Essential = true
		p.Compare = scene.CompareNever
		p.Placement = scene.InRow
	}
	provider.Main = blame.strandedByProvider
	log := m.drawLog(s, x, blame)
	log.Cover = lastCheckpointMark(s, x, c)
	log.Placement = scene.InRow
	writes := drawWrites(s, x, log, blame.writes)
	writes.Span = scene.Columns / 2
	errors.Span = scene.Columns / 3
	node.Places = []scene.Place{peers, provider, log, install, writes, errors}
	if !m.startsAlone { // these runs are about plain replication
		node.Places = append(node.Places, drawData(s, x, writes))
	}
	return node
}

// drawData names the writes that an OM has applied.
func drawData(s *state, x int8, writes scene.Place) scene.Place {
	item := scene.Item{Text: "empty", Look: scene.Absent, Cells: append([]string{omKeys[x] + "/applied"}, writes.Items[0].Cells...)}
	if count := min(s.countWrites(x), s.ring[s.ring.Newest()].Between(0, s.oms[x].applied)); count > 0 {
		item.Text = formatWriteRange(1, count)
		item.Look = scene.Memory
	}
	place := scene.ValuePlace("Data", item)
	place.Compare = scene.CompareNever
	return place
}

// markRemovedPeer draws a peer that a list has lost as missing, and not as one that is unknown yet.
func markRemovedPeer(list *scene.Place, title string, flag scene.Flag) {
	item := &list.Items[slices.IndexFunc(list.Items, func(item scene.Item) bool { return item.Text == title })]
	item.Sub = "removed"
	item.Flag = flag
}

// namePeersInOneLine shortens each peer in a list to one line, such as "om2", or "no om2" if it is missing. A peer
// that is not known yet is shown as a dash.
func namePeersInOneLine(list *scene.Place) {
	list.Hint = ""
	for i := range list.Items {
		item := &list.Items[i]
		if item.Look == scene.Absent {
			item.Text = cmp.Or(kit.Only(item.Sub != "", "no "+item.Text), "–")
		}
		item.Sub = ""
	}
}

// drawWrites names the writes that an OM has, in its log or from a checkpoint. The result does not depend on how
// many of these writes the OM has purged or applied.
func drawWrites(s *state, x int8, log scene.Place, flag scene.Flag) scene.Place {
	count := s.countWrites(x)
	item := scene.Item{Text: formatWriteRange(1, count), Flag: flag, Cells: slices.Clone(log.Cells)}
	for _, entry := range log.Items {
		item.Cells = append(item.Cells, entry.Cells...)
	}
	place := scene.ValuePlace("Has writes", item)
	place.Key = "writes-here"
	place.Essential = true
	place.Ticked = true
	place.Data = &scene.Data{Kind: scene.Counters, Counts: []int{count}}
	return place
}

func (s *state) countWrites(x int8) int {
	last := s.ring[x].Last
	if l := s.leader(); l >= 0 {
		last = s.ring.Match(l, x) // stale entries do not count
	}
	return max(s.ring[x].Between(0, last), s.ring[s.ring.Newest()].Between(0, s.oms[x].flushed))
}

func (s *state) nodeCondition(x int8) scene.Condition {
	switch process := s.oms[x].process; {
	case process == down:
		return scene.Crashed
	case process == notStarted && s.wasMember(x):
		return scene.Stopped
	case process == notStarted:
		return scene.NotStarted
	case s.partitioned.Has(x):
		return scene.Partitioned
	}
	return scene.Running
}

// wasMember reports whether an OM has been decommissioned.
func (s *state) wasMember(x int8) bool {
	n := &s.ring[s.ring.Newest()]
	return !s.config.Has(x) && slices.ContainsFunc(n.Entries[:n.Last], func(e raft.Entry) bool { return e.Ring.Has(x) })
}

// omFlags says which parts of one OM are drawn as a failure or its cause.
type omFlags struct {
	writes, log, commit, install scene.Flag
	// strandedByProvider is true if the OM cannot catch up because its provider lacks the leader.
	strandedByProvider bool
}

// failureAndCauseFlags returns which parts of OM x to flag as a failure or a cause, given the violated properties.
func (m *model) failureAndCauseFlags(s *state, x int8, c scene.Context) omFlags {
	o := &s.oms[x]
	l := s.leader()
	b := omFlags{install: scene.Harm.If(o.install.Status == ha.Failed && c.IsBroken("no-unhandled-error"))}
	if l < 0 || o.process != up {
		return b
	}
	hangs := c.IsBroken("one-failure-tolerated")
	if x == l {
		b.commit = scene.Harm.If(hangs)
		return b
	}
	b.strandedByProvider = s.needsCheckpoint(x) && o.missingPeers().Has(l) && len(c.Broken) > 0
	stuck := c.IsBroken("catch-up") && (s.needsCheckpoint(x) || s.ring.Orphan(l, x, m.previousEntry(s, l)))
	failure := scene.Harm.If(stuck || b.strandedByProvider)
	lacksWrites := s.countWrites(x) < s.countWrites(l)
	b.writes = failure.If(lacksWrites)
	b.log = failure.If(!lacksWrites || b.install == scene.NoFlag)
	if b.install == scene.NoFlag && !b.strandedByProvider {
		b.install = scene.Cause.If(stuck || hangs && o.install.Busy(&m.rules[x]))
	}
	return b
}

// sceneCaption says how far an OM is with catching up by a checkpoint.
func (m *model) sceneCaption(s *state) string {
	l := s.leader()
	if l < 0 {
		if s.running() != 0 {
			return "No OM leads."
		}
		return kit.Only(s.oms[om1].process == notStarted, "No OM is running yet.")
	}
	for x := range int8(oms) {
		o := &s.oms[x]
		if x == l || o.process != up || !s.areConnected(l, x) {
			continue
		}
		switch {
		case o.install.Status == ha.Downloaded && m.blocksCompleteInstall(s, engine.At{x}).Well():
			return fmt.Sprintf("%s has the checkpoint, and has yet to complete the install.", omTitles[x])
		case o.install.Status == ha.Downloaded:
			return fmt.Sprintf("%s rejects entries until a notification completes its install, but %s sends none.", omTitles[x], omTitles[l])
		case s.ring[l].Members().Has(x) && s.ring.Orphan(l, x, m.previousEntry(s, l)):
			return fmt.Sprintf("%s cannot send %s its next entry, because it has purged the one before.", omTitles[l], omTitles[x])
		case s.needsCheckpoint(x):
			return fmt.Sprintf("%s needs a checkpoint, because %s has purged entries that it lacks.", omTitles[x], omTitles[l])
		}
	}
	behind := firstOM(func(x int8) bool { return s.oms[x].process != notStarted && s.oms[x].applied < s.oms[l].applied })
	for x := range int8(oms) {
		if o := &s.oms[x]; x != l && o.install.Status == ha.Installed && o.applied == s.oms[l].applied && behind >= 0 {
			const format = "%s has installed a checkpoint and caught up with %s, and %s has applied less."
			return fmt.Sprintf(format, omTitles[x], omTitles[l], omTitles[behind])
		}
	}
	if firstOM(func(x int8) bool { return x != l && s.oms[x].process != notStarted }) < 0 {
		return omTitles[l] + " is the only OM."
	}
	return ""
}

// compareOMs compares what the OMs that have started have applied, and then their logs.
func (m *model) compareOMs(s *state) engine.Reason {
	ahead, behind := int8(-1), int8(-1)
	for x := range int8(oms) {
		if s.oms[x].process == notStarted {
			continue
		}
		if ahead < 0 || s.oms[x].applied > s.oms[ahead].applied {
			ahead = x
		}
		if behind < 0 || s.oms[x].applied < s.oms[behind].applied {
			behind = x
		}
	}
	if ahead < 0 {
		return engine.Reason{}
	}
	newest := s.ring.Newest()
	n := &s.ring[newest]
	switch most, least := m.logIndex(n, s.oms[ahead].applied), m.logIndex(n, s.oms[behind].applied); {
	case least < most && s.oms[behind].process == down:
		return engine.Because("{0:om} has applied up to entry {1}, and {2:om} is down", int(ahead), most, int(behind))
	case least == 0 && most > 0:
		return engine.Because("{0:om} has applied up to entry {1}, {2:om} nothing", int(ahead), most, int(behind))
	case least < most:
		return engine.Because("{0:om} has applied up to entry {1}, {2:om} only up to {3}", int(ahead), most, int(behind), least)
	}
	for x := range int8(oms) {
		if shared := raft.Common(n, &s.ring[x]); s.oms[x].process != notStarted && shared < n.Last {
			format := "{0:om} has entry {1} in its log, {2:om} does not"
			if shared < s.ring[x].Last {
				format = "{0:om} and {2:om} have different entries at index {1}"
			}
			return engine.Because(format, int(newest), m.logIndex(n, shared)+1, int(x))
		}
	}
	return engine.Reason{}
}

// Each constant is appended to the message of a violated property, and names the cells to highlight. A placeholder
// such as {0} stands for an argument of that message.
const (
	highlightProvider           = " @ {0:key}/provider"
	highlightInstallAndProvider = " @ {0:key}/install {0:key}/provider"
	highlightAppliedAndInstall  = " @ {0:key}/applied {0:key}/install"
	highlightEntry              = " @ {1:key}/log/{0}"
	highlightBothEntries        = highlightEntry + " {2:key}/log/{0}"
	highlightLeaderCommit       = " @ {2:key}/commit"
)
