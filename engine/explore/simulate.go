package explore

import (
	"cmp"
	"context"
	"errors"
	"runtime"
	"strings"
	"sync"
	"time"

	"interleave/engine"
	"interleave/engine/explore/internal/walk"
	"interleave/engine/internal/yield"
)

// The number of random events in a run of a simulation.
const (
	DefaultRunDepth = 150     // twice the longest run of a report
	MaxRunDepth     = 100_000 // limits the memory of a run, and the wait for its end
)

// batchSteps is roughly how many random events a thread runs before it merges its results and
// checks the context.
const batchSteps = 4096

// SimulationOptions say which random runs to make.
type SimulationOptions struct {
	Runs     int
	Seed     uint64
	From     engine.State  // nil: the machine's start
	Step     int           // the step of From in a longer run, so that sentences number steps from there
	MaxDepth int           // random events in a run, before its tail; 0: DefaultRunDepth
	Timeout  time.Duration // 0: no limit
	Threads  int           // 0: one for each processor
	// Progress is called from the simulation's goroutines, never concurrently. It blocks the
	// simulation while it runs.
	Progress func(Progress)
	// UsedUp is the result of [UsedUp], or nil. A run whose tail ends with a used-up bound violates
	// no eventually-property. It must be safe for concurrent use.
	UsedUp func(engine.State) string
}

// UsedUp returns the setup's [engine.Ending.UsedUp]: a function that names the limit of the model,
// such as its number of commands, that keeps a state from making progress. It returns nil if the
// model declares none.
func UsedUp(setup engine.Setup) (usedUp func(engine.State) string) {
	if declare := setup.Scenario().Ending; declare != nil {
		// If this panics, no run is excused. The lint of the scenario reports the panic.
		_ = engine.CatchPanic(func() { usedUp = declare(setup).UsedUp })
	}
	return usedUp
}

// Simulation holds the parameters and counts of a finished simulation.
type Simulation struct {
	Runs     int
	Steps    int // of all runs, with their tails
	Seed     uint64
	MaxDepth int
	// Unsettled counts the runs whose tail reached its length limit before it rested or looped.
	// They say nothing about eventually-properties.
	Unsettled int
	// AtBound counts the runs that missed an eventually-property, but are excused by a used-up
	// bound of the model.
	AtBound int
}

// Simulate makes random runs of a machine, and judges every property on each. A run has up to
// MaxDepth random events, and then its tail: fair events in turn, until it rests or repeats itself.
//
// The answers depend only on the machine, From, Runs, Seed, MaxDepth and UsedUp. If ctx ends or the
// timeout passes, they are those of fewer runs. Each schedule is shortened and confirmed by replay.
// A panic of the model ends the simulation without a verdict, as it ends a search.
func Simulate(ctx context.Context, m engine.Machine, o SimulationOptions) (r Result) {
	if o.Timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeoutCause(ctx, o.Timeout, errTimeout)
		defer cancel()
	}
	o.MaxDepth = min(cmp.Or(max(o.MaxDepth, 0), DefaultRunDepth), MaxRunDepth)
	if o.Threads <= 0 {
		o.Threads = runtime.GOMAXPROCS(0)
	}
	s := &simulation{machine: m, options: o, began: time.Now()}
	if f := engine.CatchPanic(func() { r = s.run(ctx) }); f != nil {
		r = s.baseResult(Failed, NoLimit)
		r.Panic = f
	}
	return r
}

// A simulation holds the state of [Simulate].
type simulation struct {
	machine    engine.Machine // starts where the runs do
	options    SimulationOptions
	properties []engine.PropertyStatus // the verdicts in the first state
	began      time.Time

	mu       sync.Mutex
	next     int // the number of the first run that no thread has taken yet
	total    tally
	reported time.Time
}

// machineWithStart is a machine with another first state.
type machineWithStart struct {
	engine.Machine
	start engine.State
}

func (m machineWithStart) Start() engine.State { return m.start }

// run makes the runs and judges them. It panics with the failure of a model.
func (s *simulation) run(ctx context.Context) Result {
	if s.options.From != nil {
		s.machine = machineWithStart{s.machine, s.options.From}
	}
	s.properties = engine.Replay(s.machine, nil).Steps[0].Properties
	s.total = newTally(len(s.properties))
	s.reported = s.began
	s.auditFirstStates()
	inParallel(s.options.Threads, func(int, int) { s.runBatches(ctx) })
	if s.total.panicked != nil {
		panic(s.locatePanic())
	}
	r := s.baseResult(Bounded, RunLimit)
	if s.total.runs < s.options.Runs {
		r.Ended = Cancelled
		r.Limit = NoLimit
		if errors.Is(context.Cause(ctx), errTimeout) {
			r.Ended = Bounded
			r.Limit = TimeLimit
		}
	}
	s.checkRunsRepeatable()
	for i := range r.Answers {
		s.answerFromShortestRun(i, &r.Answers[i])
	}
	return r
}

func (s *simulation) newWalker() *walk.Walker {
	w := walk.New(s.machine, s.properties)
	w.UsedUp = s.options.UsedUp
	return w
}

// runBatches executes batches of runs until none is left or ctx ends. It finishes each batch that
// it begins, so the completed runs are always numbered from 0 without gaps.
func (s *simulation) runBatches(ctx context.Context) {
	var w *walk.Walker
	batch := newTally(len(s.properties))
	for !yield.Stopped(ctx) {
		first, end := s.nextBatch()
		if first == end {
			return
		}
		batch.clear()
		n := first
		batch.panicked = engine.CatchPanic(func() {
			if w == nil {
				w = s.newWalker()
			}
			for ; n < end; n++ {
				w.RandomRun(s.options.Seed, n, s.options.MaxDepth)
				batch.addRun(n, w)
			}
		})
		batch.failedRun = n
		s.mergeBatch(&batch)
	}
}

// nextBatch reserves the runs first to end-1. The range is empty if all runs are taken or one has
// failed.
func (s *simulation) nextBatch() (first, end int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	first = s.next
	if s.total.panicked == nil && first < s.options.Runs {
		s.next += min(s.options.Runs-first, max(1, batchSteps/s.options.MaxDepth))
	}
	return first, s.next
}

// mergeBatch adds a batch to the total, and reports progress at most once in [ProgressEvery].
func (s *simulation) mergeBatch(batch *tally) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.total.merge(batch)
	if s.options.Progress == nil || time.Since(s.reported) < ProgressEvery {
		return
	}
	s.reported = time.Now()
	var violated []string
	for i, property := range s.properties {
		if property.Kind != engine.KindReachable && !property.Optional && s.total.properties[i].runs > 0 {
			violated = append(violated, property.Property)
		}
	}
	s.options.Progress(Progress{
		Runs: s.total.runs, Steps: s.total.steps, RunsLeft: s.options.Runs - s.total.runs,
		Elapsed: s.reported.Sub(s.began), Violated: strings.Join(violated, ", "),
	})
}

// baseResult returns the counts, with every answer unknown.
func (s *simulation) baseResult(ended Ending, bound Limit) Result {
	r := Result{
		Step:       s.options.Step,
		Within:     -1,
		Ended:      ended,
		Limit:      bound,
		Simulation: &Simulation{Seed: s.options.Seed, MaxDepth: s.options.MaxDepth},
	}
	if ended != Failed { // after a panic, the counts would depend on the timing of the threads
		r.Depth = s.total.longest
		r.Simulation.Runs = s.total.runs
		r.Simulation.Steps = s.total.steps
		r.Simulation.Unsettled = s.total.unsettled
		r.Simulation.AtBound = s.total.atBound
	}
	for _, v := range s.properties {
		r.Answers = append(r.Answers, unknownAnswer(v))
	}
	return r
}
