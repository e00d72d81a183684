package hdds16810

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

const advanceBCSID = "advanceContainerBcsIdForFullyCoveredRound"

var answerHunk = engine.Hunk{Function: "handleGetContainerChecksumInfo", Lines: []string{
	"send | + reply.bcsid = own container BCSID",
}}

// diffs holds the source diffs of the patch, and of the fix that the report rejects.
var diffs = map[string][]engine.Hunk{
	"cap": {answerHunk, {Function: advanceBCSID, Lines: []string{
		"clean   |   if the round was not clean: return",
		"highest |   bcsid = highest adopted block BCSID",
		"cap     | + if reply has bcsid: bcsid = min(bcsid, reply.bcsid)",
		"raise   |   raise container BCSID to bcsid",
	}}},
	"cap-never": {answerHunk, {Function: advanceBCSID, Lines: []string{
		"clean   |   if the round was not clean: return",
		"highest |   bcsid = highest adopted block BCSID",
		"never   | + if reply has no bcsid: return",
		"cap     | + bcsid = min(bcsid, reply.bcsid)",
		"raise   |   raise container BCSID to bcsid",
	}}},
}

// newCall records a call on datanode i that belongs to the current round of asker.
func (m *model) newCall(s *state, function string, i, asker int8, r *engine.Recorder) *engine.Call {
	call := r.Call(nodeName(i), function)
	call.Subject = fmt.Sprint(asker, s.nodes[asker].task.Peer())
	if s.nodes[i].upgraded {
		call.Version = m.setup.Get("upgrade")
	}
	return call
}

// recordAnswer records whether the answer that asker is about to get has the peer's container BCSID.
func (m *model) recordAnswer(s *state, asker, peer int8, r *engine.Recorder) {
	if r == nil {
		return
	}
	call := m.newCall(s, answerHunk.Function, peer, asker, r)
	task := &s.nodes[asker].task
	switch {
	case task.PeerKnown: // the peer has read it in an earlier step
		call.Ran("send", "%d", task.PeerBCSID)
	case m.version(s, peer).SendsBCSID:
		call.Ran("send", "%d", s.nodes[peer].replica.BCSID)
	}
}

// recordIfNoRaise records the call that decides on a raise, if the round has just done its last repair and will
// raise nothing. That call changes no state, so it has no event of its own.
func (m *model) recordIfNoRaise(s *state, i int8, r *engine.Recorder) {
	if n := &s.nodes[i]; r != nil && !n.task.Pending() {
		if _, why := n.task.Raises(m.version(s, i), &n.replica); !why.Well() {
			m.recordRaise(s, i, r)
		}
	}
}

// recordRaise records what datanode i is about to do with its container BCSID after a round.
func (m *model) recordRaise(s *state, i int8, r *engine.Recorder) {
	if r == nil {
		return
	}
	call := m.newCall(s, advanceBCSID, i, i, r)
	task := &s.nodes[i].task
	own := &s.nodes[i].replica
	v := m.version(s, i)
	call.Ran("clean", "clean")
	if !task.RequireCleanRound().Well() {
		call.Ran("clean", "not clean")
		return
	}
	call.Ran("highest", "%d", task.Adopted)
	switch {
	case v.NeedsBCSID && call.Tested("never", !task.PeerKnown):
		call.Decisive = "never"
		return
	case task.PeerKnown:
		call.Ran("cap", "min(%d, %d)", task.Adopted, task.PeerBCSID)
		if task.Adopted > max(task.PeerBCSID, own.BCSID) {
			call.Decisive = "cap"
			call.Postpones = true
		}
	case v.SendsBCSID:
		call.Ran("cap", "none sent")
	}
	value, why := task.Raises(v, own)
	if !why.Well() {
		call.Ran("raise", "stays %d", own.BCSID)
		return
	}
	call.Ran("raise", "%d → %d", own.BCSID, value)
	if value > s.nodes[task.Peer()-1].replica.BCSID || m.lacksChunkUpTo(own, value) {
		call.Decisive = "raise"
		call.Postpones = false
	}
}

// findRace returns the race behind a failure. It finds the datanode that has raised its BCSID too far, and offers
// the run in which that datanode asks its second peer first.
func findRace(at engine.Moment) engine.Race {
	raised, call := kit.LastDecisiveCall(at, advanceBCSID)
	if call == nil {
		return engine.Race{}
	}
	node := call.Component
	step := kit.LastStep(at.Trace, raised, func(_ int, e engine.EventInfo) bool { return e.Action == "start" && e.Component == node })
	if step == 0 {
		return engine.Race{}
	}
	peers := strings.Split(string(at.Trace.Event(step).Event), ":")[2:]
	peers[0], peers[1] = peers[1], peers[0]
	first := peers[1]
	if peer := &nodeAt(at.Trace, raised, first).replica; slices.Max(peer.Blocks[:]) > peer.BCSID {
		first = "the partly repaired " + first
	}
	fetch := "fetch:" + node + ":" + peers[0]
	return engine.Race{
		Step: step, Text: fmt.Sprintf("%s asks %s first, and only then %s.", node, first, peers[0]), Label: "Ask " + peers[0] + " first",
		Question: fmt.Sprintf("What if %s asks %s first?", node, peers[0]),
		First:    []string{fetch, "serve:" + peers[0] + ":" + node, "start:" + node + ":" + strings.Join(peers, ":")}, Rival: fetch,
		Then: kit.EventsOf(node, "repair", "read-chunk", "put-block", "raise", "write-tree", "fetch", "scan"),
		Answer: func(end engine.Moment) string {
			sawGap := kit.LastStep(end.Trace, end.Step, func(n int, e engine.EventInfo) bool {
				return e.Action == "write-tree" && e.Component == node && !nodeAt(end.Trace, n-1, node).task.RequireCleanRound().Well()
			})
			was, is := nodeAt(end.Trace, step-1, node).replica.BCSID, nodeAt(end.Trace, end.Step, node).replica.BCSID
			return kit.Only(sawGap >= step && is == was, fmt.Sprint("it sees a gap and keeps container BCSID ", is))
		},
	}
}

// nodeAt returns a node at a step, also in a setup that runs beside its unpatched twin.
func nodeAt(t engine.Trace, step int, name string) *node {
	s, isAlone := t.Steps[step].State.(state)
	if !isAlone {
		s = t.Steps[step].State.(statePair).here
	}
	return &s.nodes[kit.IndexOf(nodeArgs, name)]
}

// lacksChunkUpTo reports whether a replica lacks a chunk that a container BCSID covers.
func (m *model) lacksChunkUpTo(own *datanode.Replica, bcsid int8) bool {
	for commits := range m.layout.Commits() + 1 {
		if whole := datanode.Prefix(m.layout, commits, own.State, own.Origin); whole.BCSID <= bcsid {
			for i, chunk := range whole.Chunks {
				if chunk.InMetadata() && !own.Chunks[i].InMetadata() {
					return true
				}
			}
		}
	}
	return false
}
