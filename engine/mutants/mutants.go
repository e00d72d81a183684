// Package mutants changes a model in one place after the other and asks whether
// anything that the scenario says notices: a claim that is not met any more, or
// a property that gets another verdict. What is never noticed, nothing guards;
// a property or a claim that notices nothing may be one that cannot fail.
//
// Guards without a value are what this tests best. If an effect asks the same rule as its
// guard, then lifting the guard changes nothing. Effects keep their order, and properties
// stay as they are.
package mutants

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/ledger"
)

// Notice records how a mutation was noticed.
type Notice struct {
	Mutation engine.Mutation
	By       By
	What     string   // the setup and the property; empty where it says nothing more
	Claims   []string // that are not met any more, or whose counter answers as expected
}

// By says what notices a mutation.
type By string

// The ways, the plainest first.
const (
	ByPanic   By = "panic"   // a function of the model fails
	ByClaim   By = "claim"   // a claim that a run shows
	ByVerdict By = "verdict" // a property of a setup
	ByLength  By = "length"  // only the length of a shortest schedule
	ByStory   By = "story"   // only what a story prints: a value that nothing judges
	// Equivalent is a mutant that is none: what happens twice leads, from every
	// state that is looked at, where it leads when it happens once.
	Equivalent By = "equivalent"
	ByNothing  By = "nothing"
)

// String formats the notice as a line, such as "drop notify: oms[].install.From
// verdict: shipped, catch-up".
func (n Notice) String() string {
	switch {
	case n.By == ByClaim:
		return fmt.Sprintf("%s  claim: %s", n.Mutation, strings.Join(n.Claims, " "))
	case n.What != "":
		return fmt.Sprintf("%s  %s: %s", n.Mutation, n.By, n.What)
	}
	return fmt.Sprintf("%s  %s", n.Mutation, n.By)
}

// Lab holds the mutations of a scenario, and the claims, stories and setups
// that test them.
type Lab struct {
	scenario  *engine.Scenario
	notes     Notes
	mutations []engine.Mutation
	claims    []engine.Claim // those that a run of the unchanged model confirms
	stories   []engine.Story
	setups    []Setup          // in which they are searched, those of the notes first
	before    []explore.Result // of the setups, when first asked for; one without states is too large
	Threads   int              // of a search; 0: one for each processor
}

// sampleStateCount is the number of states at the beginning of each setup of
// the notes that are examined for possible mutations. The presets lead further.
const sampleStateCount = 400

// New looks at a scenario: at the states of its presets, and at the first ones
// of each setup of its notes.
func New(s *engine.Scenario) (*Lab, error) {
	notes, err := ReadNotes(s)
	if err != nil {
		return nil, err
	}
	l := &Lab{scenario: s, notes: notes}
	if l.stories, err = playableStories(s); err != nil {
		return nil, err
	}
	for _, c := range s.Claims {
		if ledger.Of(c) == ledger.ByPreset && isClaimMet(context.Background(), s, c) {
			l.claims = append(l.claims, c)
		}
	}
	l.setups = slices.Clone(notes.Setups)
	if notes.Small > 0 {
		if err := l.addDeclaredSetups(); err != nil {
			return nil, err
		}
	}
	seen := map[engine.Mutation]bool{}
	add := func(m engine.Machine, states []engine.State) {
		for _, mutation := range engine.Mutations(m, states) {
			if !seen[mutation] {
				seen[mutation] = true
				l.mutations = append(l.mutations, mutation)
			}
		}
	}
	for _, p := range s.Presets {
		setup, schedule, err := s.Preset(p.Name)
		if err != nil {
			return nil, err
		}
		var states []engine.State
		for _, step := range engine.Replay(setup.Machine(), schedule).Steps {
			states = append(states, step.State)
		}
		add(setup.Machine(), states)
	}
	for _, u := range notes.Setups {
		if slices.Equal(u.Actions, []string{"-"}) {
			continue
		}
		add(u.Machine(), firstStates(u.Machine(), sampleStateCount))
	}
	slices.SortStableFunc(l.mutations, func(x, y engine.Mutation) int { return strings.Compare(x.Action, y.Action) })
	return l, nil
}

// playableStories returns the stories that the unchanged model can play, with
// what it prints. Their files may be outdated, as during go test -update. Then
// every mutant would differ.
func playableStories(s *engine.Scenario) ([]engine.Story, error) {
	all, err := s.Tell()
	if err != nil {
		return nil, err
	}
	var stories []engine.Story
	for _, story := range all {
		scenes, err := playStory(s, story)
		if err != nil {
			continue // enginetest.Stories reports it
		}
		for i := range story.Blocks {
			story.Blocks[i].Want = scenes[i].Output
		}
		stories = append(stories, story)
	}
	return stories, nil
}

// Mutations lists every mutation, action by action.
func (l *Lab) Mutations() []engine.Mutation { return l.mutations }

// Notes returns the scenario's notes on its mutations.
func (l *Lab) Notes() Notes { return l.notes }

// firstStates returns about the given number of a machine's states, breadth
// first.
func firstStates(m engine.Machine, most int) []engine.State {
	states, known := []engine.State{m.Start()}, map[engine.State]bool{m.Start(): true}
	for n := 0; n < len(states) && len(states) < most; n++ {
		for i, e := range m.Events() {
			if e.Absent != "" {
				continue
			}
			if next, _, why := m.Step(states[n], i); why == "" && !known[next] {
				known[next] = true
				states = append(states, next)
			}
		}
	}
	return states
}

// Try says how one mutation is noticed. Claims come first: they take a moment.
// Then the setups of the notes are searched, until a verdict differs. Of one that
// nothing notices it says in how many states of which setup it differs.
func (l *Lab) Try(ctx context.Context, mutation engine.Mutation) (Notice, error) {
	n := Notice{Mutation: mutation, By: ByNothing}
	mutant, panics, err := l.buildMutant(mutation)
	if err != nil {
		return n, err
	}
	for _, c := range l.claims {
		if !isClaimMet(ctx, mutant, c) {
			n.Claims = append(n.Claims, c.ID)
		}
	}
	if len(n.Claims) > 0 {
		n.By = ByClaim
		return n, nil
	}
	differs := ""
	for i, u := range l.setups {
		if !u.coversAction(mutation.Action) || l.baselineResult(ctx, i).States == 0 {
			continue
		}
		before := l.baselineResult(ctx, i)
		after, err := l.searchMutant(ctx, mutant, u.Setup, before)
		if err != nil {
			return n, err
		}
		if differs == "" && (before.States != after.States || before.Transitions != after.Transitions) {
			differs = fmt.Sprintf("%s %d states and %d transitions, not %d and %d", u.Words(), after.States, after.Transitions, before.States, before.Transitions)
		}
		by, what := compareResults(before, after)
		if panics.Load() {
			by, what = ByPanic, ""
		}
		if by != ByNothing && (n.By == ByNothing || by != ByLength) {
			n.By, n.What = by, strings.TrimSpace(u.Words()+" "+what)
		}
		if n.By != ByNothing && n.By != ByLength {
			return n, nil
		}
	}
	if name := l.firstChangedStory(mutant); n.By == ByNothing && name != "" {
		n.By, n.What = ByStory, name
	}
	if n.By == ByNothing {
		n.What = cmp.Or(differs, "as many states and transitions")
		if differs == "" && mutation.Kind == engine.Doubled && l.isEquivalent(mutation) {
			n.By, n.What = Equivalent, ""
		}
	}
	return n, nil
}

// buildMutant returns the scenario with a mutation, and a flag that is set once
// its model panics.
func (l *Lab) buildMutant(mutation engine.Mutation) (*engine.Scenario, *atomic.Bool, error) {
	var panics atomic.Bool
	copied := *l.scenario
	build := copied.Build
	copied.Build = func(u engine.Setup) engine.Machine { return engine.Mutate(build(u), mutation, &panics) }
	mutant, err := copied.Ready()
	return mutant, &panics, err
}

// searchMutant searches a setup in a mutant, to at most about twice as many
// states as there were.
func (l *Lab) searchMutant(ctx context.Context, mutant *engine.Scenario, u engine.Setup, before explore.Result) (explore.Result, error) {
	same, err := mutant.Setup(allChoicesInWords(u))
	if err != nil {
		return explore.Result{}, err
	}
	after := explore.Search(ctx, same.Machine(), explore.Options{MaxStates: 2*before.States + 1000, Threads: l.Threads})
	return after, ctx.Err()
}

// isClaimMet reports whether a claim still gets its expected answer, and its
// counter another one. A model that fails gives no answer.
func isClaimMet(ctx context.Context, mutant *engine.Scenario, c engine.Claim) bool {
	r, err := ledger.Execute(ctx, mutant, c, nil)
	return err == nil && r.Met && r.Differs()
}

// firstChangedStory returns the name of the first story that prints something
// else in a mutant, or "".
func (l *Lab) firstChangedStory(mutant *engine.Scenario) string {
	for _, story := range l.stories {
		scenes, err := playStory(mutant, story)
		if err != nil {
			return story.Name
		}
		for i, b := range story.Blocks {
			if b.Want != scenes[i].Output {
				return story.Name
			}
		}
	}
	return ""
}

// playStory plays a story in a scenario, and returns a panic as an error.
func playStory(mutant *engine.Scenario, story engine.Story) (scenes []engine.Scene, err error) {
	if f := engine.Contain(func() { scenes, err = mutant.Play(story) }); f != nil {
		return nil, f
	}
	return scenes, err
}

// addDeclaredSetups adds the declared setups and those of the presets.
func (l *Lab) addDeclaredSetups() error {
	var words []string
	for _, n := range l.scenario.Setups {
		words = append(words, n.Set)
	}
	for _, p := range l.scenario.Presets {
		words = append(words, p.Setup)
	}
	for _, w := range words {
		u, err := l.scenario.Setup(w)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(l.setups, func(x Setup) bool { return x.Setup == u }) {
			l.setups = append(l.setups, Setup{Setup: u})
		}
	}
	return nil
}

// isEquivalent reports whether the events of a mutant lead where they led
// before, from the first states of the setups of the notes. Searches have come
// to as many states and transitions in all of them.
func (l *Lab) isEquivalent(mutation engine.Mutation) bool {
	var panics atomic.Bool
	for _, u := range l.notes.Setups {
		if !u.coversAction(mutation.Action) {
			continue
		}
		before := u.Machine()
		mutant := engine.Mutate(before, mutation, &panics)
		states := firstStates(before, 10*sampleStateCount)
		for i, e := range before.Events() {
			if e.Action != mutation.Action || e.Absent != "" {
				continue
			}
			for _, state := range states {
				a, _, _ := before.Step(state, i)
				if b, _, _ := mutant.Step(state, i); a != b {
					return false
				}
			}
		}
	}
	return !panics.Load()
}

// baselineResult returns the result of setup i without a mutation. The result
// has no states if the setup is too large and is not one of the notes.
func (l *Lab) baselineResult(ctx context.Context, i int) explore.Result {
	for len(l.before) <= i {
		n := len(l.before)
		options := explore.Options{Threads: l.Threads}
		if n >= len(l.notes.Setups) {
			options.MaxStates = l.notes.Small
		}
		r := explore.Search(ctx, l.setups[n].Machine(), options)
		if !r.Complete {
			r = explore.Result{}
		}
		l.before = append(l.before, r)
	}
	return l.before[i]
}

// compareResults says in which verdict two searches differ, or in which length.
// A verdict that the second search has not come to does not count.
func compareResults(before, after explore.Result) (By, string) {
	by, what := ByNothing, ""
	for _, a := range before.Answers {
		b, ok := after.Answer(a.Name)
		switch {
		case !ok || b.Verdict == engine.Unknown:
		case b.Verdict == engine.NotReached && !after.Complete:
		case a.Verdict != b.Verdict:
			return ByVerdict, fmt.Sprintf("%s %s", a.Name, b.Verdict)
		case by == ByNothing && a.Found() && len(a.Schedule) != len(b.Schedule):
			by, what = ByLength, fmt.Sprintf("%s %d, not %d", a.Name, len(b.Schedule), len(a.Schedule))
		}
	}
	return by, what
}

// allChoicesInWords returns a setup in words that another copy of its scenario
// can parse.
func allChoicesInWords(u engine.Setup) string {
	var words []string
	for _, a := range u.All() {
		words = append(words, a.Key+"="+a.Choice)
	}
	return strings.Join(words, " ")
}
