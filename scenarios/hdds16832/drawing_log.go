package hdds16832

import (
	"fmt"
	"strconv"

	"interleave/engine/ozone/ha"
	"interleave/engine/scene"
)

func (m *model) drawLog(s *state, x int8, b omFlags) scene.Place {
	n := &s.ring[x]
	o := &s.oms[x]
	key := omKeys[x]
	log := s.ring.DrawLog(omKeys, x, m.maxEntries)
	log.Essential = true
	log.Hint = m.logHint(s, x)
	log.Data = n.LogData(m.maxEntries, scene.Progress{Index: int(o.applied), Behind: "applied fewer", Volatile: true})
	if m.indexesPerWrite > 1 || m.indexesPerConf > 1 {
		log.Data.Unit[0] = "" // A slot stands for several entries.
	}
	log.Cells = []string{key + "/last", key + "/purged", key + "/log-start", key + "/database"}
	for _, leader := range omKeys {
		log.Cells = append(log.Cells, leader+"/match/"+key)
	}
	for i := int8(1); i <= m.maxEntries; i++ {
		item := &log.Items[i-1]
		if l := s.leader(); b.log != scene.NoFlag {
			next := s.ring.Match(l, x) + 1
			isMissing := next > n.Last && next <= i && i <= s.ring[l].Last
			item.Flag = b.log.If(i == next || isMissing)
		}
		if i > n.Last {
			if m.indexesPerWrite > 1 { // nobody knows yet which index the entry will end at
				item.Text = ""
			}
			continue
		}
		item.Text = strconv.Itoa(m.logIndex(n, i))
		item.Sub = s.entryLabel(x, i)
		item.Cells = append(item.Cells, "log/"+strconv.Itoa(int(i)))
		if i > n.Purged && i <= max(o.applied, o.flushed) { // The model flushes a write as it applies it.
			item.Look = scene.Applied
		}
	}
	commit := n.DrawCommit(key, o.process == down, m.logIndex)
	commit.Flag = b.commit
	log.Marks = []scene.Mark{
		commit,
		{Label: "applied " + m.appliedIndexValue(s, o.applied), Term: "Apply", Through: int(o.applied), Cells: []string{key + "/applied"}},
	}
	return log
}

// lastCheckpointMark returns the last checkpoint that an OM has downloaded. The state forgets it
// when the install is complete, and then has only purged entries.
func lastCheckpointMark(s *state, x int8, c scene.Context) scene.Mark {
	const roomForSource = 5 // slots
	install := s.oms[x].install
	for step := c.Step - 1; install.Status != ha.Downloaded; step-- {
		if step < 0 || c.StateAt == nil || s.oms[x].flushed == 0 {
			return scene.Mark{}
		}
		install = c.StateAt(step).(state).oms[x].install
	}
	cover := scene.Mark{Label: "checkpoint", Through: int(install.Index)}
	if cover.Through >= roomForSource {
		cover.Label += " from " + omTitles[install.From]
	}
	return cover
}

const electionLabel = "start"

// entryLabel returns the label of entry i in the log of OM x: "start" after an election, "join" or "exit" for a
// change of members, or the name of a write. An entry that the leader will overwrite is labelled "stale".
func (s *state) entryLabel(x, i int8) string {
	n := &s.ring[x]
	l := s.leader()
	switch {
	case l >= 0 && i > s.ring.Match(l, x):
		return "stale"
	case !n.At(i).Conf():
		return "w" + strconv.Itoa(n.Between(0, i))
	}
	for earlier := i - 1; earlier > 0; earlier-- {
		if before := n.At(earlier); before.Conf() && before.Ring != n.At(i).Ring {
			if n.At(i).Ring.Len() < before.Ring.Len() {
				return "exit"
			}
			return "join"
		} else if before.Conf() {
			break
		}
	}
	return electionLabel
}

// logHint says why a log has a gap, why it is not applied, or where its snapshot is.
func (m *model) logHint(s *state, x int8) string {
	n := &s.ring[x]
	l := s.leader()
	isUpWithLeader := l >= 0 && s.oms[x].process == up
	switch {
	case s.oms[x].install.Status == ha.Downloaded:
		return "checkpoint not installed yet"
	case isUpWithLeader && s.ring.Behind(l, x):
		return fmt.Sprintf("needs %d, which %s has purged", m.logIndex(n, s.ring.Match(l, x))+1, omTitles[l])
	case isUpWithLeader && l != x && s.ring.Match(l, x) == s.ring[l].Last && n.Commit < s.ring[l].Commit:
		return "complete, awaits the commit index"
	case n.Snapshot > n.Purged:
		return fmt.Sprintf("Ratis snapshot at %d", m.logIndex(n, n.Snapshot))
	}
	return ""
}
