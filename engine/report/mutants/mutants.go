// Package mutants runs mutation tests on a model. It changes one place at a time, and checks whether the scenario
// notices: a claim is no longer met, or a property gets another verdict. A change that goes unnoticed shows a part
// of the model that nothing checks. A property or a claim that notices no change may be unable to fail.
//
// It works best for guards that return no value. If an effect repeats the check of its guard,
// removing the guard changes nothing. It does not reorder effects, and does not mutate
// properties.
package mutants

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"

	"interleave/engine"
	"interleave/engine/claim"
	"interleave/engine/explore"
	"interleave/engine/report/claimcheck"
	"interleave/engine/story"
)

// Notice records how a mutation was noticed.
type Notice struct {
	Mutation engine.Mutation
	By       By
	What     string   // the setup and the property, or the story; may be empty
	Failing  string   // the property that the mutation violates or makes unreachable; may be empty
	Claims   []string // the claims that are no longer met, or whose control run now gives the same answer
}

// By says what notices a mutation.
type By string

// The ways in which a mutation is noticed, the most obvious first.
const (
	ByPanic   By = "panic"   // a function of the model fails
	ByClaim   By = "claim"   // a claim about a run is no longer met
	ByVerdict By = "verdict" // a property gets another verdict in some setup
	ByLength  By = "length"  // only the length of a shortest schedule changes
	ByStory   By = "story"   // only the output of a story changes, in a value that no property checks
	// Equivalent means that the mutation changes nothing. In every state that was tested, doing the
	// mutated step twice has the same result as doing it once.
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
	claims    []claim.Claim // those that a run of the unchanged model confirms
	stories   []story.Story
	setups    []Setup          // where mutants are searched; the setups of the notes come first
	before    []explore.Result // each setup's result without a mutation: see baselineResult
	Threads   int              // of a search; 0: one for each processor
}

// sampleStateCount is how many of the first states of each setup in the notes are examined for possible mutations.
// The runs of the presets supply deeper states.
const sampleStateCount = 400

// New returns a lab for a scenario. It collects the possible mutations from the states of the presets, and from
// the first states of each setup in the scenario's notes.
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
		if claimcheck.Of(c) == claimcheck.ByPreset && isClaimMet(context.Background(), s, c) {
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

// playableStories returns the stories that the unchanged model can play, with its current output as the expected
// output. The output in their files may be outdated, as during go test -update, and every mutant would then differ
// from it.
func playableStories(s *engine.Scenario) ([]story.Story, error) {
	all, err := story.ReadAll(s.Stories)
	if err != nil {
		return nil, fmt.Errorf("stories of %s: %w", s.ID, err)
	}
	var stories []story.Story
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
	states := []engine.State{m.Start()}
	known := map[engine.State]bool{m.Start(): true}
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

// Try applies one mutation and returns what notices it. It checks the claims first, because that is fast. Then it
// searches the setups until a verdict differs, and at last it plays the stories. If nothing notices the mutation,
// Notice.What names the first setup whose number of states or transitions has changed, if there is one.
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
			counts := fmt.Sprintf("%d states and %d transitions", after.States, after.Transitions)
			differs = fmt.Sprintf("%s %s, not %d and %d", u.Label(), counts, before.States, before.Transitions)
		}
		by, what, failing := compareResults(before, after)
		if panics.Load() {
			by = ByPanic
			what = ""
			failing = ""
		}
		if by != ByNothing && (n.By == ByNothing || by != ByLength) {
			n.By = by
			n.What = strings.TrimSpace(u.Label() + " " + what)
			n.Failing = failing
		}
		if n.By != ByNothing && n.By != ByLength {
			return n, nil
		}
	}
	if name := l.firstChangedStory(mutant); n.By == ByNothing && name != "" {
		n.By = ByStory
		n.What = name
	}
	if n.By == ByNothing {
		n.What = cmp.Or(differs, "as many states and transitions")
		if differs == "" && mutation.Kind == engine.Doubled && l.isEquivalent(mutation) {
			n.By = Equivalent
			n.What = ""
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

// searchMutant searches a setup in a mutant. It stops at about twice the number of states in before, the result
// without the mutation.
func (l *Lab) searchMutant(ctx context.Context, mutant *engine.Scenario, u engine.Setup, before explore.Result) (explore.Result, error) {
	same, err := mutant.Setup(allChoicesInWords(u))
	if err != nil {
		return explore.Result{}, err
	}
	after := explore.Search(ctx, same.Machine(), explore.Options{MaxStates: 2*before.States + 1000, Threads: l.Threads})
	return after, ctx.Err()
}

// isClaimMet reports whether a claim still gets its expected answer, and its
// control run a different answer. It is false if the model panics.
func isClaimMet(ctx context.Context, mutant *engine.Scenario, c claim.Claim) bool {
	r, err := claimcheck.Execute(ctx, mutant, c, nil)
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
func playStory(mutant *engine.Scenario, story story.Story) (scenes []engine.StoryPosition, err error) {
	if f := engine.CatchPanic(func() { scenes, err = mutant.Play(story) }); f != nil {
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

// isEquivalent reports whether the mutated action leads to the same states as the original action. It tests this
// from the first states of each setup in the notes. The caller has already checked that the searches find as many
// states and transitions as before.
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

// compareResults returns the first verdict in which two searches differ, or else the first schedule whose length
// differs. It ignores a property that the second search has not decided.
func compareResults(before, after explore.Result) (by By, what, failing string) {
	by = ByNothing
	for _, a := range before.Answers {
		b, ok := after.Answer(a.Name)
		if !ok || b.Verdict == engine.Unknown {
			continue
		}
		if b.Verdict == engine.NotReached && !after.Complete {
			continue // a longer search might still reach it
		}
		switch {
		case a.Verdict != b.Verdict:
			if b.Verdict == engine.Violated || b.Verdict == engine.NotReached {
				failing = a.Name
			}
			return ByVerdict, fmt.Sprintf("%s %s", a.Name, b.Verdict), failing
		case by == ByNothing && a.HasSchedule() && len(a.Schedule) != len(b.Schedule):
			by = ByLength
			what = fmt.Sprintf("%s %d, not %d", a.Name, len(b.Schedule), len(a.Schedule))
		}
	}
	return by, what, ""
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
