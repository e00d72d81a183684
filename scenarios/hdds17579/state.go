package hdds17579

import (
	"math/bits"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/ozone/raft"
)

// The OMs, by number. Throughout the package x is such a number, and at holds the arguments of an
// event, of which the first is an OM.
const (
	om1 int8 = iota // the old leader
	om2             // the new leader
	om3             // the third voter
	oms = 3
)

// state is the whole system. It has no padding, so that a search compares it in one piece.
type state struct {
	ring          raft.Ring // the role, term, log and commit index of each OM
	oms           [oms]ozoneManager
	partitioned   raft.Peers // these OMs reach no other one
	leaderUnknown raft.Peers // on these OMs ServerState.leaderId is null
	crashes       int16      // wider than needed, to leave no padding
	client        client
	service       serviceRun
}

// ozoneManager is one OM without its Raft log. Its pipeline has the three indexes that Ozone and
// Ratis call "applied":
//
//   - Handed: Ratis has given this entry to the state machine, and counts it as applied.
//   - Executed: the apply executor has run this write, so reads find its key.
//   - Applied: the state machine's last applied index, which moves when writes are flushed.
//
// The writes after Executed, up to Handed, are the apply queue.
type ozoneManager struct {
	om.Pipeline
	down          bool
	flushPaused   bool      // a test hook holds the flush thread
	lockedBuckets bucketSet // the OM can neither apply writes to these buckets nor read from them
}

// client stands for all clients. They send writes, and one read at a time.
type client struct {
	acked             indexSet // the writes for which a leader has returned OK
	bucketNotFound    int8     // how many writes preExecute has failed with BUCKET_NOT_FOUND
	builtForOldLayout bool     // preExecute has built a key for the layout of a deleted bucket
	// admittedWithout is 0 until a leader admits a new write before it has applied some write of an
	// earlier term. Then it is the index of that earlier write. It is only noted for writeSeesEarlierTerms.
	admittedWithout int8
	read            read
}

// read is the client's last read, which asks for every key. Fields that its phase does not need are
// zero, so that equal situations are equal states.
type read struct {
	phase           readPhase
	mode            om.Mode
	om              int8 // the OM that it was sent to
	arrivedAtLeader bool // that OM took itself for the leader then
	indexFrom       int8 // the leader that gives the read index
	readIndex       int8
	signalled       bool // Ratis 3.0 to 3.2.1 has released the read: see awaitReadIndex
	// owedThrough says that the OM still owes the client the acknowledged writes up to this index. It
	// is only noted for the properties about fresh reads: see indexOwedOnArrival and indexOwedAfterAnswer.
	owedThrough   int8
	foundThrough  int8      // the answer has the writes up to this index
	lockedBuckets bucketSet // the answer says nothing about the keys of these buckets
	rejection     rejection
}

// readPhase is the progress of a read.
type readPhase int8

const (
	noRead          readPhase = iota
	inRatis                   // it is on its way into Ratis, which has not looked at the OM's role yet
	awaitsStartup             // it waits until Ratis calls the leader ready
	awaitsReadIndex           // it waits until its read index counts as applied
	answered
	rejected // the client may retry
)

// isOpen reports whether the client waits for the read.
func (r *read) isOpen() bool {
	return r.phase == inRatis || r.phase == awaitsStartup || r.phase == awaitsReadIndex
}

// isBlocked reports whether a bucket lock has kept the read from the key of a write.
func (r *read) isBlocked(write int8) bool { return r.lockedBuckets.has(bucketOf(write)) }

// rejection is the exception that a read gets instead of an answer.
type rejection int8

const (
	notRejected rejection = iota
	notLeader             // OMNotLeaderException
	notReady              // OMLeaderNotReadyException
	readFailed            // ReadException, from Ratis
)

// serviceRun is the one run of a background service that a setup may have.
type serviceRun struct {
	om              optionalOM // the OM that runs it
	term            int8       // that OM's term at the start of the run
	sawThrough      int8       // it works on the state after the write at this index
	startedTooEarly bool       // only noted for serviceStartsCaughtUp
	submittedStale  bool       // only noted for serviceUsesFreshState
	done            bool
}

// optionalOM is an OM, or noOM.
type optionalOM int8

const noOM optionalOM = 0

func newOptionalOM(x int8) optionalOM { return optionalOM(x + 1) }

func (o optionalOM) number() int8 { return int8(o) - 1 }

// indexSet is a set of log indexes.
type indexSet uint16

func (set indexSet) has(index int8) bool { return set&(1<<index) != 0 }

func (set *indexSet) add(index int8) { *set |= 1 << index }

// last returns the highest index, or 0 if the set is empty.
func (set indexSet) last() int8 {
	// Len16 is the highest bit plus one. The shift takes off that one, and leaves 0 for an empty set.
	return int8(bits.Len16(uint16(set >> 1)))
}

// countBetween returns how many indexes of the set are in (after, through].
func (set indexSet) countBetween(after, through int8) int {
	upToThrough := set & (1<<(through+1) - 1)
	between := upToThrough >> (after + 1)
	return bits.OnesCount16(uint16(between))
}

// writeSet is a set of writes, by their numbers.
type writeSet uint16

func (set *writeSet) add(write int8) { *set |= 1 << write }

func (set writeSet) len() int { return bits.OnesCount16(uint16(set)) }

// bounds returns the lowest and the highest number.
func (set writeSet) bounds() (first, last int) {
	return bits.TrailingZeros16(uint16(set)), bits.Len16(uint16(set)) - 1
}

// bucketSet is a set of buckets: 0 is b1, and 1 is b2.
type bucketSet uint8

func (set bucketSet) has(bucket int8) bool { return set&(1<<bucket) != 0 }

func (set *bucketSet) add(bucket int8) { *set |= 1 << bucket }

func (set *bucketSet) remove(bucket int8) { *set &^= 1 << bucket }

// model holds the parts of a setup that the rules read. It does not change during a run.
type model struct {
	setup engine.Setup // says which events exist; guards and effects read the fields below

	members        raft.Peers // the OMs of the ring
	applying       raft.Peers // those that apply writes and serve reads; the others only keep a log and vote
	flushingAtOnce raft.Peers // those that flush a write in the event that applies it

	flows          [oms]om.Flow      // each OM's limit of unflushed writes, and how its last applied index moves
	versions       [oms]om.Readiness // the code that each OM runs
	waitsForSignal [oms]bool         // reads wait as in Ratis 3.0 to 3.2.1: see awaitReadIndex
	readOptions    om.ReadOptions
	readModes      [om.Modes]bool // the consistency hints that clients use

	prefill         int8 // writes that are acknowledged in the initial state
	firstTermWrites int8 // the most writes in term 1, including prefill
	laterWrites     int8 // the most writes in later terms
	maxTerms        int8

	faultless          bool // there are no locks, pauses, partitions or crashes
	writesNeedBucket   bool // the first write creates the bucket of the others
	failsWithoutBucket bool // that bucket is new, so a write fails without it; if false, it replaces one with another layout
	service            serviceKind
	usesReadIndex      bool // some reads go through Ratis
}

// serviceKind says which background service a setup has.
type serviceKind int8

const (
	noService serviceKind = iota
	keyDeleting
	snapshotKeyDeleting
	openKeyCleanup // stands for all other services
)

// isDeleting reports whether the service is one of those to which HDDS-16795 adds a check.
func (k serviceKind) isDeleting() bool { return k == keyDeleting || k == snapshotKeyDeleting }

// omAndLog returns an OM and its Raft log.
func (s *state) omAndLog(x int8) (*ozoneManager, *raft.Node) { return &s.oms[x], &s.ring[x] }

// leader returns the leader of the highest term, or -1. A deposed leader does not count, and one that
// has crashed has lost its role.
func (s *state) leader() int8 { return s.ring.Current() }

// running returns the OMs that are not down.
func (s *state) running() raft.Peers {
	running := raft.Only(om1, om2, om3)
	for i := range s.oms {
		if s.oms[i].down {
			running = running.Without(int8(i))
		}
	}
	return running
}

// reachableFrom returns the running OMs that x can call, including x.
func (s *state) reachableFrom(x int8) raft.Peers {
	if s.partitioned.Has(x) {
		return raft.Only(x)
	}
	return s.running() &^ s.partitioned
}

// hasAppliedEarlierTerms reports whether leader x has executed every write before its startup entry.
func (s *state) hasAppliedEarlierTerms(x int8) bool {
	o, n := s.omAndLog(x)
	return o.CaughtUp(n)
}

// firstWriteIndex is where the first write stands in a log, directly after the startup entry of term 1.
const firstWriteIndex = 2

// writeAt returns the number of the write at an index of a log, or 0 if there is none. Writes are
// numbered from 1, and those of later terms from firstTermWrites+1.
func (m *model) writeAt(n *raft.Node, index int8) int8 {
	e := n.At(index)
	switch {
	case e.Term == 0 || e.Conf():
		return 0
	case e.Term == 1:
		return index - 1
	}
	number := m.firstTermWrites
	for i := index; i > 1; i-- {
		if later := n.At(i); later.Term > 1 && !later.Conf() {
			number++
		}
	}
	return number
}

// indexOfWrite returns the index of a write in a log, or 0 if it is not there.
func (m *model) indexOfWrite(n *raft.Node, write int8) int8 {
	for i := int8(1); i <= n.Last; i++ {
		if m.writeAt(n, i) == write {
			return i
		}
	}
	return 0
}

// nextWriteNumber returns the number that the next write of a log gets.
func (m *model) nextWriteNumber(n *raft.Node) int8 {
	if n.Term == 1 {
		return int8(n.Between(0, n.Last)) + 1
	}
	return m.firstTermWrites + countLaterWrites(n) + 1
}

// countLaterWrites returns how many writes after term 1 a log has.
func countLaterWrites(n *raft.Node) (count int8) {
	for i := int8(1); i <= n.Last; i++ {
		if e := n.At(i); e.Term > 1 && !e.Conf() {
			count++
		}
	}
	return count
}

// firstWriteAfter returns the index of the first write that follows an index in a log, or 0.
func firstWriteAfter(n *raft.Node, index int8) int8 {
	for i := index + 1; i <= n.Last; i++ {
		if !n.At(i).Conf() {
			return i
		}
	}
	return 0
}

// lastEarlierWrite returns the index of the last write before a leader's startup entry, or 0.
func lastEarlierWrite(n *raft.Node) int8 { return n.Transaction(n.StartIndex()) }

// earlierWritesAfter counts the writes of earlier terms that follow an index in a leader's log.
func (s *state) earlierWritesAfter(x, index int8) int {
	return s.ring[x].Between(index, s.ring[x].StartIndex())
}

// bucketOf returns the bucket of a write. Writes alternate, and as in the report the first goes to b2.
func bucketOf(write int8) int8 { return write % 2 }

// maxWrites returns how many writes a run can have.
func (m *model) maxWrites() int8 { return m.firstTermWrites + m.laterWrites }

// hasReads reports whether the client may send reads at all.
func (m *model) hasReads() bool { return m.readModes != [om.Modes]bool{} }
