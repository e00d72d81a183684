package stage

import (
	"slices"
	"strings"
	"sync"
	"unicode"
	"weak"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/scene"
)

// A presetRun stands for all presets with the same events. They fold the same columns, so that nothing
// moves when the reader changes a version or a setting.
type presetRun struct {
	names    []string
	schedule engine.Schedule

	once        sync.Once
	bookkeeping []string
}

// presetRuns caches a []*presetRun for the surveyScope of each scenario.
var presetRuns sync.Map

// loadPresetRuns returns the runs of a scenario's presets, the longest first.
func loadPresetRuns(s *engine.Scenario) (runs []*presetRun) {
	key := surveyScope{scenario: weak.Make(s)}
	if cached, ok := presetRuns.Load(key); ok {
		return cached.([]*presetRun)
	}
	for _, preset := range s.Presets {
		_, schedule, err := s.Preset(preset.Name)
		if err != nil || len(schedule) == 0 {
			continue
		}
		i := slices.IndexFunc(runs, func(run *presetRun) bool { return slices.Equal(run.schedule, schedule) })
		if i < 0 {
			i, runs = len(runs), append(runs, &presetRun{schedule: schedule})
		}
		runs[i].names = append(runs[i].names, preset.Name)
	}
	slices.SortStableFunc(runs, func(a, b *presetRun) int { return len(b.schedule) - len(a.schedule) })
	presetRuns.Store(key, runs)
	dropUnusedScopes(&presetRuns)
	return runs
}

// isOriginOf reports whether an address names the run, or has left it and keeps it as a branch. Equal events
// alone do not count, or columns would vanish while a reader builds the same run by hand.
func (run *presetRun) isOriginOf(at address.Address) bool {
	if at.Preset != "" || len(at.Branches) == 0 {
		return slices.Contains(run.names, at.Preset)
	}
	begins := func(path engine.Schedule) bool {
		return slices.Equal(run.schedule, path[:min(len(path), len(run.schedule))])
	}
	return begins(at.Schedule) || slices.ContainsFunc(at.Branches, func(b address.Branch) bool { return begins(at.Path(b)) })
}

// findBookkeeping returns the keys of the columns to which nothing in the preset of an address refers, in
// either version. It returns nil without a preset or without captions.
func findBookkeeping(at address.Address) []string {
	for _, run := range loadPresetRuns(at.Scenario) {
		if run.isOriginOf(at) {
			run.once.Do(func() { // The page reports a panic of the model, and then nothing is folded.
				_ = engine.Contain(func() { run.bookkeeping = findUnusedColumns(at.Scenario, run.names) })
			})
			return run.bookkeeping
		}
	}
	return nil
}

func findUnusedColumns(s *engine.Scenario, presets []string) (unused []string) {
	refs, seen := references{places: map[string]bool{}, premise: strings.FieldsFunc(s.Premise, isSeparator)}, map[engine.Setup]bool{}
	for _, name := range presets {
		setup, schedule, _ := s.Preset(name)
		own := analysis.NewAccount(analysis.Replaying(), address.Of(s, setup, schedule))
		for _, account := range []*analysis.Account{own, own.UnderRole(engine.SetupShipped), own.UnderRole(engine.SetupPatched)} {
			if account != nil && !seen[account.At.Setup] {
				seen[account.At.Setup] = true
				refs.addRun(account.Forecast.Trace)
			}
		}
	}
	if !refs.hasCaptions {
		return nil
	}
	for _, hunks := range s.Diffs {
		refs.addPatch(hunks)
	}
	isUsed := map[string]bool{}
	for _, pipeline := range refs.pipelines {
		for _, c := range pipeline {
			isUsed[c.ID()] = isUsed[c.ID()] || slices.ContainsFunc(pipeline, refs.needsColumn)
		}
	}
	for key, used := range isUsed {
		if !used {
			unused = append(unused, key)
		}
	}
	return unused
}

// references collects what the premise, failures, causes, captions and patches of some runs refer to.
type references struct {
	pipelines   [][]*column // all columns; those that arrows join fold only together
	places      map[string]bool
	texts       []string // captions and pseudocode, in lower case
	premise     []string // its words
	hasCaptions bool
}

func isSeparator(r rune) bool { return !unicode.IsLetter(r) }

func (refs *references) addRun(t engine.Trace) {
	before := sceneAt(t, 0)
	start := Sample(before, scene.Scene{}, "")
	refs.pipelines = append(refs.pipelines, groupPipelines(start.newColumns(start.replicasOf(before)))...)
	for step := 1; step <= t.Len(); step++ {
		drawing := flaggedSceneAt(t, step)
		spots := slices.Concat(flaggedSpots(drawing, scene.Harm), flaggedSpots(drawing, scene.Cause))
		if key := t.KeyEvent(step); key.Name != "" {
			spots = append(spots, Sample(before, drawing, t.Event(step).Component).findSubject(key))
			refs.texts, refs.hasCaptions = append(refs.texts, strings.ToLower(key.Caption)), refs.hasCaptions || key.Caption != ""
		}
		for _, at := range spots {
			refs.places[at.place] = true
		}
		before = drawing
	}
}

// addPatch adds the lines that a patch changes.
func (refs *references) addPatch(hunks []engine.Hunk) {
	for _, hunk := range hunks {
		for _, line := range hunk.Lines {
			if _, text, _ := strings.Cut(line, "| "); !strings.HasPrefix(text, " ") {
				refs.texts = append(refs.texts, strings.ToLower(text))
			}
		}
	}
}

// needsColumn reports whether a column has the replicas' data, or something refers to it. A text does so by
// the first two words of the title: "last applied" and "lastApplied" both name "Last applied index".
func (refs *references) needsColumn(c *column) bool {
	words := strings.Fields(strings.ToLower(c.Title))
	words = words[:min(2, len(words))]
	return c.isLog || c.isCompared || refs.places[c.ID()] || slices.Contains(refs.premise, c.Term) || slices.ContainsFunc(refs.texts, func(text string) bool {
		return strings.Contains(text, strings.Join(words, " ")) || strings.Contains(text, strings.Join(words, ""))
	})
}

// isBookkeeping reports whether every window shows a column only on request.
func (r *renderer) isBookkeeping(t *table, c *column) bool {
	return slices.Contains(r.bookkeeping, c.ID()) && slices.Contains(t.later, c) && !c.isCompared &&
		!r.Compact && !r.isNarrated() && !r.hasFocusIn(t, c)
}
