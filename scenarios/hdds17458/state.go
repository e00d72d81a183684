package hdds17458

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

var omArgs = kit.Replicas("om", maxOMs)

// maxOMs is the largest choice of the setting oms.
const maxOMs = 3

// state is the whole system: the OMs, which apply the same log.
type state struct {
	oms           [maxOMs]om.OM
	lastSubmitted int8               // the last entry that the leader has submitted
	leader        int8               // which OM leads
	reads         [maxOMs]readResult // what the client's last read of the bucket found, per OM
}

// A readResult is what a client saw of the bucket.
type readResult int8

const (
	notRead readResult = iota
	bucketFound
	bucketNotFound
)

// model holds the parts of a setup that do not change in a run.
type model struct {
	setup     engine.Setup // decides which events exist and what is drawn
	omCount   int
	rules     [maxOMs]om.Rules
	log       om.Log
	gate      purgeGate
	buckets   []int8          // the buckets that exist at the start
	deletes   []int           // the numbers of the DeleteBucket entries
	expected  []om.Answer     // for each entry, the answer that the log alone implies
	protected [om.MaxLog]bool // for each entry, whether it is a DeleteBucket that a snapshot must block
}

// A purgeGate is the leader's condition for submitting SnapshotPurge: it must have flushed the
// DeleteSnapshot (OmSnapshotManager.areSnapshotChangesFlushedToDB). If isOpen is set, there is no
// condition.
type purgeGate struct {
	isOpen         bool
	purge          int8 // the number of the SnapshotPurge entry
	deleteSnapshot int8 // the number of the DeleteSnapshot entry
}

func newModel(setup engine.Setup) *model {
	m := &model{setup: setup, omCount: 2, log: logForSetup(setup)}
	if setup.Is("oms", "3") {
		m.omCount = 3
	}
	m.buckets = initialBuckets(setup)
	m.gate = newSnapshotPurgeGate(setup, m.log)
	for i := range m.rules {
		m.rules[i] = om.Rules{Number: int8(i + 1), Log: m.log, Split: batchSplitRule(setup), Version: omVersion(setup, fmt.Sprintf("om%d", i+1))}
	}
	m.expected = make([]om.Answer, len(m.log)+1)
	for i := int8(1); int(i) <= len(m.log); i++ {
		m.expected[i] = m.log.Due(i, m.buckets...)
		if m.log.At(i).Op == om.DeleteBucket {
			m.deletes = append(m.deletes, int(i))
			m.protected[i] = m.log.Protected(i)
		}
	}
	return m
}

func (m *model) initialState() state {
	s := state{lastSubmitted: int8(len(m.log))}
	for i := range m.omCount {
		s.oms[i] = om.New(m.buckets...)
	}
	if !m.gate.isOpen {
		s.lastSubmitted = m.gate.purge - 1
	}
	return s
}

// isPurgeWithheld reports whether the leader has yet to submit SnapshotPurge and what follows it.
func (m *model) isPurgeWithheld(s *state) bool { return int(s.lastSubmitted) < len(m.log) }

// logForSetup returns the requests that every OM applies, as the settings log and entry5 choose
// them.
func logForSetup(setup engine.Setup) om.Log {
	create := om.Entry{Op: om.CreateSnapshot}
	remove := om.Entry{Op: om.DeleteSnapshot}
	purge := om.Entry{Op: om.SnapshotPurge}
	deleteB := om.Entry{Op: om.DeleteBucket}
	var log om.Log
	switch setup.Get("log") {
	case "purged":
		log = om.Log{create, remove, purge, deleteB}
	case "live":
		log = om.Log{create, deleteB}
	case "deleted":
		log = om.Log{create, remove, deleteB}
	case "plain":
		log = om.Log{deleteB}
	case "two":
		log = om.Log{create, {Op: om.CreateSnapshot, Snapshot: 1}, remove, purge, deleteB}
	case "other-bucket":
		create.Bucket = om.BucketC
		remove.Bucket = om.BucketC
		purge.Bucket = om.BucketC
		log = om.Log{create, remove, purge, deleteB}
	case "new-bucket":
		log = om.Log{{Op: om.CreateBucket}, create, remove, purge, deleteB}
	case "loop":
		log = om.Log{create, deleteB, remove, deleteB, purge, deleteB}
	}
	switch setup.Get("entry5") {
	case "retry":
		log = append(log, deleteB)
	case "create-bucket":
		log = append(log, om.Entry{Op: om.CreateBucket})
	case "delete-volume":
		log = append(log, om.Entry{Op: om.DeleteVolume})
	case "other-bucket":
		log = append(log, om.Entry{Op: om.CreateKey, Bucket: om.BucketC})
	}
	return log
}

func initialBuckets(setup engine.Setup) []int8 {
	var buckets []int8
	if !setup.Is("log", "new-bucket") {
		buckets = append(buckets, om.BucketB)
	}
	if setup.Is("log", "other-bucket") || setup.Is("entry5", "other-bucket") {
		buckets = append(buckets, om.BucketC)
	}
	return buckets
}

func newSnapshotPurgeGate(setup engine.Setup, log om.Log) purgeGate {
	g := purgeGate{isOpen: true}
	for i := int8(1); int(i) <= len(log); i++ {
		switch log.At(i).Op {
		case om.DeleteSnapshot:
			g.deleteSnapshot = i
		case om.SnapshotPurge:
			g.purge = i
			g.isOpen = setup.Is("guard", "off")
		}
	}
	return g
}

func batchSplitRule(setup engine.Setup) om.Split {
	return map[string]om.Split{"both": om.SplitBoth, "create": om.SplitCreate, "none": om.SplitNone}[setup.Get("split")]
}

// omVersion returns how the named OM, such as "om1", behaves in the setup. It combines two
// switches: "om1" for its version, and "om1-ids" for where its flush looks up a bucket.
func omVersion(setup engine.Setup, name string) om.Version {
	v := map[string]om.Version{
		"shipped":           {CountsMarkers: true, ReadsRawRows: true}, // the bug
		"skip-marker":       {ReadsRawRows: true},
		"cache-over-db":     {},
		"cache-over-db-ids": {IDsFromDB: true},
		"wait":              {ReadsRawRows: true, AwaitFlushes: 2}, // the patch
		"wait-one":          {ReadsRawRows: true, AwaitFlushes: 1},
	}[setup.Get(name)]
	if setup.Is(name+"-ids", "db") {
		v.IDsFromDB = true
	}
	return v
}
