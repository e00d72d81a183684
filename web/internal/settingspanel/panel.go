// Package settingspanel arranges the settings of a model, for the menu of Run and for the form of Check.
package settingspanel

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/web/internal/faults"
)

// FieldPrefix begins the name of each field. The key of its switch follows.
const FieldPrefix = "set."

// maxMainSettings is the number of settings shown above the folds.
const maxMainSettings = 4

// A Panel shows the most important settings, and folds the others.
type Panel struct {
	Form     string // the ID of the form that sends the choices
	Switches []engine.Switch
	Setup    engine.Setup // has the selected choices
	Start    engine.Setup // a choice that differs from it is marked, and its fold is open
	// Faults returns the keys of the settings that allow a fault. It is called only if the panel has folds.
	Faults func() []string
	// Capitalize prepares a title for the start of a line.
	Capitalize func(string) string
}

// A fold is a group of settings that the reader can unfold.
type fold struct {
	id, title string
	switches  []engine.Switch
}

func (f fold) summary() string { return fmt.Sprintf("%s (%d)", f.title, len(f.switches)) }

// arrange sets a model's bounds and faults aside, unless there are few switches. Of the rest, the main settings are
// those that take the most values in the ticket's presets, because the ticket has found them to matter. A component's
// own switches come last.
func (p Panel) arrange() (main []engine.Switch, folds []fold) {
	if len(p.Switches) <= maxMainSettings+1 {
		return p.Switches, nil
	}
	s := p.Setup.Scenario()
	var toggles []string
	if !s.FromFile() {
		toggles = p.Faults()
	}
	var ofFaults, bounds, rest []engine.Switch
	for _, sw := range p.Switches {
		switch {
		case slices.Contains(toggles, sw.Key):
			ofFaults = append(ofFaults, sw)
		case faults.IsNumeric(sw) && !s.FromFile():
			bounds = append(bounds, sw)
		default:
			rest = append(rest, sw)
		}
	}
	values := countTicketValues(s)
	isOfComponent := func(sw engine.Switch) int { return min(1, len(sw.Component)) }
	slices.SortStableFunc(rest, func(a, b engine.Switch) int {
		return cmp.Or(isOfComponent(a)-isOfComponent(b), values[b.Key]-values[a.Key])
	})
	shown := min(len(rest), maxMainSettings)
	folds = []fold{
		{id: "fault-settings", title: "Faults", switches: ofFaults},
		{id: "bound-settings", title: "Bounds", switches: bounds},
		{id: "more-settings", title: "Other settings", switches: rest[shown:]},
	}
	return rest[:shown], slices.DeleteFunc(folds, func(f fold) bool { return len(f.switches) == 0 })
}

func (p Panel) isChanged(sw engine.Switch) bool { return !p.Setup.Is(sw.Key, p.Start.Get(sw.Key)) }

// title returns the title of a switch, such as "om1: version" if it belongs to a component.
func (p Panel) title(sw engine.Switch) string {
	if sw.Component != "" {
		return p.Setup.Scenario().TitleOf(sw.Component) + ": " + sw.Title
	}
	return p.Capitalize(sw.Title)
}

// countTicketValues returns how many different choices each switch has in the presets that come from the ticket.
func countTicketValues(s *engine.Scenario) map[string]int {
	counts := map[string]int{}
	isCounted := map[engine.Assignment]bool{}
	for _, preset := range s.Presets {
		setup, _, err := s.Preset(preset.Name)
		if err != nil || preset.Ours {
			continue
		}
		for _, choice := range setup.All() {
			if !isCounted[choice] {
				isCounted[choice] = true
				counts[choice.Key]++
			}
		}
	}
	return counts
}

// choiceExplanation returns the note of choice, unchanged. A choice without one, such as "off",
// gets "with “TITLE”: NOTE" from the first choice of sw that has a note, or "" if none has.
func choiceExplanation(sw engine.Switch, choice engine.Option) string {
	if i := slices.IndexFunc(sw.Choices, func(o engine.Option) bool { return o.Note != "" }); choice.Note == "" && i >= 0 {
		return "with “" + sw.Choices[i].Title + "”: " + sw.Choices[i].Note
	}
	return choice.Note
}
