package hdds17579

import (
	"cmp"
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/ozone/raft"
	"interleave/engine/sentences"
	"interleave/scenarios/kit"
)

// timeline shows whether a leader reports ready and serves a read before it has applied its backlog.
func (m *model) timeline() engine.Timeline[state] {
	return engine.Timeline[state]{
		Names: map[string]string{
			"elect":          "Elected",
			"step-down":      "Steps down",
			"service-start":  "Starts service",
			"service-submit": "Service submits",
			"pause":          "Pauses flush",
			"unpause":        "Resumes flush",
			"cut":            "Partitioned",
			"heal":           "Reconnects",
			"crash":          "Crashes",
			"restart":        "Restarts",
		},
		KeyEvent: m.keyEvent, MessageLabel: m.messageLabel,
		Window:   "an acknowledged write is unapplied",
		Nodes:    omArgs,
		InWindow: m.lacksAckedWrite,
		Values: []engine.MainValue{
			{Key: "executed", Label: "OM applied"}, {Key: "ratis-applied", Label: "Ratis applied"},
			{Key: "commit", Label: "Commit index"}, {Key: "status", Label: "Leader status"},
		},
	}
}

func (m *model) lacksAckedWrite(s *state, x int8) bool {
	return m.applying.Has(x) && s.oms[x].Executed < s.client.acked.last()
}

func (m *model) keyEvent(t engine.Transition[state]) engine.KeyEvent {
	x := t.At[0]
	was := t.Before
	is := t.After
	name := omArgs[x].Name
	key := engine.KeyEvent{Node: name}
	continuesRead := t.Action == "index" || t.Action == "serve" || t.Action == "timeout"
	switch {
	case t.Action == "read", continuesRead && !is.client.read.isOpen():
		return m.readKeyEvent(is)
	case t.Action == "stall":
		key.Name = fmt.Sprint("Locks b", t.At[1]+1)
		key.Caption = fmt.Sprintf("A lock blocks writes to bucket b%d on %s", t.At[1]+1, name)
	case t.Action == "release":
		key.Name = fmt.Sprint("Unlocks b", t.At[1]+1)
		key.Caption = fmt.Sprintf("%s unlocks bucket b%d", name, t.At[1]+1)
	case t.Action == "elect":
		key.Caption = name + " becomes the leader" + m.describeBacklog(is, x)
	case t.Action == "write" && !was.hasAppliedEarlierTerms(x):
		key.Name = "Admits write"
		key.Caption = name + " takes a new write before applying the earlier ones"
	case t.Action == "write" && m.writesNeedBucket && lastEarlierWrite(&was.ring[x]) > 0:
		key.Name = "Admits write"
		key.Caption = name + " takes a new write after applying the earlier ones"
	case is.client.acked != was.client.acked:
		write := m.writeAt(&is.ring[x], (is.client.acked &^ was.client.acked).last())
		key.Name = fmt.Sprint("Acks w", write)
		key.Caption = name + " acknowledges write " + writeName(write)
		if m.hasOnlyOneWrite() {
			key.Caption = name + " has committed w1, and acknowledges it"
		}
		key.Caption += kit.Only(m.setup.Is("stall", "on") && !m.writesNeedBucket, fmt.Sprint(", to bucket b", bucketOf(write)+1))
		key.Subject = "client/acked"
		key.From = logCell(x, (is.client.acked &^ was.client.acked).last())
	case m.hasOnlyOneWrite() && is.ring[x].Term == 1 && (t.Action == "write" || t.Action == "replicate"):
		return m.firstWriteKeyEvent(t)
	case t.Action == "hand" && m.queuesEarlierWrite(is, x):
		write := writeName(m.writeAt(&is.ring[x], is.oms[x].Handed))
		key.Name = "Queues " + write
		key.Caption = "Ratis queues " + write + " on " + name + ", and already counts it as applied"
		key.Subject = name + "/" + write
	case m.reportsReady(is, x) && !m.reportsReady(was, x) && !is.hasAppliedEarlierTerms(x):
		key.Name = "Reports ready"
		key.Caption = name + " reports ready, with " + listWrites(m.unappliedWrites(is, x)) + " still queued"
		key.Subject = name + "/status"
		key.DecidedBy = m.findReadinessCell(x)
	case m.reportsReady(is, x) && !m.reportsReady(was, x):
		key.Name = "Reports ready"
		key.Caption = name + kit.Only(t.Action == "flush", " has flushed, and now") + " reports ready"
		key.Subject = name + "/status"
		key.DecidedBy = m.findReadinessCell(x)
	case t.Action == "conf" && is.leader() == x && is.oms[x].Handed == is.ring[x].StartIndex() && !m.reportsReady(is, x):
		key.Name = "Not ready yet"
		key.Subject = name + "/status"
		key.DecidedBy = m.findReadinessCell(x)
		key.Caption = name + " does not report ready yet" + m.describeBacklog(is, x)
	case t.Action == "flush" && m.isIdleNotReady(is, x):
		key.Name = "Still not ready"
		key.Subject = name + "/status"
		key.DecidedBy = m.findReadinessCell(x)
		key.Caption = name + " has flushed everything, but does not report ready"
	case t.Action == "apply" && m.lacksAckedWrite(was, x) && !m.lacksAckedWrite(is, x):
		write := m.writeAt(&is.ring[x], is.oms[x].Executed)
		key.Name = fmt.Sprint("Applies w", write)
		key.Caption = fmt.Sprintf("%s applies w%d, the last acknowledged write that it lacked", name, write)
		key.Subject = name + "/key/" + writeName(write)
	}
	return key
}

// hasOnlyOneWrite reports whether the run is short enough to show how its write is replicated.
func (m *model) hasOnlyOneWrite() bool { return m.setup.Is("before", "1") && m.setup.Is("after", "0") }

// firstWriteKeyEvent follows the write w1 into the logs of om1 and om2. Its acknowledgement tells of the commit.
func (m *model) firstWriteKeyEvent(t engine.Transition[state]) engine.KeyEvent {
	const entry = 2 // it follows the leader's startup entry
	x := t.At[0]
	name := omArgs[x].Name
	key := engine.KeyEvent{Node: name}
	switch {
	case t.Action == "write":
		key.Name = "Logs w1"
		key.Caption = name + " appends write w1 to its Raft log"
		key.Subject = logCell(x, entry)
	case t.Action == "replicate" && t.At[1] == om2 && t.Before.ring[om2].Last < entry && t.After.ring[om2].Last >= entry:
		key.Node = omArgs[om2].Name
		key.Name = "Gets w1"
		key.Caption = name + " replicates w1 to " + key.Node
		key.Subject = logCell(om2, entry)
		key.From = logCell(x, entry)
	}
	return key
}

func logCell(x, entry int8) string { return fmt.Sprint(omArgs[x].Name, "/log/", entry) }

// queuesEarlierWrite reports whether a new leader has just queued the last write of an earlier term.
func (m *model) queuesEarlierWrite(s *state, x int8) bool {
	return s.leader() == x && m.lacksAckedWrite(s, x) && s.oms[x].Handed == lastEarlierWrite(&s.ring[x])
}

// findReadinessCell returns the index that decides whether leader x reports ready.
func (m *model) findReadinessCell(x int8) string {
	switch v := m.versions[x]; {
	case v.NeedsTerm || v.NeedsIndex:
		return omArgs[x].Name + "/applied"
	case v.StartupWaits || v.CallbackWaits:
		return omArgs[x].Name + "/executed"
	}
	return omArgs[x].Name + "/ratis-applied"
}

// readKeyEvent names what has become of the client's read, on the OM that it was sent to.
func (m *model) readKeyEvent(s *state) engine.KeyEvent {
	r := &s.client.read
	key := engine.KeyEvent{Node: omArgs[r.om].Name, Subject: "client/read"}
	label := "Read"
	request := "the client’s read"
	read := "a read"
	if m.namesReadModes() {
		label = sentences.Capitalize(modeNames[r.mode])
		request = modeArgs[r.mode].Title
		read = modeArgs[r.mode].Title
	}
	server := key.Node + kit.Only(s.ring[r.om].Role != raft.Leader, ", a follower,")
	missed := m.answeredWrites(s, r, r.foundThrough, s.client.acked.last())
	found := m.answeredWrites(s, r, 0, r.foundThrough)
	visible, _, locked := m.lookupKeys(s, r)
	result := "answered"
	answers := server + " answers " + read
	key.Caption = server + " answers " + request
	switch {
	case r.isOpen():
		result = "waits"
		key.Caption = server + " passes " + request + " to Ratis" + kit.Only(!m.mayOutlastReelection(s), ", where it waits")
	case r.rejection == notLeader:
		result = "refused"
		key.Caption = key.Node + " is not the leader, and refuses " + request
	case r.rejection == notReady:
		result = "refused"
		key.Caption = key.Node + " is not ready, and refuses " + request
	case r.phase == rejected:
		result = "failed"
		key.Caption = key.Node + " gives up on " + request + ", which has waited in Ratis"
	case missed.len() == 1:
		result = listWrites(missed) + " missing"
		key.Caption = answers + ": " + listWrites(missed) + " does not exist"
		key.NamesFailure = true
	case missed.len() > 1:
		result = fmt.Sprint(missed.len(), " writes missing")
		key.Caption = answers + ": " + listWrites(missed) + " do not exist"
		key.NamesFailure = true
	case found.len() > 0 && r.foundThrough >= s.client.acked.last():
		result = "found"
		key.Caption = answers + ", and finds " + listWrites(found)
	case visible == nil && locked != nil:
		result = "blocked"
		key.Caption = "A lock on " + key.Node + " blocks " + request + " of " + writeList(locked)
	}
	key.Name = label + ": " + result
	key.DecidedBy = key.Node + "/status"
	if deciding := cmp.Or(missed, found); deciding.len() > 0 && r.phase != rejected && !r.isOpen() {
		first, _ := deciding.bounds()
		key.DecidedBy = key.Node + "/key/" + writeName(int8(first))
	}
	return key
}

// mayOutlastReelection reports whether the client's read is a leader-only one at a deposed leader that can lead again.
// Such a read survives only if its thread stalls before Ratis sees it, because a leader that steps down fails the
// reads that wait for its heartbeats.
func (m *model) mayOutlastReelection(s *state) bool {
	r := &s.client.read
	highestTerm := max(s.ring[om1].Term, s.ring[om2].Term, s.ring[om3].Term)
	isDeposed := s.ring[r.om].Term < highestTerm
	return r.mode == om.LeaderOnly && isDeposed && highestTerm < m.maxTerms
}

// namesReadModes reports whether a client can send another read than the default one. What the patch
// covers depends on the kind.
func (m *model) namesReadModes() bool { return m.readModes != [om.Modes]bool{om.DefaultRead: true} }

// unappliedWrites returns the writes of earlier terms that leader x has not applied.
func (m *model) unappliedWrites(s *state, x int8) (writes writeSet) {
	o, n := s.omAndLog(x)
	for i := o.Executed + 1; i <= lastEarlierWrite(n); i++ {
		if write := m.writeAt(n, i); write > 0 {
			writes.add(write)
		}
	}
	return writes
}

// describeBacklog returns the end of a caption on what leader x has yet to apply, or "".
func (m *model) describeBacklog(s *state, x int8) string {
	writes := m.unappliedWrites(s, x)
	o := &s.oms[x]
	first, _ := writes.bounds()
	switch {
	case writes == 0:
		return ""
	case o.Handed >= lastEarlierWrite(&s.ring[x]) && o.lockedBuckets.has(bucketOf(int8(first))):
		return ", with " + listWrites(writes) + " queued behind the lock"
	}
	return ", with " + listWrites(writes) + " still to apply"
}

// listWrites returns "w1", "w1 and w2" or "3 writes".
func listWrites(writes writeSet) string {
	switch first, last := writes.bounds(); writes.len() {
	case 1:
		return fmt.Sprint("w", first)
	case 2:
		return fmt.Sprintf("w%d and w%d", first, last)
	}
	return fmt.Sprint(writes.len(), " writes")
}
