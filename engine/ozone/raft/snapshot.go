package raft

import "interleave/engine"

// Behind reports whether follower f needs an entry that leader l has purged. Appending entries can then no
// longer bring f up to date.
func (r *Ring) Behind(l, f int8) bool {
	return r[l].Role == Leader && l != f && r[l].Members().Has(f) && r.Match(l, f) < r[l].Purged
}

// Previous decides whether a leader can name the previous entry, which every append must do. The leader finds that
// entry in its log, or as the last entry of its database. Otherwise it cannot name the entry
// (LogAppender.getPrevious).
type Previous struct {
	Database int8 // the last entry of the leader's database
	// Notifies means that a leader which does not find the entry notifies instead of appending
	// (LogAppender.shouldInstallSnapshot, since RATIS-2487). Otherwise the model appends anyway, which
	// older versions of Ratis could not.
	Notifies bool
	// SparesInstalled means that the leader needs no previous entry for a follower whose own snapshot ends with
	// that entry (RATIS-2500). Ratis learns this from the answer to a notification, and the model knows it at once.
	SparesInstalled bool
}

// Orphan reports whether leader l notifies follower f only because it has purged the entry before the
// next one that f needs.
func (r *Ring) Orphan(l, f int8, p Previous) bool {
	purged := r[l].Purged
	if !p.Notifies || purged <= 0 {
		return false
	}
	if p.SparesInstalled && r.Installed(l, f) {
		return false
	}
	hasEntryToSend := purged < r[l].Last
	isInDatabase := purged == p.Database
	return hasEntryToSend && !isInDatabase && purged == r.Match(l, f)
}

// BlocksNotify returns why leader l does not tell follower f to install a snapshot. It does so only if
// it has purged the next entry that f needs, or if [Ring.Orphan] is true.
func (r *Ring) BlocksNotify(l, f int8, p Previous) engine.Reason {
	if why := r.blocksAppend(l, f); !why.Well() {
		return why
	}
	if next := r.Next(l, f); next >= r[l].Start() && !r.Orphan(l, f, p) {
		return engine.Because("{0:om} still has entry {2}, which {1:om} needs", int(l), int(f), int(next))
	}
	return engine.Reason{}
}

// Installed reports whether follower f answers a notification with ALREADY_INSTALLED. It does so if there is no gap
// between its own snapshot and the start of the leader's log.
func (r *Ring) Installed(l, f int8) bool {
	return r[f].Snapshot > 0 && r[f].Snapshot+1 >= r[l].Start()
}

// Notify gives follower f the term that comes with a notification of leader l.
func (r *Ring) Notify(l, f int8) { r[f].adoptTerm(r[l].Term) }

// Snap records that the node has taken a snapshot which ends at an index.
func (n *Node) Snap(index int8) { n.Snapshot = index }

// Purge drops the log through an index.
func (n *Node) Purge(through int8) { n.Purged = through }

// Reset makes the log of member f begin after a checkpoint that ends at index. It copies the entries that the
// checkpoint covers from the most up-to-date log, and marks them as purged.
func (r *Ring) Reset(f, index int8) {
	from := r[r.Newest()]
	n := &r[f]
	n.truncate(0)
	copy(n.Entries[:index], from.Entries[:index])
	n.Last = index
	n.Commit = index
	n.Snapshot = index
	n.Purged = index
}

// Stop loses what is not on disk: the role and the commit index.
func (n *Node) Stop() {
	n.Role = Follower
	n.Commit = 0
}

// Resume restarts member x, whose database has the entries up to the index database. These entries count as
// committed. If the log of x lacks any of them, the log is reset to begin after them.
func (r *Ring) Resume(x, database int8) {
	if Common(&r[x], &r[r.Newest()]) < database {
		r.Reset(x, database)
	}
	r[x].Commit = database
}
