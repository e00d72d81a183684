package stage

import (
	"slices"

	"interleave/engine"
)

// fate is how far the messages of an arrow get in a step.
type fate int8

const (
	arrived fate = iota
	pending
	vanished
)

var fateClasses = [...]string{pending: "pending", vanished: "pending lost"}

// route is all messages of a step from one node to another.
type route struct {
	from, to string
	texts    []string
	fate     fate // of the one that gets the farthest
	fails    bool
}

func groupRoutes(passages []engine.Passage) []route {
	var routes []route
	for _, p := range passages {
		ends, text, f := p.Named(), p.Label, pending
		if p.Phase != engine.Delivered {
			text += " " + p.Phase.String()
		}
		switch {
		case p.Phase.Arrives():
			f = arrived
		case p.Phase.Vanishes():
			f = vanished
		}
		i := slices.IndexFunc(routes, func(r route) bool { return r.from == ends.From && r.to == ends.To })
		if i < 0 {
			i, routes = len(routes), append(routes, route{from: ends.From, to: ends.To, fate: f})
		}
		if routes[i].fate = min(routes[i].fate, f); !slices.Contains(routes[i].texts, text) {
			routes[i].texts = append(routes[i].texts, text)
		}
	}
	return routes
}
