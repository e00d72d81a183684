// Package abstractiontest tests that an abstraction can follow its model, and searches it.
package abstractiontest

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"

	"interleave/engine"
	"interleave/engine/statespace"
)

// The ways in which an abstraction is unsound.
var (
	ErrCannotFollow   = errors.New("the abstraction cannot follow the model")
	ErrHidesViolation = errors.New("the abstraction hides a violation")
	ErrExtraFairness  = errors.New("the abstraction assumes more fairness than the model")
)

// maxRunLength bounds the events of a random run.
const maxRunLength = 150

// A Move is an enabled event with the state that it leads to.
type Move[S comparable] struct {
	*engine.EventInfo
	To S
}

// CrossCheck compares a model with its abstraction. The abstraction must list the model's properties first, in
// the same order.
type CrossCheck[S comparable] struct {
	Model, Abstract engine.Machine
	// Images returns the abstract states that stand for a state, always in the same order.
	Images func(S) []S
	// MayTakeTwo reports whether the abstraction may need two events to follow this move of the model. It may be nil.
	MayTakeTwo func(S, Move[S]) bool
	// Justifies reports whether the abstraction is right to treat a move as fair, given the moves that the model has
	// in the state s.
	Justifies func(s S, moves []Move[S], fair Move[S]) bool
}

// Run checks every event in each state of some seeded random runs, or in all states if runs is 0.
// It returns the first mismatch.
func (c CrossCheck[S]) Run(runs int) error {
	start := c.Model.Start().(S)
	if slices.ContainsFunc(c.Images(start), func(s S) bool { return s != c.Abstract.Start().(S) }) {
		return fmt.Errorf("%w: it starts elsewhere", ErrCannotFollow)
	}
	k := checker[S]{c, NewStepper[S](c.Model), NewStepper[S](c.Abstract), c.Model.Check(start)}
	if runs == 0 {
		return k.checkAllStates(start)
	}
	for run := range runs {
		if err := k.checkRun(rand.New(rand.NewPCG(1, uint64(run))), start); err != nil {
			return err
		}
	}
	return nil
}

type checker[S comparable] struct {
	CrossCheck[S]
	model, abstract Stepper[S]
	properties      []engine.PropertyStatus
}

func (c checker[S]) checkAllStates(start S) error {
	space := c.Model.Space(start, statespace.Limits{})
	defer space.Free()
	worker := space.Worker()
	for n := 0; n < space.Len(); n++ {
		s := space.State(n).(S)
		if err := c.checkState(s, c.model.Moves(s)); err != nil {
			return err
		}
		worker.Expand(n, n+1)
		worker.Commit()
	}
	return nil
}

// checkRun checks one random run. It gives each action a random weight, so that in some runs an action is rarely
// taken.
func (c checker[S]) checkRun(random *rand.Rand, s S) error {
	weights := map[string]float64{}
	for range maxRunLength {
		moves := c.model.Moves(s)
		if err := c.checkState(s, moves); err != nil || len(moves) == 0 {
			return err
		}
		soonest := 0.0
		for i, m := range moves {
			if weights[m.Action] == 0 {
				weights[m.Action] = float64(int(1) << random.IntN(7))
			}
			if wait := random.ExpFloat64() / weights[m.Action]; i == 0 || wait < soonest {
				s = m.To
				soonest = wait
			}
		}
	}
	return nil
}

func (c checker[S]) checkState(s S, moves []Move[S]) error {
	images := c.Images(s)
	for i, p := range c.properties {
		failsIn := func(image S) bool { return c.abstract.fails(image, i) }
		if p.Kind != engine.KindReachable && c.model.fails(s, i) && !slices.ContainsFunc(images, failsIn) {
			return fmt.Errorf("%w of %s in %+v", ErrHidesViolation, p.Property, s)
		}
	}
	abstractMoves := make([][]Move[S], len(images))
	for i, image := range images {
		abstractMoves[i] = c.abstract.Moves(image)
		for _, m := range abstractMoves[i] {
			if m.Fair && !c.Justifies(s, moves, m) {
				return fmt.Errorf("%w: %s in %+v", ErrExtraFairness, m.Code, s)
			}
		}
	}
	for _, m := range moves {
		mayTakeTwo := c.MayTakeTwo != nil && c.MayTakeTwo(s, m)
		for i, target := range c.Images(m.To) {
			if target != images[i] && !c.reaches(abstractMoves[i], target, mayTakeTwo) {
				return fmt.Errorf("%w: %s in %+v", ErrCannotFollow, m.Code, s)
			}
		}
	}
	return nil
}

// reaches reports whether one of the abstract moves leads to target. With mayTakeTwo, a second move may follow it.
func (c checker[S]) reaches(moves []Move[S], target S, mayTakeTwo bool) bool {
	return slices.ContainsFunc(moves, func(m Move[S]) bool { return m.To == target }) ||
		mayTakeTwo && slices.ContainsFunc(moves, func(m Move[S]) bool { return c.reaches(c.abstract.Moves(m.To), target, false) })
}

// A Stepper lists the moves of a machine as a search sees them, which is through the model's filter.
type Stepper[S comparable] struct {
	cursor engine.Cursor
	events []engine.EventInfo
}

// NewStepper returns a Stepper for use by one goroutine.
func NewStepper[S comparable](m engine.Machine) Stepper[S] {
	return Stepper[S]{engine.NewCursor(m), m.Events()}
}

// Moves returns the moves of a state.
func (st Stepper[S]) Moves(s S) []Move[S] {
	from := engine.State(s)
	st.cursor.Reset(from)
	enabled := st.cursor.Enabled(nil)
	moves := make([]Move[S], len(enabled))
	for i, e := range enabled {
		st.cursor.Reset(from)
		st.cursor.Do(e)
		moves[i] = Move[S]{&st.events[e], st.cursor.State().(S)}
	}
	return moves
}

func (st Stepper[S]) fails(s S, property int) bool {
	st.cursor.Reset(s)
	return st.cursor.Fails(property)
}
