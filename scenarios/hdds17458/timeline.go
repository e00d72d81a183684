package hdds17458

import (
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/om"
)

// timeline shows whether DeleteBucket falls between an OM's purge and its eviction.
func (m *model) timeline() engine.Timeline[state] {
	return engine.Timeline[state]{
		Names: map[string]string{
			"pause": "Pauses flush", "unpause": "Resumes flush", "open-reader": "Opens snapshot", "close-reader": "Closes snapshot",
			"crash": "Crashes", "restart": "Restarts", "elect": "Elected",
		},
		KeyEvent: m.keyEvent,
		Window:   "the cache has the delete marker",
		Nodes:    omArgs[:m.omCount],
		InWindow: func(s *state, x int8) bool { return slices.ContainsFunc(s.oms[x].Snapshot.Cache[:], om.Cached.Marker) },
		Values: []engine.MainValue{
			{Key: "snapshot-info-cache/s1", Label: "Snapshot in the cache"}, {Key: "bucket/b", Label: "Bucket b in RocksDB"},
			{Key: "applied", Label: "Applied index"}, {Key: "flushed", Label: "Flushed index"},
		},
	}
}

func (m *model) keyEvent(t engine.Transition[state]) (key engine.KeyEvent) {
	was, is := &t.Before.oms[t.At[0]], &t.After.oms[t.At[0]]
	passesPurge := func(from, to int8) bool { return from < m.gate.purge && m.gate.purge <= to }
	switch {
	case t.Action == "install":
		key.Name, key.Node = "Installs checkpoint", omArgs[t.At[1]].Name
	case t.Action == "read" && t.After.reads[t.At[0]] == bucketFound:
		key.Name = "Read: bucket found"
	case t.Action == "read":
		key.Name = "Read: no bucket"
	case is.Process == om.Terminated && was.Process != om.Terminated:
		key.Name, key.NamesFailure = "Terminates", true
	case is.Waiting && !was.Waiting:
		key.Name = "DeleteBucket waits"
	case is.Applied > was.Applied:
		return m.appliedKeyEvent(is)
	case t.Action == "flush" && passesPurge(was.Flushed, is.Flushed):
		key.Name = "Flushes purge"
	case t.Action == "evict" && passesPurge(was.Evicted, is.Evicted):
		key.Name = "Evicts marker"
	}
	return key
}

// appliedKeyEvent names the entry that an OM has just applied, if it is the purge or deletes a bucket.
func (m *model) appliedKeyEvent(o *om.OM) (key engine.KeyEvent) {
	switch op, answer := m.log.At(o.Applied).Op, o.Answers[o.Applied]; {
	case op == om.SnapshotPurge:
		key.Name = "Applies purge"
	case op != om.DeleteBucket:
	case answer == om.OK:
		key.Name = "DeleteBucket: OK"
	default:
		key.Name, key.NamesFailure = "DeleteBucket: refused", answer != m.expected[o.Applied]
	}
	return key
}
