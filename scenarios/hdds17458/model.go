package hdds17458

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/om"
)

// maxOMs is the largest choice of the setting oms.
const maxOMs = 3

// state is the whole system: the OMs, which apply the same log.
type state struct {
	oms    [maxOMs]om.OM
	last   int8               // the last entry that the leader has submitted
	leader int8               // which OM leads
	reads  [maxOMs]readResult // what the client's last read of the bucket found, per OM
}

// A readResult is what a client saw of the bucket.
type readResult int8

const (
	notRead readResult = iota
	bucketFound
	bucketNotFound
)

var (
	readResultNames = [...]string{"-", "found", "BUCKET_NOT_FOUND"}
	readResultTexts = [...]string{"not asked yet", "the bucket exists", "no such bucket"}
)

// model holds the parts of a setup that do not change in a run.
type model struct {
	setup     engine.Setup // decides which events exist and what is drawn
	omCount   int
	rules     [maxOMs]om.Rules
	log       om.Log
	gate      gate
	buckets   []int8          // the buckets that exist at the start
	deletes   []int           // the numbers of the DeleteBucket entries
	expected  []om.Answer     // for each entry, the answer that the log alone implies
	protected [om.MaxLog]bool // for each entry, whether it is a DeleteBucket that a snapshot must block
}

// A gate is the leader's condition for submitting SnapshotPurge: it must have flushed the
// DeleteSnapshot (OmSnapshotManager.areSnapshotChangesFlushedToDB). If open is set, there is no
// condition.
type gate struct {
	open  bool
	purge int8 // the number of the SnapshotPurge entry
	after int8 // the entry that the leader must have flushed
}

func newModel(setup engine.Setup) *model {
	m := &model{setup: setup, omCount: 2, log: logForSetup(setup)}
	if setup.Is("oms", "3") {
		m.omCount = 3
	}
	m.buckets = initialBuckets(setup)
	m.gate = newPurgeGate(setup, m.log)
	for i := range m.rules {
		m.rules[i] = om.Rules{Number: int8(i + 1), Log: m.log, Split: batchSplitting(setup), Version: omVersion(setup, fmt.Sprintf("om%d", i+1))}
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
	s := state{last: int8(len(m.log))}
	for i := range m.omCount {
		s.oms[i] = om.New(m.buckets...)
	}
	if !m.gate.open {
		s.last = m.gate.purge - 1
	}
	return s
}

// submitPurgeIfFlushed puts SnapshotPurge and what follows it into the log once the leader has
// flushed the DeleteSnapshot.
func (m *model) submitPurgeIfFlushed(s *state) {
	if s.last < int8(len(m.log)) && s.oms[s.leader].Flushed >= m.gate.after {
		s.last = int8(len(m.log))
	}
}

// buildMachine compiles the model of a setup.
func buildMachine(setup engine.Setup) engine.Machine {
	return engine.Compile(newModel(setup).engineModel())
}

// engineModel returns the model in the form that [engine.Compile] takes.
func (m *model) engineModel() engine.Model[state] {
	return engine.Model[state]{
		Init:       m.initialState(),
		Actions:    m.actions(),
		Properties: m.properties(),
		Panels:     m.panels(),
		Scene:      m.drawScene,
		Differs:    m.compareReplicas,
		Names:      engine.Names{"answer": om.AnswerNames()},
	}
}

// logForSetup returns the requests that every OM applies, as the settings log and entry5 choose
// them.
func logForSetup(setup engine.Setup) om.Log {
	create, remove, purge := om.Entry{Op: om.CreateSnapshot}, om.Entry{Op: om.DeleteSnapshot}, om.Entry{Op: om.SnapshotPurge}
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
		create.Bucket, remove.Bucket, purge.Bucket = om.BucketC, om.BucketC, om.BucketC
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

func newPurgeGate(setup engine.Setup, log om.Log) gate {
	g := gate{open: true}
	for i := int8(1); int(i) <= len(log); i++ {
		switch log.At(i).Op {
		case om.DeleteSnapshot:
			g.after = i
		case om.SnapshotPurge:
			g.purge, g.open = i, setup.Is("guard", "off")
		}
	}
	return g
}

func batchSplitting(setup engine.Setup) om.Split {
	return map[string]om.Split{"both": om.SplitBoth, "create": om.SplitCreate, "none": om.SplitNone}[setup.Get("split")]
}

// omVersion returns how the named OM, such as "om1", behaves in the setup. It combines two
// switches: "om1" for its version, and "om1-ids" for where its flush looks up a bucket.
func omVersion(setup engine.Setup, name string) om.Version {
	v := map[string]om.Version{
		"shipped":           {CountsMarkers: true, ReadsRawRows: true},
		"skip-marker":       {ReadsRawRows: true},
		"cache-over-db":     {},
		"cache-over-db-ids": {IDsFromDB: true},
		"wait":              {ReadsRawRows: true, AwaitFlushes: 2},
		"wait-one":          {ReadsRawRows: true, AwaitFlushes: 1},
	}[setup.Get(name)]
	if setup.Is(name+"-ids", "db") {
		v.IDsFromDB = true
	}
	return v
}
