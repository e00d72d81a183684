package raft

import (
	"fmt"
	"strconv"

	"interleave/engine/scene"
)

// DrawNode returns the node of a running member, with its role and term but without places.
func (n *Node) DrawNode(key string) scene.Node {
	return scene.Node{Key: key, Role: fmt.Sprintf("%s · term %d", n.Role, n.Term), Leads: n.Role == Leader}
}

// EntryID returns the ID of entry i in the drawn log of the member with a key. An entry that
// replaces one of another term has another ID.
func (n *Node) EntryID(key string, i int8) string {
	return fmt.Sprintf("%s/log/%d@%d", key, i, n.At(i).Term)
}

// DrawLog returns the log of member x as a row of slots, which show the cells KEY/log/1 and so on.
// keys has the component keys of all members.
//
// A follower's entry slides in from the leader's log, and a leader's transaction from the node
// "client". The caller adds what each entry is, how far it has been applied, and the marks.
func (r *Ring) DrawLog(keys []string, x, slots int8) scene.Place {
	n := &r[x]
	key := keys[x]
	log := scene.Place{Title: "Raft log", Term: "Log", Items: make([]scene.Item, slots)}
	for i := int8(1); i <= slots; i++ {
		item := &log.Items[i-1]
		item.Text = strconv.Itoa(int(i))
		item.Cells = []string{key + "/log/" + item.Text}
		if i > n.Last {
			item.Look = scene.Absent
			continue
		}
		item.ID = n.EntryID(key, i)
		item.Uncommitted = i > n.Commit
		if i <= n.Purged {
			item.Look = scene.Deleted
		}
		switch leader := r.LeaderOf(x); {
		case leader >= 0 && leader != x:
			item.From = n.EntryID(keys[leader], i)
		case leader == x && !n.At(i).Conf():
			item.From = "client"
		}
	}
	return log
}

// DrawCommit returns the mark of the commit index, which shows the cells KEY/commit and KEY/state.
// A member that has crashed has lost that index.
func (n *Node) DrawCommit(key string, crashed bool, index Numbering) scene.Mark {
	mark := scene.Mark{Label: "commit index lost", Term: "Commit", Through: int(n.Commit), Cells: []string{key + "/commit", key + "/state"}}
	if !crashed {
		mark.Label = fmt.Sprintf("committed %d", index(n, n.Commit))
	}
	return mark
}

// LogData returns what the page needs to compare the first slots entries of this log with other logs. Two entries
// are equal if their terms are, and a purged entry counts as held. The commit index is appended to progress.
func (n *Node) LogData(slots int8, progress ...scene.Progress) *scene.Data {
	terms := make([]string, slots)
	for i := range min(slots, n.Last) {
		terms[i] = strconv.Itoa(int(n.At(i + 1).Term))
	}
	commit := scene.Progress{Index: int(n.Commit), Behind: "committed fewer", Volatile: true}
	return &scene.Data{Content: terms, Position: int(n.Commit), Unit: [2]string{"entry", "entries"}, Progress: append(progress, commit)}
}
