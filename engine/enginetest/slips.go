package enginetest

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/scene"
)

// failTestOnModelPanic must be deferred by a check. It ends the test with one sentence if the model
// panics.
func failTestOnModelPanic(t *testing.T) {
	if f := engine.PanicFrom(recover()); f != nil {
		if where := f.Where(); where != "" {
			t.Fatalf("%v (%s)", f, where)
		}
		t.Fatalf("%v\n%s", f, f.Stack)
	}
}

// requireReady ends the test with the mistakes of a scenario that could not be made ready.
func requireReady(t *testing.T, s *engine.Scenario) {
	t.Helper()
	if s.Mistakes != nil {
		t.Fatal(s.Mistakes)
	}
}

// findModelPanic returns the first failure of the model in a short search of each declared setup.
func findModelPanic(s *engine.Scenario) *engine.Panic {
	const maxStates = 2000
	for _, u := range declaredSetups(s) {
		if r := explore.Search(context.Background(), u.Machine(), explore.Options{MaxStates: maxStates, Threads: 1}); r.Panic != nil {
			return r.Panic.In(s.ID)
		}
	}
	return nil
}

// declaredSetups returns the default setup, the named ones and those of the presets, once each.
func declaredSetups(s *engine.Scenario) []engine.Setup {
	all := []engine.Setup{s.Default()}
	add := func(words string) {
		if u, err := s.Setup(words); err == nil && !slices.Contains(all, u) {
			all = append(all, u)
		}
	}
	for _, n := range s.Setups {
		add(n.Set)
	}
	for _, p := range s.Presets {
		add(p.Setup)
	}
	return all
}

// unknownNameFaults describes each property and each component that a scenario names and does not have.
// It sees the names that the model uses on the presets, and on a random run of each setup.
func unknownNameFaults(s *engine.Scenario) []string {
	used := usedNames{properties: map[string]string{s.FixRule: "FixRule"}, components: map[string]string{}}
	for _, c := range s.Challenges {
		used.properties[c.Property] = "the challenge " + c.Name
		used.properties[c.Completes] = "the challenge " + c.Name
	}
	if property := s.FirstTask.Property; property != "" {
		used.properties[property] = "FirstTask"
	}
	for _, p := range s.Presets {
		if setup, schedule, err := s.Preset(p.Name); err == nil {
			used.collectFromRun(engine.Replay(setup.Machine(), schedule).Finalized())
		}
	}
	random := rand.New(rand.NewPCG(1, 3))
	for _, u := range declaredSetups(s) {
		m := u.Machine()
		used.collectFromRun(engine.Replay(m, randomSchedule(m, random)))
	}
	var components []string
	for _, c := range s.Components {
		components = append(components, c.Key)
	}
	propertyFaults := undeclaredNameFaults("rule", used.properties, propertyNames(s, used.properties))
	componentFaults := undeclaredNameFaults("component", used.components, components)
	return append(propertyFaults, componentFaults...)
}

// usedNames maps each name of a property or a component to one of its users, such as "FixRule", for error
// messages.
type usedNames struct{ properties, components map[string]string }

func (used usedNames) collectFromRun(run engine.Trace) {
	drawer, draws := run.Machine.(engine.Drawer)
	for n, step := range run.Steps {
		messages := slices.Clone(step.Effects.Messages)
		for _, transit := range step.Effects.Transits {
			messages = append(messages, transit.Message)
		}
		for _, m := range messages {
			for _, end := range []string{m.From, m.To} {
				if keyForm.MatchString(end) { // any other text, such as the name of a class, is only a label
					used.components[end] = "a message of " + run.Event(n).Action
				}
			}
		}
		if !draws {
			continue
		}
		c := scene.Context{Tallies: step.Tallies, Step: n, StateAt: func(k int) any { return run.Steps[k].State }}
		if n > 0 && step.Happened() {
			c.Event = string(run.Event(n).Event)
		}
		c.Asked = func(property string) { used.properties[property] = "the Scene" }
		for _, v := range step.Properties {
			if v.IsRequiredViolation() {
				c.Broken = append(c.Broken, v.Property)
			}
		}
		drawer.Scene(step.State, c)
	}
}

var declaredWith = map[string]string{"component": " in Components, as with kit.ComponentsOf(nodes)", "rule": " with engine.Always"}

// undeclaredNameFaults describes the used names that are not among the known ones.
func undeclaredNameFaults(kind string, used map[string]string, known []string) (faults []string) {
	for _, name := range slices.Sorted(maps.Keys(used)) {
		if name == "" || slices.Contains(known, name) {
			continue
		}
		fault := fmt.Sprintf("%s names the %s %q, and ", used[name], kind, name)
		if len(known) == 0 {
			fault += "the scenario has none: declare it" + declaredWith[kind]
		} else {
			fault += "there is none: it is one of " + strings.Join(known, ", ")
		}
		faults = append(faults, fault)
	}
	return faults
}

// propertyNames returns the names of the properties in a scenario's setups. It begins with the declared setups. It
// then tries setups that differ in one choice, in two choices and so on, until it has found all wanted names
// or has tried 4,096 setups.
func propertyNames(s *engine.Scenario, wanted map[string]string) (names []string) {
	const maxSetups = 4096
	queue := declaredSetups(s)
	seen := map[engine.Setup]bool{}
	for i := 0; i < min(len(queue), maxSetups) && undeclaredNameFaults("", wanted, names) != nil; i++ {
		m := queue[i].Machine()
		for _, v := range m.Check(m.Start()) {
			if !slices.Contains(names, v.Property) {
				names = append(names, v.Property)
			}
		}
		for _, sw := range s.Choosable() {
			for _, o := range sw.Choices {
				if u, err := queue[i].With(engine.Assignment{Key: sw.Key, Choice: o.Key}); err == nil && !seen[u] && len(queue) < maxSetups {
					queue = append(queue, u)
					seen[u] = true
				}
			}
		}
	}
	return names
}

// headlineFault returns a message if the preset's Headline is not among the given properties, or else "".
func headlineFault(p engine.Preset, properties []engine.PropertyStatus) string {
	var names []string
	for _, v := range properties {
		names = append(names, v.Property)
	}
	if slices.Contains(names, p.Headline) {
		return ""
	}
	if p.Headline == "" {
		return fmt.Sprintf("the preset %s has no Headline: set it to one of %s", p.Name, strings.Join(names, ", "))
	}
	return fmt.Sprintf("the Headline of the preset %s is %q, and its setup has no such property: it is one of %s", p.Name, p.Headline, strings.Join(names, ", "))
}
