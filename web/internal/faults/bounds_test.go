package faults_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/enginetest"
	"interleave/web/internal/faults"
)

func findBounded(at address.Address) []faults.Injection {
	machines := faults.Machines{Of: engine.Setup.Machine, Counterparts: counterparts}
	return faults.FindBounded(at.Setup, replay(at.Setup, at.Schedule[:at.Step]), machines)
}

func TestBoundedEvents(t *testing.T) {
	const atLimit = "the limit of the model"
	for name, c := range map[string]struct{ link, event, want string }{
		"a command":                    {"hdds-16804?p=lesson", "s1-1-r", "sends=4"},
		"the next choice is far":       {"hdds-16804?v=sends.5&e=s1-1-r.s1-1-r.s1-1-r.s1-1-r.s1-1-r", "s1-1-r", "sends=22"},
		"a command of a datanode":      {"hdds-16810?p=report", "st3-1-2", "commands=2"},
		"a write to the new leader":    {"hdds-17579?p=lesson", "w2", "after=1"},
		"a bound without a setting":    {"hdds-13086?p=report", "mv4", atLimit},
		"a write to the first leader":  {"hdds-17579?k=12&p=report", "w1", ""},
		"a service that has started":   {"hdds-17579?p=service", "sv1", ""},
		"an event that is not refused": {"hdds-16804?k=0&p=lesson", "s1-1-r", ""},
	} {
		id, query, _ := strings.Cut(c.link, "?")
		at := parse(t, id, query)
		if _, unknown := at.Scenario.Schedule(c.event); unknown != nil {
			t.Fatalf("%s: %s has no event %s", name, id, c.event)
		}
		got := ""
		for _, f := range findBounded(at) {
			if f.Event.Code != c.event {
				continue
			}
			got = f.Change.Key + "=" + f.Change.Choice
			if strings.HasSuffix(f.Reason, "limit of the model.") {
				got = atLimit
			}
		}
		if got != c.want {
			t.Errorf("%s: %s at %s needs %q, want %q", name, c.event, c.link, got, c.want)
		}
	}
}

// A bound names its guard by the text of the refusal. If a guard is reworded, its events lose their button.
func TestRulesGiveEachBound(t *testing.T) {
	for _, s := range reports {
		if unused := unusedBounds(s); len(unused) > 0 {
			t.Errorf("no guard of %s has refused an event with %+v", s.ID, unused)
		}
		for _, b := range s.Budgets {
			isItsSetting := func(sw engine.Switch) bool { return sw.Key == b.Setting && faults.IsNumeric(sw) }
			if b.Setting != "" && !slices.ContainsFunc(s.Settings, isItsSetting) {
				t.Errorf("%s has no numeric setting %q", s.ID, b.Setting)
			}
		}
	}

	reworded := *engine.Find(reports, "hdds-16804")
	reworded.Budgets = []engine.Budget{{Refusal: "SCM has no more commands"}}
	if len(unusedBounds(&reworded)) != 1 {
		t.Error("a bound that no guard gives counts as used")
	}
}

// unusedBounds returns the bounds that refuse no event in the presets of s, their tails, and some random runs.
func unusedBounds(s *engine.Scenario) []engine.Budget {
	const randomRuns = 200
	unused := slices.Clone(s.Budgets)
	visit := func(run engine.Trace) {
		for _, step := range run.Steps {
			for _, given := range s.Refusals(run.Machine, step.State) {
				unused = slices.DeleteFunc(unused, func(b engine.Budget) bool { return b == given })
			}
		}
	}
	for _, preset := range s.Presets {
		if setup, schedule, _ := s.Preset(preset.Name); len(unused) > 0 {
			visit(analysis.Extend(nil, setup, schedule).Trace)
		}
	}
	random := rand.New(rand.NewPCG(1, 46))
	for i := 0; i < randomRuns && len(unused) > 0; i++ {
		at := enginetest.RandomRun(s, random)
		visit(replay(at.Setup, at.Schedule))
	}
	return unused
}
