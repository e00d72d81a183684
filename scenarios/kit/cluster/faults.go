package cluster

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/scenarios/kit"
)

// fault is a kind of fault with a bound.
type fault int8

const (
	crashes fault = iota
	losses
	duplicates
	reorders
	faultKinds
)

// faults has the key of each setting, its title and note, and the reason when its bound is reached.
var faults = [faultKinds]struct{ key, title, note, usedUp string }{
	crashes: {
		key:    "crashes",
		title:  "crashes",
		note:   "the most crashes in a run, of all nodes together",
		usedUp: "this setup allows no more crashes",
	},
	losses: {
		key:    "losses",
		title:  "lost messages",
		note:   "the most messages that the network loses in a run",
		usedUp: "this setup allows no more lost messages",
	},
	duplicates: {
		key:    "duplicates",
		title:  "duplicated messages",
		note:   "the most messages that the network copies in a run",
		usedUp: "this setup allows no more duplicated messages",
	},
	reorders: {
		key:    "reorders",
		title:  "reordered messages",
		note:   "how often a message can overtake older ones on its link",
		usedUp: "this setup allows no more reordered messages",
	},
}

func (f fault) boundSetting(choices []int) engine.Switch {
	return kit.WithNote(kit.Number(faults[f].key, faults[f].title, choices...), faults[f].note)
}

// Crashes returns the setting "crashes": how often nodes may crash in one run. The first choice is
// the default.
func Crashes(choices ...int) engine.Switch { return crashes.boundSetting(choices) }

// Losses returns the setting "losses": how many messages the network may lose in one run.
func Losses(choices ...int) engine.Switch { return losses.boundSetting(choices) }

// Duplicates returns the setting "duplicates": how many messages the network may copy in one run.
func Duplicates(choices ...int) engine.Switch { return duplicates.boundSetting(choices) }

// Reorders returns the setting "reorders": how often a message may overtake older ones on its link
// in one run. Messages on different links arrive in any order anyway.
func Reorders(choices ...int) engine.Switch { return reorders.boundSetting(choices) }

// bounds has the bound of each fault in a setup, or -1 if the scenario has no such setting.
type bounds [faultKinds]int8

func boundsOf(u engine.Setup) (b bounds) {
	for f, kind := range faults {
		b[f] = -1
		if slices.ContainsFunc(u.Scenario().Settings, func(sw engine.Switch) bool { return sw.Key == kind.key }) {
			n := kit.NumberOf(u, kind.key)
			b[f] = int8(n)
			if n < 0 || int(b[f]) != n {
				panic(fmt.Sprintf("the setting %s is %d: a bound is 0 to 127", kind.key, n))
			}
		}
	}
	return b
}

func (b bounds) has(f fault) bool { return b[f] >= 0 }

// absenceReason says that this setup does not have a fault, or returns "".
func (b bounds) absenceReason(f fault) string {
	return kit.Only(b[f] <= 0, "this setup has no "+faults[f].title)
}

// A search describes each state with these bits, and skips the guard of an event if a bit that the event needs is
// not set. Each constant is the first bit of a group. For example, running<<2 says that the node with the index 2
// is running.
const (
	running     engine.Facts = 1                         // a bit for each node that is up
	stopped                  = running << MaxNodes       // a bit for each node that is down
	withinBound              = stopped << MaxNodes       // a bit for each fault whose bound is not reached
	carrying                 = withinBound << faultKinds // a bit for each link that has a message
)

func (b *builder[N, M, G]) filterFacts(s *State[N, M, G]) (facts engine.Facts) {
	for i, down := range s.down[:s.size] {
		if down {
			facts |= stopped << i
		} else {
			facts |= running << i
		}
	}
	for f, used := range s.used {
		if used < b.bounds[f] {
			facts |= withinBound << f
		}
	}
	all := s.inFlight.Items()
	for i := range all {
		facts |= carrying << uint8(all[i].link)
	}
	return facts
}

// factsNeededBy returns the facts that an event needs. An action that the author has added to the result of
// [Spec.Model] needs no facts.
func (b *builder[N, M, G]) factsNeededBy(action string, at engine.At) engine.Facts {
	if needs := b.needs[action]; needs != nil {
		return needs(at)
	}
	return 0
}

func (b *builder[N, M, G]) addCrashes() {
	if !b.bounds.has(crashes) {
		return
	}
	each := engine.Each(b.Nodes)
	absent := func(at engine.At) string { return cmp.Or(b.missingNodeReason(at[0]), b.bounds.absenceReason(crashes)) }
	b.addAction(engine.Action[State[N, M, G]]{
		Name: "crash", Key: "x", Label: "{0} crashes", Each: each, Group: engine.GroupEnvironment, Sign: engine.Fault, Absent: absent,
		Unless: func(s *State[N, M, G], at engine.At) engine.Reason {
			if s.down[at[0]] {
				return engine.Because(isDown)
			}
			return b.requireBound(s, crashes)
		},
	}, b.crash, func(at engine.At) engine.Facts { return running<<at[0] | withinBound<<crashes })
	b.addAction(engine.Action[State[N, M, G]]{
		Name: "restart", Key: "r", Label: "{0} restarts", Each: each, Group: engine.GroupEnvironment, Fair: true, Absent: absent,
		Unless: func(s *State[N, M, G], at engine.At) engine.Reason {
			return kit.Require(s.down[at[0]], "it is running")
		},
	}, b.restart, func(at engine.At) engine.Facts { return stopped << at[0] })
}

// requireBound returns a reason if the bound of a fault is reached.
func (b *builder[N, M, G]) requireBound(s *State[N, M, G], f fault) engine.Reason {
	return kit.Require(s.used[f] < b.bounds[f], faults[f].usedUp)
}

func (b *builder[N, M, G]) crash(t Turn[N, M, G]) {
	*t.Me = b.Survives(*t.Me)
	t.down[t.I] = true
	t.used[crashes]++
	for i := int8(0); b.Connections && i < t.inFlight.Len(); {
		if l := t.inFlight.Items()[i].link; l.from() == t.I || l.to() == t.I {
			t.takeMessage(i, engine.Lost)
		} else {
			i++
		}
	}
}

func (b *builder[N, M, G]) restart(t Turn[N, M, G]) {
	t.down[t.I] = false
	if b.Restart != nil {
		b.Restart(t)
	}
}
