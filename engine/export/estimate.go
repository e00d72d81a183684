package export

import (
	"math/rand/v2"

	"interleave/engine"
	"interleave/engine/address"
)

// estimateTotal returns a low estimate of the sum of size(n) for n from first to last, from a few of them. It
// takes the smaller one of each two neighbours, so that a single large step does not count for all around it. The
// samples are at uneven distances, or they might all fall on a log's periodic report.
func (o *output) estimateTotal(first, last int, size func(n int) int) (total int) {
	const samples = 16
	gap := (last - first) / samples
	if gap < 2 {
		return 0 // the steps themselves are as quick
	}
	random := rand.New(rand.NewPCG(1, 1)) // a run always gets the same answer
	before := 0
	for i := range o.steps(0, samples-1) {
		now := size(first + i*gap + random.IntN(gap))
		total += min(before, now) * gap
		before = now
	}
	return total
}

// expectRepeats stops the output if the repeated steps up to last would alone exceed its limit. A link can go round
// a loop of a small file 2,000 times. size returns the bytes that step n has at least, and must depend only on the
// step's event and the state before it.
func (o *output) expectRepeats(t engine.Trace, last int, size func(n int) int) {
	type transition struct {
		from  engine.State
		event int
	}
	first := map[transition]int{}
	repeats := map[int]int{} // by the step that is repeated
	for n := 1; n <= min(last, address.MaxEvents); n++ {
		taken := transition{t.Steps[n-1].State, t.Steps[n].Event}
		if earlier, isRepeat := first[taken]; isRepeat {
			repeats[earlier]++
		} else {
			first[taken] = n
		}
	}
	total := 0
	for n, count := range repeats {
		if o.hasStopped() {
			return
		}
		total += (1 + count) * size(n)
		o.expect(total)
	}
}
