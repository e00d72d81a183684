package hdds17579

import (
	"cmp"
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

// Each function here returns why a setup does not have an event at all, or "" if it has.

func (m *model) absentUnlessMember(x int8) string {
	if m.members.Has(x) {
		return ""
	}
	return "this run has only one OM"
}

// absentUnlessMayLead leaves out om3, which only votes and follows.
func (m *model) absentUnlessMayLead(at engine.At) string {
	if why := m.absentUnlessMember(at[0]); why != "" {
		return why
	}
	if at[0] == om3 {
		return "om3 never leads here"
	}
	return ""
}

func (m *model) absentUnlessLeaderAndPeer(at engine.At) string {
	return cmp.Or(m.absentUnlessMayLead(at), m.absentUnlessMember(at[1]))
}

func (m *model) absentUnlessElectable(at engine.At) string {
	switch {
	case m.absentUnlessMayLead(at) != "":
		return m.absentUnlessMayLead(at)
	case namedVoter(at) != noOM && m.members.Len() == 1:
		return "a single OM needs no vote"
	case at[0] == om1 && m.members.Len() > 1 && m.maxTerms == 2 && m.setup.Is("crash", "off"):
		return "om1 led first. It can lead again with terms=3"
	}
	return ""
}

// absentUnlessLeaderMayBeCutOff leaves an event out unless a fault can keep the new leader from the
// old one.
func (m *model) absentUnlessLeaderMayBeCutOff(at engine.At) string {
	switch {
	case m.members.Len() == 1:
		return "a single OM has nobody to hear from"
	case m.setup.Is("cut", "off") && m.setup.Is("crash", "off"):
		return "an old leader always hears from the new one here. It needs a partition or a crash"
	}
	return m.absentUnlessMayLead(at)
}

func (m *model) absentUnlessApplying(at engine.At) string {
	if why := m.absentUnlessMember(at[0]); why != "" {
		return why
	}
	if !m.applying.Has(at[0]) {
		return "om3 only votes here. It does more with third=full"
	}
	return ""
}

func (m *model) absentUnlessApplyingFollower(at engine.At) string {
	if m.members.Len() == 1 {
		return "a single OM has nobody to hear from"
	}
	return m.absentUnlessApplying(at)
}

// absentUnlessFlushesAreEvents leaves an event out unless the OM's flushes are events of their own.
func (m *model) absentUnlessFlushesAreEvents(at engine.At) string {
	if why := m.absentUnlessApplying(at); why != "" {
		return why
	}
	if m.flushingAtOnce.Has(at[0]) {
		return omNames[at[0]] + " flushes each write at once here"
	}
	return ""
}

func (m *model) absentUnlessCallbackWaits(at engine.At) string {
	if why := m.absentUnlessMayLead(at); why != "" {
		return why
	}
	if !m.versions[at[0]].CallbackWaits {
		return omNames[at[0]] + " does not wait in notifyLeaderReady"
	}
	return ""
}

func (m *model) needsReadMode(at engine.At) string {
	if !m.readModes[at[1]] {
		return fmt.Sprintf("clients do not read this way with reads=%s", m.setup.Get("reads"))
	}
	return m.absentUnlessApplying(at)
}

// absentUnlessReadIndexIsUsed leaves an event out unless reads go through Ratis, which takes the
// read option LINEARIZABLE.
func (m *model) absentUnlessReadIndexIsUsed(at engine.At) string {
	switch {
	case !m.readOptions.Linearizable:
		return "no read goes through Ratis with option=default"
	case !m.readModes[om.NoHint] && !m.readModes[om.LeaderOnly] && !m.readModes[om.AllowFollower]:
		return fmt.Sprintf("no read goes through Ratis with reads=%s", m.setup.Get("reads"))
	}
	return m.absentUnlessApplying(at)
}

// absentUnlessReadCanHang leaves a timeout out unless a read can wait forever, because of a fault or because it
// waits for a signal. In other setups, a timeout only leads to states that a run without the read also reaches.
func (m *model) absentUnlessReadCanHang(at engine.At) string {
	if why := m.absentUnlessReadIndexIsUsed(at); why != "" {
		return why
	}
	if m.faultless && !m.waitsForSignal[at[0]] {
		return "no read waits long enough here. It needs a lock, a pause, a partition or a crash"
	}
	return ""
}

func (m *model) absentUnlessServiceRuns(at engine.At) string {
	if m.service == noService {
		return "there is no service with service=off"
	}
	return m.absentUnlessMayLead(at)
}

// absentUnlessFaultIsOn returns a function that leaves an event out unless a setting is on, and the
// OM has the part which the fault hits.
func (m *model) absentUnlessFaultIsOn(setting string) func(engine.At) string {
	return func(at engine.At) string {
		if why := kit.NotOff(m.setup, setting); why != "" {
			return why
		}
		switch setting {
		case "stall":
			return m.absentUnlessApplying(at)
		case "pause":
			return m.absentUnlessFlushesAreEvents(at)
		}
		return m.absentUnlessMember(at[0])
	}
}
