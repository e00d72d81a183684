package hdds16832

import (
	"fmt"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/ha"
	"interleave/engine/ozone/raft"
)

// omPanel shows an OM: its log, whom it takes for its peers, its install, how
// far it has come, and what it knows of the others while it leads.
func (m *model) omPanel(s *state, x int8, t engine.Tallies) engine.Panel {
	n := &s.ring[x]
	o := &s.oms[x]
	name := omKeys[x]
	p := engine.Panel{
		Key: name, Kind: "om", Title: omTitles[x],
		Tables: []engine.Table{
			m.logStrip(s, x),
			peersTable(s, o),
			{Title: "checkpoint", Cells: []engine.Cell{
				{Key: "install", Label: "checkpoint install", Value: o.install.Status.String(), Says: installWords(&o.install), Pinned: true},
				{Key: "attempts", Label: "number of failed installs", Value: strconv.Itoa(t[name+"/attempts"]), Tally: true},
				{Key: "error-lines", Label: "number of ERROR lines", Value: strconv.Itoa(t[name+"/error-lines"]), Tally: true},
			}},
			m.progressTable(s, x),
			{Key: "match", Title: "match index of each follower", Cells: m.followerCells(s, x, "match index of %s", s.ring.Match)},
			{Key: "next", Title: "next index of each follower", Cells: m.followerCells(s, x, "next index of %s", s.ring.Next)},
			processTable(s, x),
		},
	}
	if o.process == up && n.Role == raft.Leader {
		p.Tags = []string{"leader"}
	}
	return p
}

// appliedIndexValue returns the cell value for the index of an entry that an OM has applied. A
// checkpoint may be ahead of the OM's own log, so it looks the entry up in the newest log.
func (m *model) appliedIndexValue(s *state, entry int8) string {
	return strconv.Itoa(m.logIndex(&s.ring[s.ring.Newest()], entry))
}

// peersTable shows the three maps of peers that should agree, and the configuration that they come
// from.
func peersTable(s *state, o *ozoneManager) engine.Table {
	who := providerValue(&o.members)
	says := peersWords(o.members.Provider)
	if !o.members.HasProvider {
		says = "not created yet"
	}
	return engine.Table{Title: "peers", Cells: []engine.Cell{
		{Key: "provider", Label: "snapshot provider's peer list", Value: who, Says: says, List: o.members.HasProvider, Pinned: true},
		{Key: "peers", Label: "peer list", Value: peersValue(o.members.Nodes), Says: peersWords(o.members.Nodes), List: true},
		{Key: "raft-peers", Label: "Ratis server's peer list", Value: peersValue(o.members.Raft), Says: peersWords(o.members.Raft), List: true},
		{Key: "config", Label: "configuration", Value: peersValue(s.config), Says: peersWords(s.config), List: true},
	}}
}

// progressTable shows the log indexes of an OM. A checkpoint may be ahead of its own log, so some are
// looked up in the newest one.
func (m *model) progressTable(s *state, x int8) engine.Table {
	n := &s.ring[x]
	o := &s.oms[x]
	indexCell := func(key, label string, index int) engine.Cell {
		return engine.Cell{Key: key, Label: label, Value: strconv.Itoa(index)}
	}
	newest := &s.ring[s.ring.Newest()]
	applied := indexCell("applied", "applied index", m.logIndex(newest, o.applied))
	applied.Pinned = true
	return engine.Table{Title: "log indexes", Cells: []engine.Cell{
		applied,
		indexCell("commit", "commit index", m.logIndex(n, n.Commit)),
		{Key: "last", Label: "last entry in its log", Value: strconv.Itoa(m.logIndex(n, n.Last))},
		{Key: "log-start", Label: "first entry in its log", Value: strconv.Itoa(m.logIndex(n, n.Purged) + 1)},
		indexCell("purged", "purge index", m.logIndex(n, n.Purged)),
		indexCell("snapshot", "Ratis snapshot index", m.logIndex(n, n.Snapshot)),
		indexCell("database", "flushed index", m.logIndex(newest, o.flushed)),
	}}
}

// processTable shows the process, role, term and connection of an OM. One that is not up has no role.
func processTable(s *state, x int8) engine.Table {
	n := &s.ring[x]
	process := s.oms[x].process
	role := n.Role.String()
	link := "up"
	if process != up {
		role = "-"
	}
	if s.partitioned.Has(x) {
		link = "cut"
	}
	return engine.Table{Title: "process", Cells: []engine.Cell{
		{
			Key:   "state",
			Label: "process",
			Value: process.String(),
			Says:  [...]string{notStarted: "not started", up: "running", down: "down"}[process],
		},
		{Key: "role", Label: "role", Value: role, Says: map[bool]string{true: strings.ToLower(role)}[role != "-"]},
		{Key: "term", Label: "term", Value: strconv.Itoa(int(n.Term))},
		{Key: "link", Label: "connection", Value: link, Says: map[string]string{"up": "connected", "cut": "partitioned"}[link]},
	}}
}

// logStrip shows how far each entry has come on an OM. Its bracket spans the entries that the leader has purged. The
// OM can get a missing entry in that range only from a checkpoint.
func (m *model) logStrip(s *state, x int8) engine.Table {
	n := &s.ring[x]
	o := &s.oms[x]
	l := s.leader()
	t := engine.Table{Key: "log", Title: "log", Shape: engine.Strip}
	if l >= 0 && s.ring[l].Purged > 0 {
		purged := s.ring[l].Purged
		t.Brackets = []engine.Bracket{
			{Label: "purged by " + omTitles[l], Through: int(purged), Broken: s.ring.Behind(l, x) && o.applied < purged},
		}
	}
	for i := int8(1); i <= m.maxEntries; i++ {
		c := engine.Cell{Key: strconv.Itoa(int(i)), Label: fmt.Sprintf("entry %d", i), Value: "-"}
		switch {
		case i <= n.Purged:
			c.Value = "purged"
			c.Says = ""
			c.Slot = engine.SlotDone
		case i <= o.applied:
			c.Value = "applied"
			c.Says = ""
			c.Slot = engine.SlotDone
		case i <= n.Commit:
			c.Value = "committed"
			c.Says = ""
			c.Slot = engine.SlotPart
		case i <= n.Last:
			c.Value = "appended"
			c.Says = "in the log"
			c.Slot = engine.SlotPart
		case l >= 0 && i <= s.ring[l].Purged:
			c.Says = "missing"
			c.Slot = engine.SlotHole // the bracket says who purged it
		}
		t.Cells = append(t.Cells, c)
	}
	return t
}

// followerCells shows an index that leader l keeps for each follower.
func (m *model) followerCells(s *state, l int8, label string, of func(l, f int8) int8) []engine.Cell {
	var cells []engine.Cell
	for f := range int8(oms) {
		c := engine.Cell{Key: omKeys[f], Label: fmt.Sprintf(label, omTitles[f]), Value: "-"}
		if n := &s.ring[l]; f != l && s.oms[l].process == up && n.Role == raft.Leader && n.Members().Has(f) {
			entry := of(l, f)
			c.Value = strconv.Itoa(m.logIndex(n, entry))
			if entry > s.ring.Match(l, f) { // the next one begins after those that match
				c.Value = strconv.Itoa(m.logIndex(n, entry-1) + 1)
			}
		}
		cells = append(cells, c)
	}
	return cells
}

func installWords(i *ha.Install) string {
	switch i.Status {
	case ha.Queued:
		return "requested by the leader"
	case ha.Downloaded:
		return "downloaded, not completed yet"
	case ha.Unavailable:
		return "failed, and handled"
	case ha.Installed:
		return "installed"
	case ha.Idle:
		return "none"
	}
	return ""
}

func providerValue(m *ha.Members) string {
	if !m.HasProvider {
		return "none"
	}
	return peersValue(m.Provider)
}
