package engine

// HasLog reports whether a component, or another component of the same kind, writes a log line in some preset.
// The first call replays all presets.
func (s *Scenario) HasLog(component string) bool {
	return s.ready.writers != nil && s.ready.writers()[component]
}

func (s *Scenario) findWriters() map[string]bool {
	kindOf := map[string]string{}
	for _, setup := range s.declaredSetups() {
		m := setup.Machine()
		for _, panel := range m.View(m.Start(), nil).Panels {
			kindOf[panel.Key] = panel.Kind
		}
	}
	writers := map[string]bool{}
	kinds := map[string]bool{}
	for _, run := range s.ready.presets {
		for _, step := range Replay(run.setup.Machine(), run.schedule).Steps {
			for _, line := range step.Effects.Log {
				if line.Level != Note {
					writers[line.Component] = true
					kinds[kindOf[line.Component]] = true
				}
			}
		}
	}
	for component, kind := range kindOf {
		writers[component] = writers[component] || kind != "" && kinds[kind]
	}
	return writers
}
