//go:build long

package hdds16832

import (
	"strconv"

	"interleave/engine"
	"interleave/engine/ozone/ha"
	"interleave/engine/ozone/raft"
)

// abstractModel returns the abstraction of a setup with cut=on and no other changed setting. README.md
// has the argument. It uses the model's own guards, effects and properties. It forgets some values after
// each event, and an event that reads one tries all that it could have had: its third argument is that guess.
func (m *model) abstractModel() engine.Model[state] {
	var all []action
	for _, a := range m.actions() {
		all = append(all, m.abstractActions(a)...)
	}
	return engine.Model[state]{
		Init: m.initialState(), Actions: all, Panels: m.panels(), Names: reasonNames(),
		Properties: append(m.properties(), engine.Always("abstraction-applies", "The assumptions of the abstraction hold", m.assumptionsHold)),
		Filter:     engine.Filter[state]{Facts: m.filterFacts, Needs: factsNeededByEvent},
	}
}

// forget turns a state into the one that stands for it in the abstraction.
func (m *model) forget(s *state) {
	s.partitioned = 0
	top := &s.ring[0]
	for i := range s.ring {
		if s.ring[i].Commit > top.Commit {
			top = &s.ring[i]
		}
	}
	for i := range s.ring {
		n := &s.ring[i]
		o := &s.oms[i]
		n.Commit = max(n.Commit, min(top.Commit, raft.Common(n, top)))
		// It applies each entry at once that leaves its peers as they are.
		for o.install.Index == 0 && o.applied < n.Commit {
			if e := n.At(o.applied + 1); e.Conf() && (e.Ring != o.members.Raft || lastChange(*n, o.applied+1) > o.applied) {
				break
			}
			o.applied++
		}
		o.flushed = 0
		o.lastConfApplied = lastChange(*n, o.lastConfApplied)
		if n.Role != raft.Leader && !s.isDownloadQueuedFrom(int8(i)) {
			n.Snapshot = 0
			n.Purged = 0 // if it is elected, one snapshot brings them back
		}
		if o.install.Status == ha.Installed {
			o.install = ha.Install{}
		}
		if o.install.Status == ha.Downloaded {
			o.install.From = 0
		}
	}
	s.forgetHistory()
}

// forgetHistory rewrites the entries that all three members have applied. Only the number of writes
// among them and their last term are read again.
func (s *state) forgetHistory() {
	past := s.ring[0]
	for i := range s.ring {
		past.Last = min(past.Last, s.oms[i].applied, s.ring[i].Commit, raft.Common(&s.ring[0], &s.ring[i]))
	}
	if past.Members() != allOMs {
		return
	}
	confs := int(past.Last) - past.Writes()
	term := past.At(past.Last).Term
	for i := range s.ring {
		n := &s.ring[i]
		n.Ring = allOMs
		s.oms[i].lastConfApplied = 0
		for k := range n.Entries[:past.Last] {
			n.Entries[k] = (raft.Entry{Term: term})
			if k < confs {
				n.Entries[k].Ring = allOMs
			}
		}
	}
}

func (s *state) isDownloadQueuedFrom(x int8) bool {
	return firstOM(func(f int8) bool { return s.oms[f].install == ha.Install{Status: ha.Queued, From: x} }) >= 0
}

// lastChange returns the last entry up to an index that changes the members, or 0.
func lastChange(n raft.Node, through int8) int8 {
	n.Last = through
	return n.Changed()
}

// abstractActions returns what stands for an action in the abstraction. An event stays fair only if no
// forgotten value can block it while catch-up is unmet.
func (m *model) abstractActions(a action) []action {
	unless := a.Unless
	do := a.Do
	a.Fair = a.Name == "install" || a.Name == "install-failed" || a.Name == "reload"
	a.Do = func(s *state, at engine.At, _ *engine.Recorder) { do(s, at, nil); m.forget(s) }
	switch a.Name {
	case "heal":
		return nil
	case "cut": // lasts for one event, so that a failed download passes a state that meets catch-up
		a.Do = do
		a.Unless = func(s *state, at engine.At) engine.Reason {
			i := &s.oms[at[0]].install
			return blocksUnless(s.partitioned == 0 && i.Status == ha.Queued && i.From == s.leader())
		}
	case "elect", "step-down": // the guess is the other OMs that are partitioned
		a.Each = withGuess(a.Each, int8(allOMs))
		a.Unless = func(s *state, at engine.At) engine.Reason {
			if raft.Peers(at[2]).Has(at[0]) {
				return blocksUnless(false)
			}
			defer swap(&s.partitioned, swap(&s.partitioned, raft.Peers(at[2])))
			return unless(s, at)
		}
		a.Do = func(s *state, at engine.At, _ *engine.Recorder) {
			s.partitioned = raft.Peers(at[2])
			do(s, at, nil)
			m.forget(s)
		}
	case "snapshot": // the guess is what the leader has applied
		a.Each = withGuess(a.Each, m.maxEntries)
		a.Unless = func(s *state, at engine.At) engine.Reason {
			applied := &s.oms[at[0]].applied
			if at[2] > *applied || at[2] <= s.ring[at[0]].Snapshot {
				return blocksUnless(false)
			}
			defer swap(applied, swap(applied, at[2]))
			return unless(s, at)
		}
		a.Do = func(s *state, at engine.At, _ *engine.Recorder) {
			applied := swap(&s.oms[at[0]].applied, at[2])
			do(s, at, nil)
			s.oms[at[0]].applied = applied
			m.forget(s)
		}
	case "install": // the guess is what the sender has flushed, or 0 if it is deposed and partitioned
		a.Each = withGuess(a.Each, m.maxEntries)
		a.Unless = func(s *state, at engine.At) engine.Reason {
			from := s.oms[at[0]].install.From
			if at[2] == 0 && from == s.leader() || at[2] > 0 && (at[2] < s.ring[from].Snapshot || at[2] > s.oms[from].applied) {
				return blocksUnless(false)
			}
			return unless(s, at)
		}
		a.Do = func(s *state, at engine.At, _ *engine.Recorder) {
			from := s.oms[at[0]].install.From
			s.oms[from].flushed = at[2]
			if at[2] == 0 {
				s.partitioned = raft.Only(from)
			}
			do(s, at, nil)
			m.forget(s)
		}
	case "notify": // a deposed leader may stay partitioned forever
		current := a
		current.Each = withGuess(a.Each, 0)
		current.Fair = true
		current.Unless = func(s *state, at engine.At) engine.Reason {
			return blocksUnless(at[0] == s.leader() && unless(s, at).Well())
		}
		return []action{a, current}
	}
	return []action{a}
}

// assumptionsHold is the invariant on which the abstraction's own soundness rests.
func (m *model) assumptionsHold(s *state) engine.Reason {
	for l := range int8(oms) {
		behind := 0
		for f := range int8(oms) {
			if !s.ring.Behind(l, f) {
				continue
			}
			behind++
			if behind > 1 {
				return engine.Because("two OMs are behind, so partitions may hold them up in turns")
			}
			if ring := s.ring[l].Members(); s.ring[f].Last > 0 && (s.ring[f].Members() != ring || s.oms[f].members.Raft != ring) {
				return engine.Because("a notification may change the peers of an OM that has entries to apply")
			}
		}
		if n := &s.ring[l]; n.Role == raft.Leader && l != s.leader() && n.Commit < n.Changed() {
			return engine.Because("a leader is deposed during a change of members")
		}
	}
	return engine.Reason{}
}

// withGuess returns each list of arguments with each third argument from 0 to most.
func withGuess(each [][]engine.Arg, most int8) (all [][]engine.Arg) {
	for _, args := range each {
		for n := range most + 1 {
			name := strconv.Itoa(int(n))
			all = append(all, []engine.Arg{args[0], args[len(args)-1], {Name: name, Short: name, N: n}})
		}
	}
	return all
}

func blocksUnless(isPossible bool) engine.Reason {
	if isPossible {
		return engine.Reason{}
	}
	return engine.Because("the abstraction has no such event here")
}

// swap stores a value, and returns the former one.
func swap[T any](p *T, value T) (old T) {
	old = *p
	*p = value
	return old
}
