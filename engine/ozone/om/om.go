package om

import (
	"strconv"

	"interleave/engine"
)

// Process is the state of an OM's process.
type Process int8

// The states of the process.
const (
	Up Process = iota
	Down
	Terminated // by an error in the flush thread (ExitUtils.terminate)
)

var processNames = [...]string{"UP", "DOWN", "TERMINATED"}

func (p Process) String() string { return processNames[p] }

// OM is the state of one Ozone Manager.
//
// An OM handles entries in log order, so positions in the log are enough to describe its queues. They keep
// Flushed ≤ Swapped ≤ Applied, and the queues hold these entries:
//
//	current buffer       (Swapped, Applied]
//	ready buffer         (Flushed, Swapped]
//	waiting for eviction (Evicted, Flushed]
type OM struct {
	Process Process
	Applied int8 // last entry that the apply executor has finished: in the caches
	Swapped int8 // last entry that has left the current buffer
	Flushed int8 // last entry committed to RocksDB (transactionInfoTable)
	Evicted int8 // last entry that has been evicted from the caches

	Ends   uint8 // bit i < MaxLog: a flushed batch that is not evicted yet ends at entry i
	Paused bool  // a test hook has paused the flush thread

	Waiting bool // the executor waits inside entry Applied+1 (awaitDoubleBufferFlush)
	ToGo    int8 // flush notifications that it still needs

	Reader int8 // a client holds snapshot Reader-1 open; 0: nobody does

	Volume, Bucket Table // FULL caches
	Snapshot, Key  Table // PARTIAL caches

	Answers [MaxLog]Answer // what it answered to entry i
}

// New returns an OM that has applied nothing yet, and has volume v with the given buckets.
func New(buckets ...int8) OM {
	var o OM
	for _, b := range buckets {
		o.Bucket.DB[b] = Present
	}
	o.Volume.DB[volumeV] = volumeRow(int8(len(buckets)))
	o.loadCaches()
	return o
}

// Name returns the OM's name, such as "om1".
func (r *Rules) Name() string { return "om" + strconv.Itoa(int(r.Number)) }

// loadCaches sets the caches up as a start does: it fills the FULL ones from RocksDB, and empties the
// others.
func (o *OM) loadCaches() {
	o.Volume.fillCache()
	o.Bucket.fillCache()
	o.Snapshot.clearCache()
	o.Key.clearCache()
}

// blocksUnlessUp refuses every event of an OM whose process is not running.
func (o *OM) blocksUnlessUp(r *Rules) engine.Reason {
	switch o.Process {
	case Down:
		return engine.Because("om{0} is down", int(r.Number))
	case Terminated:
		return engine.Because("om{0} has terminated", int(r.Number))
	}
	return engine.Reason{}
}

// Settled reports whether the OM is up and has nothing left to do: all it
// applied is flushed and evicted, and no entry waits.
func (o *OM) Settled() bool {
	return o.Process == Up && !o.Waiting && o.Applied == o.Flushed && o.Evicted == o.Flushed
}

// HasBucket looks a bucket up as a request does.
func (o *OM) HasBucket(bucket int8) bool { return o.Bucket.getFull(bucket) != None }

// UsedNamespace returns the volume's counter in RocksDB, or -1 if there is no volume.
func (o *OM) UsedNamespace() int { return int(usedNamespace(o.Volume.DB[volumeV])) }
