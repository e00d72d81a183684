package stage

import "slices"

// addArrows draws the arrows of the scene like messages that have not arrived.
func (s *Stage) addArrows() {
	for _, a := range s.Scene.Arrows {
		if !slices.ContainsFunc(s.routes, func(r route) bool { return r.from == a.From && r.to == a.To }) {
			s.routes = append(s.routes, route{from: a.From, to: a.To, texts: []string{a.Text}, fate: pending})
		}
	}
}
