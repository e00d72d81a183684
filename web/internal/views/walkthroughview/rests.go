package walkthroughview

import "interleave/engine/teach/walkthrough"

// trialRests returns the steps at which the playback of a cell pauses, so that the reader can read the caption. It
// pauses at each key event, except in the first steps that the reader has seen in another cell. It always pauses
// at the cause of the bug. If that gives no pause, it pauses at the last key event.
func (ch shownChapter) trialRests(t *walkthrough.Trial) (rests []int) {
	run := t.Trace()
	known := ch.lastKnownStep(t)
	var lastKeyEvent []int
	for step := t.From + 1; step <= t.Address.Step; step++ {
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

// lastKnownStep returns the last step up to which t's run repeats a cell that the reader has seen. It returns 0 if
// the reader has seen t itself, so that a replay pauses at every key event again.
func (ch shownChapter) lastKnownStep(t *walkthrough.Trial) (known int) {
	if t.IsKnown || ch.isListed(t.Key) {
		return 0
	}
	for _, other := range ch.Experiment.Trials {
		if other.IsKnown || ch.isListed(other.Key) {
			known = max(known, lastSharedStep(t, &other))
		}
	}
	return known
}

// lastSharedStep returns up to which step two cells play the same events, with the same captions.
func lastSharedStep(a, b *walkthrough.Trial) int {
	if a.From != b.From {
		return 0
	}
	runA, runB := a.Trace(), b.Trace()
	last := min(a.Address.Step, b.Address.Step)
	for step := a.From + 1; step <= last; step++ {
		if runA.Event(step).Code != runB.Event(step).Code || runA.KeyEvent(step).Caption != runB.KeyEvent(step).Caption {
			return step - 1
		}
	}
	return last
}
