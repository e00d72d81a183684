package stage

import (
	"slices"

	"interleave/engine/scene"
)

// addArrows draws the arrows of the scene like messages that have not arrived.
func (s *Stage) addArrows() {
	for _, a := range s.Scene.Arrows {
		if i := slices.IndexFunc(s.routes, func(r route) bool { return r.from == a.From && r.to == a.To }); i >= 0 {
			s.routes[i].fails = s.routes[i].fails || a.Fails
		} else {
			s.routes = append(s.routes, route{from: a.From, to: a.To, texts: []string{a.Text}, fate: pending, fails: a.Fails})
		}
	}
}

// isHarmful reports whether an arrow fails, or brings its receiver a value that is the harm.
func (s *Stage) isHarmful(r route) bool {
	return r.fails || slices.ContainsFunc(s.Scene.Node(r.to).Places, func(p scene.Place) bool {
		old, _ := placeAt(s.before, placeKey{r.to, p.ID()})
		return r.fate == arrived && isValue(p) && len(p.Items) > 0 && p.Items[0].Flag == scene.Harm && !holdsSame(old, 0, p.Items[0])
	})
}
