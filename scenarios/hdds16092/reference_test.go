package hdds16092_test

// A second implementation of the HDDS-16092 rules, written as literally as possible: lists and
// maps, the methods of Ozone by their names. It exists to be compared with the model.

import (
	"maps"
	"slices"

	"interleave/engine/enginetest"
)

// refKey is a row of the key table.
type refKey struct {
	data     string // new, old
	updateID int
}

// refTables are the tables of an OM that the requests of the logs touch.
type refTables struct {
	keys    map[string]refKey
	open    map[string]bool
	deleted map[string]bool
}

func (t refTables) clone() refTables {
	return refTables{maps.Clone(t.keys), maps.Clone(t.open), maps.Clone(t.deleted)}
}

// refOM is one Ozone Manager.
type refOM struct {
	version string
	whole   bool // it takes snapshots and can be stopped
	h10546  bool // a flush looks at the applied index of before it, as in HDDS-10546
	state   string
	stopped bool

	cache, db refTables
	answers   map[int]string
	entries   int   // of the log, that Ratis' updater has handed out
	buffer    []int // responses that wait for a flush

	lastApplied, lastNotified, lastSkipped int // of the state machine
	flushed                                int // that the flush thread has yet to report; 0: nothing
	transactionInfo                        int // TRANSACTION_INFO_KEY
	highest                                int // entry whose rows were ever written
	snapshotIndex                          int // of Ratis' updater

	taking bool
	writes int // what takeSnapshot has decided to write; -1: nothing
}

// reference is the ring.
type reference struct {
	crash bool
	log   []string // "CreateKey tmp"
	keeps string   // data that the log deletes when it is applied once
	oms   []*refOM
}

func newReference(set map[string]string) enginetest.Reference {
	r := &reference{crash: set["crash"] == "on"}
	before := map[string]refKey{}
	switch set["log"] {
	case "write":
		r.log = []string{"CONF", "CreateKey data", "CommitKey data"}
	case "followed":
		r.log = []string{"CONF", "CreateKey data", "CommitKey data", "CONF"}
	case "publish":
		r.log = []string{"CONF", "CreateKey tmp", "CommitKey tmp", "RenameKey tmp data", "DeleteKey tmp"}
	case "rename":
		r.log = []string{"CONF", "CreateKey tmp", "CommitKey tmp", "RenameKey tmp data"}
	case "replace":
		r.log = []string{"CONF", "DeleteKey data", "RenameKey tmp data"}
		r.keeps = "old"
		before["tmp"] = refKey{data: "new"}
		before["data"] = refKey{data: "old"}
	case "delete":
		r.log = []string{"CONF", "DeleteKey data"}
		r.keeps = "old"
		before["data"] = refKey{data: "old"}
	case "touch":
		r.log = []string{"CONF", "SetTimes data"}
		before["data"] = refKey{data: "old"}
	}
	for _, name := range []string{"om1", "om2", "om3"} {
		o := &refOM{
			version: set[name],
			whole:   name == "om1" || set["stops"] == "all",
			h10546:  set["index"] == "h10546",
			state:   "UP",
			answers: map[int]string{},
		}
		o.db = refTables{maps.Clone(before), map[string]bool{}, map[string]bool{}}
		o.cache = o.db.clone()
		r.oms = append(r.oms, o)
	}
	return r
}

// at splits a code: "st1" is "st" of om1.
func (r *reference) at(code string) (string, *refOM) {
	n := len(code) - 1
	return code[:n], r.oms[code[n]-'1']
}

// exists reports whether the setup has an event at all.
func (r *reference) exists(code string) bool {
	event, o := r.at(code)
	return event == "a" || o.whole && (event != "cx" || r.crash)
}

func (r *reference) Can(code string) bool {
	if !r.exists(code) {
		return false
	}
	event, o := r.at(code)
	running := o.state == "UP" || o.state == "STOPPING"
	waits := o.lastApplied < o.lastSkipped // the loop of takeSnapshot
	switch event {
	case "a":
		return running && !o.taking && o.entries < len(r.log) && (!o.stopped || r.majority())
	case "c":
		return running && o.flushed == 0 && len(o.buffer) > 0
	case "v":
		return running && o.flushed > 0 && !o.taking // synchronized
	case "s":
		return running && !o.taking && !waits && o.lastApplied > o.snapshotIndex
	case "w":
		return running && o.taking
	case "st":
		return o.state == "UP" && !o.stopped && !o.taking && o.entries == len(r.log)
	case "en":
		return o.state == "STOPPING" && !o.taking && o.flushed == 0
	case "cx":
		return running && !o.stopped
	}
	return !running
}

// majority reports whether a leader can be elected.
func (r *reference) majority() bool {
	down := 0
	for _, o := range r.oms {
		if o.state == "DOWN" || o.state == "TERMINATED" {
			down++
		}
	}
	return down < 2
}

func (r *reference) Do(code string) {
	event, o := r.at(code)
	switch event {
	case "a":
		r.apply(o)
	case "c":
		o.flushBatch()
	case "v":
		o.updateLastApplied(o.flushed)
		o.flushed = 0
	case "s":
		o.takeSnapshot()
	case "w":
		o.persist()
	case "st":
		o.state = "STOPPING"
		o.stopped = true
		if o.lastApplied >= o.lastSkipped && o.entries > o.snapshotIndex {
			o.takeSnapshot()
		}
	case "en":
		o.gone("DOWN")
	case "cx":
		o.stopped = true
		o.gone("DOWN")
	case "rs":
		o.state = "UP"
	}
}

func (r *reference) apply(o *refOM) {
	i := o.entries + 1
	if r.log[i-1] == "CONF" {
		o.entries = i
		o.notifyTermIndexUpdated(i)
		return
	}
	answer, exception := o.cache.request(r.log[i-1], i)
	if exception {
		o.gone("TERMINATED")
		return
	}
	o.entries = i
	o.answers[i] = answer
	o.buffer = append(o.buffer, i)
	if !o.whole {
		o.flushBatch()
		o.updateLastApplied(o.flushed)
		o.flushed = 0
	}
}

func (o *refOM) notifyTermIndexUpdated(i int) {
	if i-o.lastNotified > 1 {
		o.lastSkipped = i - 1
	}
	o.lastNotified = i
	if o.lastNotified-o.lastApplied == 1 {
		o.updateLastApplied(i)
	}
}

func (o *refOM) updateLastApplied(i int) {
	reached := i
	if o.h10546 {
		reached = o.lastApplied
	}
	if i < o.lastNotified && reached >= o.lastSkipped {
		i = o.lastNotified
	}
	o.lastApplied = i
}

func (o *refOM) flushBatch() {
	last := slices.Max(o.buffer)
	o.db = o.cache.clone()
	o.buffer = nil
	o.transactionInfo = last
	o.flushed = last
	o.highest = max(o.highest, last)
}

// code is the version that runs: an upgrade begins with the start after the stop.
func (o *refOM) code() string {
	if o.version == "upgrade" {
		if o.stopped && o.state == "UP" {
			return "ordered"
		}
		return "shipped"
	}
	return o.version
}

func (o *refOM) takeSnapshot() {
	o.taking = true
	o.writes = max(o.lastApplied, o.lastNotified)
	if o.code() == "compare" && o.transactionInfo >= o.writes {
		o.writes = -1
	}
}

func (o *refOM) persist() {
	if o.writes >= 0 && (o.code() != "ordered" || o.transactionInfo < o.writes) {
		o.transactionInfo = o.writes
	}
	o.taking = false
	o.writes = 0
	o.snapshotIndex = o.transactionInfo
}

// gone loses memory; what a start reads is worked out here.
func (o *refOM) gone(state string) {
	at := o.transactionInfo
	o.state = state
	o.cache = o.db.clone()
	o.buffer = nil
	o.entries = at
	o.lastApplied = at
	o.snapshotIndex = at
	o.lastNotified = 0
	o.lastSkipped = 0
	o.flushed = 0
	o.taking = false
	o.writes = 0
	maps.DeleteFunc(o.answers, func(i int, _ string) bool { return i > at })
}
