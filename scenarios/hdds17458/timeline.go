package hdds17458

import (
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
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
		InWindow: func(s *state, x int8) bool { return hasMarker(&s.oms[x]) },
		Values: []engine.MainValue{
			{Key: "snapshot-info-cache/s1", Label: "Snapshot in the cache"}, {Key: "bucket/b", Label: "Bucket b in RocksDB"},
			{Key: "applied", Label: "Applied index"}, {Key: "flushed", Label: "Flushed index"},
		},
	}
}

// hasMarker reports whether an OM is running, and has a snapshot's delete marker in its cache.
func hasMarker(o *om.OM) bool {
	return o.Process == om.Up && slices.ContainsFunc(o.Snapshot.Cache[:], om.Cached.Marker)
}

func (m *model) keyEvent(t engine.Transition[state]) (key engine.KeyEvent) {
	was, is := &t.Before.oms[t.At[0]], &t.After.oms[t.At[0]]
	name := omArgs[t.At[0]].Name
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
		key.Name, key.Subject = "DeleteBucket waits", name+"/"+answerCellKey(int(is.Applied)+1)
	case is.Applied > was.Applied:
		return m.appliedKeyEvent(name, was, is)
	case t.Action == "flush" && passesPurge(was.Flushed, is.Flushed):
		key.Name, key.Caption = "Flushes purge", name+" flushes the purge to RocksDB"
		key.Subject = name + "/snapshot-info/s1"
	case t.Action == "evict" && passesPurge(was.Evicted, is.Evicted):
		key.Name, key.Caption = "Evicts marker", kit.Only(hasMarker(was) && !hasMarker(is), name+" evicts the delete marker from its cache")
		key.Subject = name + "/snapshot-info-cache/s1"
	}
	return key
}

// appliedKeyEvent names the entry that an OM has just applied, if it is the purge or deletes a bucket.
func (m *model) appliedKeyEvent(name string, was, o *om.OM) (key engine.KeyEvent) {
	key.Subject = name + "/" + answerCellKey(int(o.Applied))
	switch op, answer := m.log.At(o.Applied).Op, o.Answers[o.Applied]; {
	case op == om.SnapshotPurge:
		key.Name, key.Caption = "Applies purge", kit.Only(hasMarker(o), name+" purges the snapshot, which puts a delete marker in its cache")
		key.Subject = name + "/snapshot-info-cache/" + om.Snapshots[m.log.At(o.Applied).Snapshot]
	case op != om.DeleteBucket:
		return engine.KeyEvent{}
	case answer == om.OK && was.Waiting:
		key.Name, key.Caption = "DeleteBucket: OK", "After its flush, "+name+" finds no snapshot, and deletes the bucket"
	case answer == om.OK:
		key.Name, key.Caption = "DeleteBucket: OK", name+" applies DeleteBucket, finds no snapshot, and deletes the bucket"
	default:
		key.Name, key.NamesFailure = "DeleteBucket: refused", answer != m.expected[o.Applied]
	}
	return key
}
