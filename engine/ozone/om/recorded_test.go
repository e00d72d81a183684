package om_test

import (
	"testing"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/ozone/raft"
)

// recorded walks an OM over a fixed log with snapshots at any time: how many states
// it has, whether the database ever says less than it has, and whether it ever says
// more: that an entry is in it that is not. It fails if a
// snapshot has to wait for anything else than the index of the last CONF entry.
func recorded(t *testing.T, n *raft.Node, rule om.SnapshotRule) (states int, less, more bool) {
	t.Helper()
	f := &om.Flow{Number: 1}
	found := []om.Recorded{{}}
	seen := map[om.Recorded]bool{{}: true}
	for i := 0; i < len(found); i++ {
		r := found[i]
		less = less || r.Index < r.Rows
		more = more || n.Transaction(r.Index) > r.Rows
		if r.Behind() != (r.Notified > r.Applied) {
			t.Errorf("a snapshot waits: %v, and a CONF entry is ahead: %v; want both or neither: %+v",
				r.Behind(), r.Notified > r.Applied, r)
		}
		try := func(why engine.Reason, do func(*om.Recorded)) {
			next := r
			if !why.Well() {
				return
			}
			do(&next)
			if !seen[next] {
				seen[next] = true
				found = append(found, next)
			}
		}
		if !r.Taking {
			try(r.BlocksConf(f, n), func(r *om.Recorded) { r.Conf() })
			try(r.BlocksHand(f, n), func(r *om.Recorded) { r.Hand(); r.Execute(n) })
		}
		try(r.BlocksCommit(f), (*om.Recorded).Commit)
		try(r.BlocksAdvance(f), func(r *om.Recorded) { r.Advance(f) })
		try(r.BlocksTake(f), func(r *om.Recorded) { r.Take(rule) })
		try(r.BlocksWrite(f), func(r *om.Recorded) { r.Write(rule) })
	}
	return len(found), less, more
}

// A snapshot that overwrites the index can lower it below the rows. One that compares before it writes can do
// so only after a CONF entry that the database lacks. One that compares and writes in a single step never
// does.
func TestRecorded(t *testing.T) {
	for _, c := range []struct {
		log                       string
		overwrites, compares, all bool // whether the index falls below the rows
	}{
		{log: "e e e", overwrites: true, compares: false, all: false},
		{log: "c1 e e", overwrites: true, compares: true, all: false},
		{log: "e e c1", overwrites: true, compares: false, all: false},
		{log: "e c1 e c2 e", overwrites: true, compares: true, all: false},
		{log: "c1 c2", overwrites: false, compares: false, all: false},
	} {
		n := fixed(c.log)
		for rule, want := range map[om.SnapshotRule]bool{
			om.SnapshotOverwrites: c.overwrites,
			om.SnapshotCompares:   c.compares,
			om.SnapshotOrdered:    c.all,
		} {
			states, less, more := recorded(t, n, rule)
			if less != want || more {
				t.Errorf("%s, rule %d, %d states: the index falls below the rows: %v, want %v; it names an entry that is not there: %v", c.log, rule, states, less, want, more)
			}
		}
	}
}

// A snapshot that does not wait for the entries before an election reads the index of the election, as Ozone
// does.
func TestRecordedTake(t *testing.T) {
	n := fixed("e c1")
	var r om.Recorded
	r.Hand()
	r.Execute(n)
	r.Conf()
	r.Take(om.SnapshotOverwrites)
	if !r.Behind() || r.Read != 2 {
		t.Errorf("entry 1 is not flushed, and the snapshot reads %d, want 2: %+v", r.Read, r)
	}
}

// After a stop, the OM applies entries again from the recorded index, even if the database has later rows.
func TestRecordedStop(t *testing.T) {
	n := fixed("c1 e e")
	f := &om.Flow{Number: 1}
	var r om.Recorded
	r.Conf()
	for range 2 {
		r.Hand()
		r.Execute(n)
	}
	r.Commit()
	r.Take(om.SnapshotOverwrites)
	r.Write(om.SnapshotOverwrites)
	r.Advance(f)
	r.Stop()
	if r.Index != 1 {
		t.Errorf("after the stop, Index = %d, want 1", r.Index)
	}
	if r.Rows != 3 {
		t.Errorf("after the stop, Rows = %d, want 3", r.Rows)
	}
	if r.Handed != 1 {
		t.Errorf("after the stop, Handed = %d, want 1", r.Handed)
	}
	if got := r.Next(n); got != 0 {
		t.Errorf("after the stop, Next = %v, want 0", got)
	}
}
