package engine

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Oversights returns a message, with a remedy, for each declaration of a model that has no effect.
// Examples are an unknown name in its [Timeline], an incomplete [Race], and versions without a setup
// named "patched". An oversight is only a warning.
//
// For a draft, Oversights also draws the presets and a few other runs, and reports unknown names,
// unfilled placeholders and panics that occur there. It may itself panic if the model's rules do.
func (s *Scenario) Oversights() (all []string) {
	if s.FromFile() {
		return nil
	}
	machines := []Machine{s.Default().Machine()}
	for _, setup := range s.declaredSetups() {
		machines = append(machines, setup.Machine())
	}
	var actions, cells []string
	for _, m := range machines {
		for _, e := range m.Events() {
			actions = appendNew(actions, e.Action)
		}
		for c := range m.View(m.Start(), nil).Cells() {
			cells = appendNew(cells, c.Row())
		}
	}
	for _, m := range machines {
		if c, ok := m.(interface{ timelineOversights(_, _ []string) []string }); ok {
			all = appendNew(all, c.timelineOversights(actions, cells)...)
		}
	}
	if _, ok := s.Patched(); !ok && slices.ContainsFunc(s.Switches, func(sw Switch) bool { return sw.Version }) {
		all = append(all, `No setup is called "patched", so the pages have no patch switch: give that name to the setup with the fix.`)
	}
	if s.Draft {
		all = append(all, s.runOversights(machines)...)
	}
	return append(all, s.raceOversights()...)
}

// describePanic returns a failure with its position in the model, if that is known.
func describePanic(f *Panic) string {
	if where := f.Where(); where != "" {
		return f.Error() + " (" + where + ")"
	}
	return f.Error()
}

func (c *compiled[S]) timelineOversights(actions, cells []string) (all []string) {
	declared := &c.model.Timeline
	for _, name := range slices.Sorted(maps.Keys(declared.Names)) {
		if !slices.Contains(actions, name) {
			all = append(all, fmt.Sprintf("Timeline.Names has the action %q, and there is none: use one of %s.", name, strings.Join(actions, ", ")))
		}
	}
	for _, v := range declared.Values {
		if !slices.Contains(cells, v.Key) {
			const format = "Timeline.Values has the cell %q, and no component shows it: use one of %s."
			all = append(all, fmt.Sprintf(format, v.Key, strings.Join(cells, ", ")))
		}
	}
	if counters := slices.DeleteFunc(slices.Clone(declared.Values), func(v MainValue) bool { return !v.Converges }); len(counters) > 1 {
		const format = "Timeline.Values has Converges on both %q and %q: the story draws one counter, so choose one."
		all = append(all, fmt.Sprintf(format, counters[0].Key, counters[1].Key))
	}
	hasWindow := declared.Window != ""
	hasInWindow := declared.InWindow != nil
	if hasWindow != hasInWindow || hasWindow && len(declared.Nodes) == 0 {
		all = append(all, "The Timeline shows no race window: give it all of Window, InWindow and Nodes.")
	}
	return all
}

// declaredSetups returns the named setups and the setups of the presets, without duplicates.
func (s *Scenario) declaredSetups() []Setup {
	all := appendNew(nil, s.ready.setups...)
	for _, p := range s.Presets {
		if run, ok := s.ready.presets[p.Name]; ok {
			all = appendNew(all, run.setup)
		}
	}
	return all
}

// appendNew appends the items that a list does not have yet.
func appendNew[T comparable](list []T, items ...T) []T {
	for _, item := range items {
		if !slices.Contains(list, item) {
			list = append(list, item)
		}
	}
	return list
}
