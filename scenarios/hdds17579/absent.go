package hdds17579

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

// What a setup does not have, in words.

// inRing: the OM is in the ring.
func (m *model) inRing(x int8) string {
	if m.members.Has(x) {
		return ""
	}
	return "this run has only one OM"
}

// between: both OMs are in the ring.
func (m *model) between(at engine.At) string {
	if why := m.inRing(at[0]); why != "" {
		return why
	}
	if at[0] == om3 {
		return "om3 never leads here"
	}
	return m.inRing(at[1])
}

// electable: om3 is there for its vote, and for what a follower does.
func (m *model) electable(at engine.At) string {
	if why := m.inRing(at[0]); why != "" {
		return why
	}
	if at[0] == om3 {
		return "om3 never leads here"
	}
	return ""
}

func (m *model) elects(at engine.At) string {
	switch {
	case m.electable(at) != "":
		return m.electable(at)
	case at[1] > 0 && m.members.Len() == 1:
		return "a single OM needs no vote"
	case at[0] == om1 && m.members.Len() > 1 && m.terms == 2 && m.setup.Is("crash", "off"):
		return "om1 led first. It can lead again with terms=3"
	}
	return ""
}

// stepsDown returns why no old leader has to find out by itself that its term is over.
func (m *model) stepsDown(at engine.At) string {
	switch {
	case m.members.Len() == 1:
		return "a single OM has nobody to hear from"
	case m.setup.Is("cut", "off") && m.setup.Is("crash", "off"):
		return "an old leader always hears from the new one here. It needs a partition or a crash"
	}
	return m.electable(at)
}

// applies: the OM has a pipeline.
func (m *model) applies(at engine.At) string {
	if why := m.inRing(at[0]); why != "" {
		return why
	}
	if !m.whole.Has(at[0]) {
		return "om3 only votes here. It does more with third=full"
	}
	return ""
}

func (m *model) learns(at engine.At) string {
	if m.members.Len() == 1 {
		return "a single OM has nobody to hear from"
	}
	return m.applies(at)
}

// flushes: the OM's double buffer has events of its own.
func (m *model) flushes(at engine.At) string {
	if why := m.applies(at); why != "" {
		return why
	}
	if m.short.Has(at[0]) {
		return omNames[at[0]] + " flushes each write at once here"
	}
	return ""
}

func (m *model) calls(at engine.At) string {
	if why := m.electable(at); why != "" {
		return why
	}
	if !m.code[at[0]].CallbackWaits {
		return omNames[at[0]] + " does not wait in notifyLeaderReady"
	}
	return ""
}

func (m *model) offers(at engine.At) string {
	if !m.modes[at[1]] {
		return fmt.Sprintf("clients do not read this way with reads=%s", m.setup.Get("reads"))
	}
	return m.applies(at)
}

// waits: a read can go through Ratis, which it does with the read option
// LINEARIZABLE only.
func (m *model) waits(at engine.At) string {
	switch {
	case !m.options.Linearizable:
		return "no read goes through Ratis with option=default"
	case !m.modes[om.NoHint] && !m.modes[om.LeaderOnly] && !m.modes[om.AllowFollower]:
		return fmt.Sprintf("no read goes through Ratis with reads=%s", m.setup.Get("reads"))
	}
	return m.applies(at)
}

// expires: under a LEVEL queue a time-out is a schedule without that read, as
// long as nothing of the environment holds an OM up.
func (m *model) expires(at engine.At) string {
	if why := m.waits(at); why != "" {
		return why
	}
	if m.limited && !m.edge[at[0]] {
		return "no read waits long enough here. It needs a lock, a pause, a partition or a crash"
	}
	return ""
}

func (m *model) hasService(at engine.At) string {
	if !m.service.on {
		return "there is no service with service=off"
	}
	return m.electable(at)
}

// needs is the setting that an event exists by.
func (m *model) needs(setting string) func(engine.At) string {
	return func(at engine.At) string {
		if why := kit.NotOff(m.setup, setting); why != "" {
			return why
		}
		switch setting {
		case "stall":
			return m.applies(at)
		case "pause":
			return m.flushes(at)
		}
		return m.inRing(at[0])
	}
}
