package match

import "interleave/engine"

// Writers returns the keys of the components that have a log: those that write a line in a preset,
// and others of their kind.
func Writers(s *engine.Scenario) []string {
	writes, kinds := map[string]bool{}, map[string]bool{}
	of := map[string]string{} // kind by component
	for _, u := range Setups(s) {
		m := u.Machine()
		for _, panel := range m.View(m.Start(), nil).Panels {
			of[panel.Key] = panel.Kind
		}
	}
	forEachPresetLine(s, func(l engine.LogLine) {
		if l.Level != engine.Note {
			writes[l.Component] = true
		}
	})
	for component := range writes {
		kinds[of[component]] = true
	}
	var all []string
	for _, c := range s.Components {
		if kind := of[c.Key]; writes[c.Key] || kind != "" && kinds[kind] {
			all = append(all, c.Key)
		}
	}
	return all
}
