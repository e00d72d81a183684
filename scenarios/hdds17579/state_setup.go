package hdds17579

import (
	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/ozone/raft"
)

// newModel returns the model with the settings and versions of a setup.
func newModel(u engine.Setup) *model {
	m := &model{
		setup: u, members: raft.Only(om1, om2, om3), applying: raft.Only(om1, om2), flushingAtOnce: raft.Only(om1),
		readOptions:        om.ReadOptions{Linearizable: u.Is("option", "linearizable"), Skip: u.Is("skip", "on"), Lease: u.Is("lease", "on")},
		readModes:          readModesOf(u.Get("reads")),
		prefill:            parseNumber(u.Get("prefill")),
		laterWrites:        parseNumber(u.Get("after")),
		maxTerms:           parseNumber(u.Get("terms")),
		writesNeedBucket:   !u.Is("write", "key"),
		failsWithoutBucket: u.Is("write", "bucket"),
		service:            serviceOf(u.Get("service")),
	}
	m.firstTermWrites = m.prefill + parseNumber(u.Get("before"))
	switch {
	case u.Is("oms", "1"):
		m.members = raft.Only(om1)
		m.applying = raft.Only(om1)
	case u.Is("third", "full"):
		m.applying = m.members
		m.flushingAtOnce = m.flushingAtOnce.With(om3)
	}
	if u.Is("first", "full") || u.Is("terms", "3") || u.Is("oms", "1") {
		m.flushingAtOnce = m.flushingAtOnce.Without(om1)
	}
	hasRatisMode := m.readModes[om.NoHint] || m.readModes[om.LeaderOnly] || m.readModes[om.AllowFollower]
	m.usesReadIndex = m.readOptions.Linearizable && hasRatisMode
	m.faultless = u.Is("stall", "off") && u.Is("pause", "off") && u.Is("cut", "off") && u.Is("crash", "off")
	for x := range int8(oms) {
		name := omNames[x]
		m.flows[x] = om.Flow{Number: x + 1, Permits: int(parseNumber(u.Get("permits"))), Index: indexRuleOf(u.Get(name + "-index"))}
		if m.flushingAtOnce.Has(x) {
			m.flows[x].Permits = 0
		}
		m.versions[x] = versionOf(u.Get(name))
		m.waitsForSignal[x] = u.Is(name+"-queue", "edge")
		if m.waitsForSignal[x] {
			m.flushingAtOnce = m.flushingAtOnce.Without(om3) // a read that waits for a signal looks at what is flushed
		}
	}
	return m
}

// parseNumber returns the value of a choice that consists of digits.
func parseNumber(choice string) int8 {
	n := int8(0)
	for _, digit := range choice {
		n = 10*n + int8(digit-'0')
	}
	return n
}

// versionOf returns the mechanisms of a version. "term-check" is the report's patch.
func versionOf(key string) om.Readiness {
	return map[string]om.Readiness{
		"shipped":               {},
		"term-check":            {NeedsTerm: true},
		"laf-reject":            {RejectsFollowerRead: true},
		"lease-fix":             {LeaseIsForFollowers: true},
		"service-check":         {ServiceWaits: true},
		"ratis-waits":           {StartupWaits: true},
		"in-order":              {NotifiesInOrder: true},
		"callback-waits":        {CallbackWaits: true},
		"ratis2-ready":          {NeedsIndex: true},
		"term-check-laf-reject": {NeedsTerm: true, RejectsFollowerRead: true},
		"term-check-lease-fix":  {NeedsTerm: true, LeaseIsForFollowers: true},
		"term-check-in-order":   {NeedsTerm: true, NotifiesInOrder: true},
		"term-check-laf-reject-lease-fix": {
			NeedsTerm: true, RejectsFollowerRead: true, LeaseIsForFollowers: true},
		"all-four": {NeedsTerm: true, RejectsFollowerRead: true, LeaseIsForFollowers: true, NotifiesInOrder: true},
	}[key]
}

func indexRuleOf(key string) om.IndexRule {
	return map[string]om.IndexRule{"head": om.IndexHead, "h10546": om.Index10546, "none": om.IndexNone}[key]
}

func serviceOf(key string) serviceKind {
	return map[string]serviceKind{"deleting": keyDeleting, "snapshots": snapshotKeyDeleting, "other": openKeyCleanup}[key]
}

// readModesOf returns the modes in which a client may read.
func readModesOf(reads string) (on [om.Modes]bool) {
	for _, mode := range map[string][]om.Mode{
		"default": {om.DefaultRead}, "none": nil, "no-hint": {om.NoHint}, "leader-only": {om.LeaderOnly},
		"allow-follower": {om.AllowFollower}, "local-lease": {om.LocalLease},
		"linearizable": {om.LeaderOnly, om.AllowFollower},
		"any":          {om.NoHint, om.DefaultRead, om.LeaderOnly, om.AllowFollower, om.LocalLease},
	}[reads] {
		on[mode] = true
	}
	return on
}

// initialState returns a ring in which om1 leads term 1, and every OM has passed its startup entry.
// With prefill, om1 has acknowledged and flushed some writes, which the others have yet to apply. A
// single OM has instead just restarted, without having flushed them.
func (m *model) initialState() state {
	var s state
	s.ring[om1].Ring = m.members
	s.ring.Lead(om1, 1)
	leader := &s.ring[om1]
	leader.Ring = m.members
	leader.Entries[0].Ring = m.members
	for n := range m.prefill {
		s.ring.Write(om1)
		s.client.acked.add(firstWriteIndex + n)
	}
	leader.Commit = leader.Last
	for x := range s.oms {
		s.oms[x].Pipeline = om.Pipeline{Handed: 1, Applied: 1, Notified: 1}
		if x > 0 && m.members.Has(int8(x)) {
			s.ring[x] = *leader
			s.ring[x].Role = raft.Follower
		}
		if !m.applying.Has(int8(x)) {
			s.ring[x].Commit = 0
			s.oms[x] = ozoneManager{}
		}
	}
	if last := leader.Last; m.prefill > 0 {
		s.oms[om1].Pipeline = om.Pipeline{Handed: last, Executed: last, Swapped: last, Flushed: last, Applied: last, Notified: 1}
		if m.members.Len() == 1 {
			s.oms[om1].Pipeline = om.Pipeline{}
			s.ring[om1].Stop()
		}
	}
	return s
}
