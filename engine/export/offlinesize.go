package export

import (
	"math"
	"math/rand/v2"
	"slices"

	"interleave/engine/render/commentary"
)

// expectPlainPage stops the output if a sample of the steps shows that the saved page of an opened file is too large.
// It draws more steps the closer the page is to its limit, and at most a tenth of them. It stops a page only if
// even the least size that the sample allows leaves less than a tenth of the limit unused.
func (r *replayedRun) expectPlainPage() {
	steps := r.Trace.Len()
	enough := 16 // steps for the next estimate
	if steps/10 < enough {
		return // the steps themselves are as quick
	}
	texts := newTextTable(&scriptData{}, r.out)
	encoder := newPlainEncoder(texts, commentary.NewPlain(r.result), laneOptions{pair: r.pair()})
	encoder.encode(0)
	sample := pageSample{population: steps, texts: map[int]*sampledText{}}
	emptyList := len(renderString(stepList("", nil)))
	order := rand.New(rand.NewPCG(1, 1)).Perm(steps) // a run always gets the same answer
	for i := range r.out.steps(1, steps/10) {
		n := order[i-1] + 1
		if n > 1 {
			encoder.encode(n - 1)
		}
		step, _ := encoder.encode(n)
		item := asciiHTML(renderString(stepList("", []sheetStep{r.newSheetStep(n)})))
		sample.add(len(item)-emptyList+len(scriptJSON(step)), step.textNumbers(), texts.data.Texts)
		if i < enough {
			continue
		}
		enough += enough / 16
		low, high := sample.estimate()
		if limit := float64(r.out.limit); high < 0.95*limit { // the sample lacks a few percent, such as the timeline
			return
		}
		r.out.expect(int(low / 0.92)) // with a margin for the noise that the bounds miss
	}
}

// A pageSample has random steps of a saved page. Most of the page is texts, which it stores once however many steps
// use them. So its size depends on how often texts come back, which shows in the texts that sampled steps share.
type pageSample struct {
	population int                  // the steps of the page
	own        []float64            // for each sampled step, its bytes without texts
	texts      map[int]*sampledText // by their numbers
}

type sampledText struct {
	size  float64
	uses  int // by how many sampled steps
	first int // the position of the first of them in the sample
}

// add adds a step that has own bytes, and uses some of all texts.
func (s *pageSample) add(own int, used []int, all []string) {
	for _, number := range used {
		if s.texts[number] == nil {
			s.texts[number] = &sampledText{size: float64(len(scriptJSON(all[number])) + len(",")), first: len(s.own)}
		}
		s.texts[number].uses++
	}
	s.own = append(s.own, float64(own))
}

// estimate returns the least and the most bytes that all steps are likely to have.
//
// The most assumes that a text which only one sampled step uses never comes back. The least is the lower bound of Chao
// and Lin (2012) on the number of species in a finite population, with texts for species, weighted by their size.
func (s *pageSample) estimate() (low, high float64) {
	var seen, twice float64
	once := make([]float64, len(s.own)) // for each step, the bytes of the texts that no other uses
	for _, t := range s.texts {
		seen += t.size
		switch t.uses {
		case 1:
			once[t.first] += t.size
		case 2:
			twice += t.size
		}
	}
	sampled := float64(len(s.own))
	rest := (float64(s.population) - sampled) / sampled // the steps outside the sample for each step in it
	ownLow, ownHigh := likelySum(s.own)
	onceLow, onceHigh := likelySum(once)
	low = seen + ownLow*(1+rest)
	high = seen + ownHigh*(1+rest) + onceHigh*rest
	if onceLow > 0 {
		// A small sample may miss the repeats by chance. Where nine are to be expected, one sample in 8,000 has none.
		const missedRepeats = 9
		twiceHigh := math.Pow(math.Sqrt(twice)+math.Sqrt(missedRepeats*onceHigh/sampled), 2)
		low += onceLow * onceLow / (2*twiceHigh + onceLow/rest)
	}
	return low, high
}

// likelySum returns the range in which the sum of other samples of the same size lies: three standard errors each way.
// So a few large steps do not count for all around them.
func likelySum(sample []float64) (low, high float64) {
	var sum, squares float64
	for _, x := range sample {
		sum += x
		squares += x * x
	}
	margin := 3 * math.Sqrt(max(0, squares-sum*sum/float64(len(sample))))
	return max(0, sum-margin), sum + margin
}

// textNumbers returns each text that the step uses, once.
func (s encodedStep) textNumbers() []int {
	numbers := slices.Concat(s.Wrong, s.Log)
	for change := range slices.Chunk(s.Cells, 2) {
		numbers = append(numbers, change[1])
	}
	for _, splice := range slices.Concat(s.Headline, s.Diagram, s.Story, s.Query) {
		numbers = append(numbers, splice[2:]...)
	}
	slices.Sort(numbers)
	return slices.Compact(numbers)
}
