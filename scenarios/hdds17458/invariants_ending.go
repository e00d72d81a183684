package hdds17458

import (
	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

func (n narrator) isRestored(at engine.Moment) bool {
	s := stateAt(at, at.Step)
	if !n.compareReplicas(s).Well() || !n.noOMHasTerminated(s).Well() || !n.snapshotsProtectBucket(s).Well() {
		return false
	}
	return !n.onlySomeRecreatedBucket(s) && !n.hasLostDeletion(&s.oms[stateAt(at, at.Harm).leader])
}

// hasLostDeletion reports whether a checkpoint has brought back the bucket that an OM had deleted.
func (n narrator) hasLostDeletion(o *om.OM) bool {
	isDeleted := false
	for i := int8(1); i <= o.Applied; i++ {
		if op := n.log.At(i).Op; o.Answers[i] == om.OK && (op == om.DeleteBucket || op == om.CreateBucket) {
			isDeleted = op == om.DeleteBucket
		}
	}
	return isDeleted && o.HasBucket(om.BucketB)
}

// onlySomeRecreatedBucket reports whether a CreateBucket succeeded on some OMs and failed on
// others. All OMs then have a bucket b, but not the same one, and the model's rows cannot show
// that.
func (n narrator) onlySomeRecreatedBucket(s *state) bool {
	for i := 1; i <= len(n.log); i++ {
		answered := func(a om.Answer) func(*om.OM) bool { return func(o *om.OM) bool { return o.Answers[i] == a } }
		refused := func(o *om.OM) bool { return o.Answers[i] != om.OK && o.Answers[i] != om.NoAnswer }
		if n.log.At(int8(i)).Op == om.CreateBucket && n.firstOMWhere(s, answered(om.OK)) != "" && n.firstOMWhere(s, refused) != "" {
			return true
		}
	}
	return false
}

func (n narrator) knownLimitPreset(at engine.Moment) string {
	return kit.Only(n.firstOMWhere(stateAt(at, at.Harm), waitsForPausedFlush) != "", "limit-paused")
}

// describeHalt says why no OM can go on, or why the purge cannot enter the log. No restart and no
// election happens by itself.
func (n narrator) describeHalt(at engine.State) string {
	s := at.(state)
	if n.firstOMWhere(&s, func(o *om.OM) bool { return o.Process == om.Up }) == "" {
		return "no OM is running"
	}
	return kit.Only(n.isPurgeWithheld(&s) && s.oms[s.leader].Process == om.Down, "the leader "+omArgs[s.leader].Name+" is down")
}

// waitsForLeadersFlush reports whether DeleteBucket is stuck before it enters the log. That can happen in
// every version.
func (n narrator) waitsForLeadersFlush(at engine.Moment) bool {
	return at.Rule == "progress" && n.isPurgeWithheld(stateAt(at, at.Harm))
}

// firstOMWhere returns the name of the first OM that passes the given test, or "".
func (n narrator) firstOMWhere(s *state, passes func(*om.OM) bool) string {
	for k := range n.omCount {
		if passes(&s.oms[k]) {
			return omArgs[k].Name
		}
	}
	return ""
}
