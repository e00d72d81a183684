package storyview

import "interleave/engine/walk"

// trialRests returns the steps at which the playback of a cell rests, so that their captions can be read. These are
// its key events, without those of a beginning that the reader knows. A cause always counts, and so does the
// last key event of a cell that has nothing new.
func (l lessonChapter) trialRests(t *walk.Trial) (rests []int) {
	run := t.Trace()
	known := l.lastKnownStep(t)
	var lastKeyEvent []int
	for step := t.From + 1; step <= t.At.Step; step++ {
		event := run.KeyEvent(step)
		if event.Name == "" {
			continue
		}
		lastKeyEvent = []int{step}
		if step > known || event.IsCause {
			rests = append(rests, step)
		}
	}
	if rests == nil {
		return lastKeyEvent
	}
	return rests
}

// lastKnownStep returns up to which step a cell repeats one that the reader has tried. A replay tells everything again.
func (l lessonChapter) lastKnownStep(t *walk.Trial) (known int) {
	if t.IsKnown || l.isListed(t.Key) {
		return 0
	}
	for _, other := range l.Experiment.Trials {
		if other.IsKnown || l.isListed(other.Key) {
			known = max(known, lastSharedStep(t, &other))
		}
	}
	return known
}

// lastSharedStep returns up to which step two cells play the same events, with the same captions.
func lastSharedStep(a, b *walk.Trial) int {
	if a.From != b.From {
		return 0
	}
	runA, runB := a.Trace(), b.Trace()
	last := min(a.At.Step, b.At.Step)
	for step := a.From + 1; step <= last; step++ {
		if runA.Event(step).Code != runB.Event(step).Code || runA.KeyEvent(step).Caption != runB.KeyEvent(step).Caption {
			return step - 1
		}
	}
	return last
}
