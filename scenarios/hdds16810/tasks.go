package hdds16810

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// firstTask returns the task that repeats the run which the start page plays.
func firstTask() engine.Challenge {
	return engine.Challenge{
		Goal:     "Make a replica claim a BCSID for a chunk that it lacks.",
		Allows:   "Only d1 has chunk 2, and there it is corrupt. d2 and d3 can each reconcile with their peers, in either order.",
		Setup:    "shipped",
		Buttons:  "st2-1-3/f2-*/rp2-*/ra2/wt2/sc2 st2-3-1 st3-1-2/f3-*/rp3-*/ra3/wt3/sc3 st3-2-1",
		Property: "bcsid-held",
		Solution: "st2-1-3.f2-1.rp2-1-0.rp2-1-1.wt2.st3-2-1.f3-2.rp3-2-0.rp3-2-1.ra3",
		Hints: [3]string{
			"A replica that asks d1 sees the gap. One that asks a partly repaired peer does not.",
			"Let d2 ask d1 first, and finish that round.",
			"Then let d3 ask d2 first, and pull both blocks.",
		},
	}
}

// walkthroughChallenges returns the challenges with which the walkthrough ends.
func walkthroughChallenges() []engine.Challenge {
	bug := engine.Challenge{
		Goal:     "Make SCM close a replica as complete, although it lacks chunk 2.",
		Allows:   "This time d1 is intact, and a failed call has left the gap on d2. One call of d3 may fail, too: it then asks its other peer. d3 closes when it has reported and SCM has sent a force close.",
		Setup:    "shipped-b failures=2 scm=on spare=on",
		Start:    d2Failed + "f2-3.rp2-3-0.ra2.wt2.sc2",
		Buttons:  "fc0 cl1 rt2 st3-1-2/f3-[12]/rp3-[12]-*/ra3/wt3 fr3-1-i rt3 cl3",
		Property: "closed-complete",
		Solution: "st3-1-2.fr3-1-i.f3-2.rp3-2-1.ra3.rt3.fc0.cl3",
		Hints: [3]string{
			"d3 must not reach d1, which has chunk 2: fail that call. Once d3 has raised its BCSID, let it report, and let SCM close it.",
			"d3 pulls block 1 from d2, and takes its BCSID, 4.",
			"After the report SCM sends a force close. Let d3 close.",
		},
	}
	return kit.Tasks(bug, "cap-b failures=2 scm=on spare=on", [3]string{
		"Take the same order as before. How far does d3 raise its BCSID?",
		"No raise goes above the container BCSID of the peer, and that of d2 is 1.",
		"d3 stays at the BCSID of d2, and SCM closes only the replicas with the highest one.",
	})
}
