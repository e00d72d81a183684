package hdds17458

import (
	"fmt"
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
		key.Name = "Installs checkpoint"
		key.Node = omArgs[t.At[1]].Name
		key.Caption = key.Node + " installs a checkpoint, a copy of " + name + "’s database"
	case t.Action == "read" && t.After.reads[t.At[0]] == bucketFound:
		key.Name = "Read: bucket found"
		key.Caption = "A client finds the bucket on " + name
		key.Subject = "client/read/" + name
		key.DecidedBy = name + "/bucket-cache/b"
	case t.Action == "read":
		key.Name = "Read: no bucket"
		key.Caption = "A client finds no bucket on " + name
		key.Subject = "client/read/" + name
		key.DecidedBy = name + "/bucket-cache/b"
	case is.Process == om.Terminated && was.Process != om.Terminated:
		key.Name = "Terminates"
		key.NamesFailure = true
		key.Caption = name + " finds no bucket while flushing CreateSnapshot, and terminates"
	case is.Waiting && !was.Waiting:
		key.Name = "DeleteBucket waits"
		key.Subject = name + "/" + answerCellKey(int(is.Applied)+1)
		key.DecidedBy = m.findDecidingCell(t.At[0], was)
		key.Caption = name + " sees a delete marker, so DeleteBucket waits for a flush"
		key.Caption += kit.Only(int(is.Applied)+1 < len(m.log), ", and all later writes wait too")
	case is.Applied > was.Applied:
		return m.appliedKeyEvent(t.At[0], was, is)
	case t.Action == "flush" && passesPurge(was.Flushed, is.Flushed):
		key.Name = "Flushes purge"
		key.Caption = name + " flushes the purge to RocksDB"
		key.Subject = name + "/snapshot-info/s1"
		key.From = name + "/snapshot-info-cache/s1"
	case t.Action == "flush" && t.After.lastSubmitted > t.Before.lastSubmitted:
		key.Name = "Submits purge"
		key.Caption = name + " flushes DeleteSnapshot, so the purge can enter the log"
	case t.Action == "close-reader" && passesPurge(was.Flushed, was.Applied):
		key.Caption = name + "’s reader closes the snapshot, and no longer holds up the flush"
	case t.Action == "evict" && passesPurge(was.Evicted, is.Evicted):
		key.Name = "Evicts marker"
		key.Caption = kit.Only(hasMarker(was) && !hasMarker(is), name+" evicts the delete marker")
		key.Subject = name + "/snapshot-info-cache/s1"
	case t.Action == "evict" && keepsMarker(was):
		// The usual sentence says that the entries leave the cache. This one does not mention the marker that stays,
		// because readers would take it for the snapshot's.
		key.Caption = name + " runs the eviction for " + engine.Entries(int(was.Evicted)+1, int(is.Evicted))
	}
	return key
}

// keepsMarker reports whether the batch that an OM evicts next has left a delete marker in a full cache, from which
// eviction removes nothing.
func keepsMarker(o *om.OM) bool {
	from, to := o.Oldest()
	isMarkerOfBatch := func(c om.Cached) bool { return c.Marker() && from <= c.Epoch && c.Epoch <= to }
	return slices.ContainsFunc(o.Bucket.Cache[:], isMarkerOfBatch) || slices.ContainsFunc(o.Volume.Cache[:], isMarkerOfBatch)
}

// appliedKeyEvent names the entry that an OM has just applied, unless it creates or deletes a snapshot.
func (m *model) appliedKeyEvent(x int8, was, o *om.OM) (key engine.KeyEvent) {
	name := omArgs[x].Name
	key.Subject = name + "/" + answerCellKey(int(o.Applied))
	op := m.log.At(o.Applied).Op
	answer := o.Answers[o.Applied]
	switch {
	case op == om.SnapshotPurge:
		key.Name = "Applies purge"
		key.Caption = name + " purges " + m.describePurgedSnapshot() + kit.Only(hasMarker(o), ", leaving a delete marker in its cache")
		key.Subject = name + "/snapshot-info-cache/" + om.Snapshots[m.log.At(o.Applied).Snapshot]
		key.From = fmt.Sprint(name, "/log/", o.Applied)
		return key
	case op != om.DeleteBucket:
		return m.otherRequestKeyEvent(name, o)
	case answer == om.OK && was.Waiting:
		key.Name = "DeleteBucket: OK"
		key.Caption = name + " ends its wait, finds no snapshot, and deletes the bucket"
	case answer == om.OK:
		key.Name = "DeleteBucket: OK"
		key.Caption = name + " finds no snapshot, and deletes the bucket"
	default:
		key.Name = "DeleteBucket: refused"
		key.NamesFailure = answer != m.expected[o.Applied]
		key.Caption = name + " " + m.describeRefusal(x, o)
	}
	key.DecidedBy = m.findDecidingCell(x, was)
	return key
}

// findDecidingCell returns the cell at which DeleteBucket's search for a snapshot ends on OM x. o is that OM
// before the step. It returns "" unless the bucket has had exactly one snapshot.
func (m *model) findDecidingCell(x int8, o *om.OM) string {
	if slices.Contains([]string{"two", "other-bucket", "plain"}, m.setup.Get("log")) {
		return ""
	}
	cached := o.Snapshot.Cache[0]
	version := m.rules[x].Version
	heedsMarker := version.CountsMarkers || version.AwaitFlushes > 0 || !version.ReadsRawRows
	cacheDecides := cached.Live() || (cached.Marker() && heedsMarker)
	if !o.Waiting && cacheDecides {
		return omArgs[x].Name + "/snapshot-info-cache/s1"
	}
	return omArgs[x].Name + "/snapshot-info/s1"
}

// otherRequestKeyEvent names a request about the bucket, its volume or a key that o has just applied.
func (m *model) otherRequestKeyEvent(name string, o *om.OM) (key engine.KeyEvent) {
	op := m.log.At(o.Applied).Op
	answer := o.Answers[o.Applied]
	switch {
	case answer != om.OK:
		reason := map[om.Answer]string{om.BucketAlreadyExists: ": it still has the bucket", om.VolumeNotEmpty: ": the volume still has a bucket"}
		key.Name = op.String() + ": refused"
		key.Caption = name + " refuses " + op.String() + reason[answer]
		key.NamesFailure = answer != m.expected[o.Applied]
	case op == om.CreateBucket:
		key.Name = "CreateBucket: OK"
		key.Caption = name + " creates the bucket" + kit.Only(o.Applied > 1, " again")
	case op == om.DeleteVolume:
		key.Name = "DeleteVolume: OK"
		key.Caption = name + " deletes the empty volume"
	case op == om.CreateKey:
		key.Name = "Later write"
		key.Caption = name + " applies a later write, to another bucket"
	}
	return key
}

func (m *model) describePurgedSnapshot() string {
	switch m.setup.Get("log") {
	case "two":
		return "one of two snapshots"
	case "other-bucket":
		return "another bucket’s snapshot"
	}
	return "the bucket’s last snapshot"
}

// describeRefusal says why o, which is OM x, has just refused DeleteBucket. The text follows the OM's name:
// "finds no bucket to delete".
func (m *model) describeRefusal(x int8, o *om.OM) string {
	switch {
	case o.Answers[o.Applied] != om.ContainsSnapshot:
		return "finds no bucket to delete"
	case m.protected[o.Applied]:
		return "keeps the bucket, which has an unpurged snapshot"
	case m.rules[x].Version.CountsMarkers && hasMarker(o):
		return "mistakes its delete marker for a snapshot, and keeps the bucket"
	}
	return "still finds the purged snapshot in RocksDB, and keeps the bucket"
}
