package reorder

import (
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
)

// A Remedy says what a reader can do where an event cannot move by itself.
type Remedy int

const (
	// NoRemedy means that the two events cannot change their order. [Explain] says why.
	NoRemedy Remedy = iota
	// NeedsOther is like NoRemedy, and gives the reason: the moved event can happen only after the other one.
	NeedsOther
	// DelayOther means that the other event can move behind this one, which gives the same order of the two.
	DelayOther
)

// A Block is a range of moments at which an event cannot happen. A reader who drops the event there is trying to
// move it past the event of step Other.
type Block struct {
	First, Last int
	Other       int
	Remedy      Remedy
}

// Blocks returns the ranges of strip to which the event of the given step of f cannot be moved. The timeline names
// only the key steps, so a reader who drags the event is trying to move it past one of them. A block therefore
// begins at a key step, or right next to the event. Other impossible moments only extend a block that has begun.
func Blocks(f *analysis.ExtendedRun, step int, strip Strip, keySteps []int) []Block {
	own := step - strip.Moments[0].To
	earlier := slices.Clone(strip.Moments[:own])
	slices.Reverse(earlier)
	all := slices.Concat(blocksAlong(f, earlier, keySteps), blocksAlong(f, strip.Moments[own+1:], keySteps))
	machine := strip.Setup.Machine()
	for i, b := range all {
		all[i].Remedy = findRemedy(f, step, b.Other, machine)
	}
	return all
}

// blocksAlong returns the blocks in one direction. moments begins next to the event's own step and leads away from
// it.
func blocksAlong(f *analysis.ExtendedRun, moments []Moment, keySteps []int) (all []Block) {
	isBlocked := false
	for i, m := range moments {
		isAim := (i == 0 || slices.Contains(keySteps, m.To)) && f.Trace.Steps[m.To].Happened()
		switch {
		case m.IsPossible():
			isBlocked = false
		case isAim:
			all = append(all, Block{First: m.To, Last: m.To, Other: m.To})
			isBlocked = true
		case isBlocked:
			last := &all[len(all)-1]
			last.First, last.Last = min(last.First, m.To), max(last.Last, m.To)
		}
	}
	return all
}

// findRemedy returns the remedy when the event of step cannot move past the event of other. If other is earlier, it
// tries to move that event behind step instead. machine is the strip's machine, which may run another version than
// f.
func findRemedy(f *analysis.ExtendedRun, step, other int, machine engine.Machine) Remedy {
	if other > step {
		return NoRemedy
	}
	if needs(f, step, other) {
		return NeedsOther
	}
	delayed, obstacle := tryMove(f, other, step)
	if _, last := triedMoments(f, other); obstacle != none || step > last {
		return NoRemedy
	}
	if !engine.Replay(machine, delayed.schedule[:delayed.step]).Steps[delayed.step].Happened() {
		return NoRemedy
	}
	return DelayOther
}

// needs reports whether the event of step has to wait for the event of the step earlier. Equal events keep their
// order, so an event also waits for an earlier equal event.
func needs(f *analysis.ExtendedRun, step, earlier int) bool {
	if !f.Trace.Steps[earlier].Happened() {
		return false
	}
	_, obstacle := tryMove(f, earlier, step)
	return obstacle == isAwaited
}
