// Package runtest replays runs for the tests of the step page and its parts, without a server.
package runtest

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/web/internal/replays"
	"interleave/web/internal/searches"
	"interleave/web/internal/steprun"
	"interleave/web/internal/urls"
)

// Parse returns the address of a link such as "hdds-17458?p=report", which may begin with "/s/".
func Parse(t *testing.T, all []*engine.Scenario, link string) address.Address {
	t.Helper()
	path, query, _ := strings.Cut("/s/"+strings.TrimPrefix(link, "/s/"), "?")
	a, err := address.Parse(all, path, query)
	if err != nil {
		t.Fatalf("parsing the link %s: %v", link, err)
	}
	return a
}

// A Replayer replays the runs of one scenario, and keeps their searches. A panic in the model fails its test.
type Replayer struct {
	T        *testing.T
	scenario *engine.Scenario
	urls     *urls.URLs
	replays  *replays.Cache
}

// New returns a Replayer that has searched nothing yet.
func New(t *testing.T, s *engine.Scenario) Replayer {
	r := Replayer{T: t, scenario: s, replays: replays.New()}
	r.urls = urls.New("", []*engine.Scenario{s}, r.fail)
	return r
}

func (r Replayer) fail(f *engine.Panic) { r.T.Error(f) }

func (r Replayer) inputs(backend analysis.Backend) steprun.Inputs {
	return steprun.Inputs{URLs: r.urls, Replays: r.replays, Backend: backend, OnPanic: r.fail}
}

// Known returns the inputs of a page that starts no search.
func (r Replayer) Known() steprun.Inputs { return r.inputs(r.replays.CachedOnly()) }

// Searching returns the inputs of a page that waits for all its searches.
func (r Replayer) Searching() steprun.Inputs {
	return r.inputs(r.replays.Searching(r.T.Context(), searches.Wait))
}

// MainRun returns the last step of the run that the start page plays.
func (r Replayer) MainRun() address.Address {
	main, _ := urls.PictureRun(r.urls, r.scenario)
	return main
}

// Faults returns the address after each fault that the menus offer at an address, even if it needs another setting.
func (r Replayer) Faults(a address.Address) (all []address.Address) {
	run := r.Known().Run(a)
	possible, _ := run.Trace().Next(a.Step)
	run.SortEvents(possible)
	for _, c := range possible {
		if steprun.IsFault(c.Event) {
			all = append(all, a.Then(c.Event.Event))
		}
	}
	for _, f := range run.Injections() {
		if f.Reason == "" && steprun.IsFault(f.Event) {
			all = append(all, Parse(r.T, []*engine.Scenario{r.scenario}, run.Inject(f).Link.Href))
		}
	}
	return all
}

// An Injection is a step of the main run, before and after a reader has injected faults there.
type Injection struct{ Before, After address.Address }

// SeededInjections returns count injections of one fault, and as many of two. The result is always the same.
func (r Replayer) SeededInjections(count int) (all []Injection) {
	main := r.MainRun()
	random := rand.New(rand.NewPCG(13, 0))
	for run := range 2 * count {
		before := main.AtStep(1 + random.IntN(main.Step))
		after := before
		for range 1 + run%2 {
			if faults := r.Faults(after); len(faults) > 0 {
				after = faults[random.IntN(len(faults))]
			}
		}
		all = append(all, Injection{before, after})
	}
	return all
}

// Comparisons returns the start, the middle and the end of the common presets, each beside its patched or unpatched
// counterpart.
func (r Replayer) Comparisons() (all []address.Address) {
	for _, preset := range steprun.PresetRuns(r.scenario) {
		if !slices.Contains([]string{"report", "control", "limit", "patched"}, preset.Preset) {
			continue
		}
		pair := address.Of(r.scenario, preset.Setup, preset.Schedule).Beside(compare.Counterpart(preset.Setup).Setup)
		all = append(all, pair.AtStep(0), pair.AtStep(preset.Step/2), pair)
	}
	if all == nil {
		r.T.Fatalf("%s has none of the common presets", r.scenario.ID)
	}
	return all
}
