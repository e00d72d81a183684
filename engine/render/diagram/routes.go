package diagram

import (
	"slices"

	"interleave/engine"
	"interleave/engine/scene"
)

// A deliveryState says how far the messages of an arrow get in a step.
type deliveryState int8

const (
	arrived deliveryState = iota
	pending
	vanished
	unsent // the sender could not even send it
)

var deliveryClasses = [...]string{pending: "pending", vanished: "pending lost", unsent: "pending unsent"}

// A route holds all messages of one step from one node to another. It is drawn as an arrow.
type route struct {
	from, to string
	texts    []string
	delivery deliveryState // the state of the message that gets the farthest
	fails    bool
}

func (r *renderer) routeClass(route route) string {
	return joinClasses(deliveryClasses[route.delivery], textIf(r.isFailingRoute(route), "fails"))
}

func groupMessagesByRoute(passages []engine.Passage) []route {
	var routes []route
	for _, p := range passages {
		ends := p.Named()
		text := p.Label
		delivery := pending
		if p.Phase != engine.Delivered {
			text += " " + p.Phase.String()
		}
		switch {
		case p.Phase.Arrives():
			delivery = arrived
		case p.Phase.Vanishes():
			delivery = vanished
		}
		i := slices.IndexFunc(routes, func(r route) bool { return r.from == ends.From && r.to == ends.To })
		if i < 0 {
			i = len(routes)
			routes = append(routes, route{from: ends.From, to: ends.To, delivery: delivery})
		}
		routes[i].delivery = min(routes[i].delivery, delivery)
		if !slices.Contains(routes[i].texts, text) {
			routes[i].texts = append(routes[i].texts, text)
		}
	}
	return routes
}

// addSceneArrows adds each arrow between two nodes of the scene to d.routes, as a message that has not arrived. If a
// route with the same sender and receiver exists, it adds nothing, but marks that route as failing
// if the arrow fails.
func (d *Diagram) addSceneArrows() {
	for _, a := range d.Scene.Arrows {
		if d.arrowStartsAtItem(a) {
			continue
		}
		if a.Lost {
			d.addLostArrow(a)
		} else if i := d.routeIndex(a); i >= 0 {
			d.routes[i].fails = d.routes[i].fails || a.Fails
		} else {
			delivery := pending
			if a.Fails && a.From == d.actor {
				delivery = unsent
			}
			d.routes = append(d.routes, route{from: a.From, to: a.To, texts: []string{a.Text}, delivery: delivery, fails: a.Fails})
		}
	}
}

// addLostArrow adds a lost arrow to d.routes. Like a message, it is drawn only if the diagram shows the step's event.
// If messages take the same way, their arrow gets its words and its cross, or else they would hide the fault.
func (d *Diagram) addLostArrow(a scene.Arrow) {
	if d.actor == "" {
		return
	}
	i := d.routeIndex(a)
	if i < 0 {
		i = len(d.routes)
		d.routes = append(d.routes, route{from: a.From, to: a.To})
	}
	lost := &d.routes[i]
	lost.texts = append(lost.texts, a.Text)
	lost.delivery = vanished
	lost.fails = lost.fails || a.Fails
}

// routeIndex returns the position in d.routes of the route that has the ends of a, or -1.
func (d *Diagram) routeIndex(a scene.Arrow) int {
	return slices.IndexFunc(d.routes, func(r route) bool { return r.from == a.From && r.to == a.To })
}

// isFailingRoute reports whether the arrow r is drawn as a failure. That is so if it is marked as failing, or if its
// message arrives at a node where a value has just changed and is flagged as the failure.
func (d *Diagram) isFailingRoute(r route) bool {
	getsWrongValue := func(p scene.Place) bool {
		old, _ := placeAt(d.before, placeKey{r.to, p.ID()})
		isWrongValue := isValuePlace(p) && len(p.Items) > 0 && p.Items[0].Flag == scene.Harm
		return isWrongValue && !holdsSameItem(old, 0, p.Items[0])
	}
	return r.fails || r.delivery == arrived && slices.ContainsFunc(d.Scene.Node(r.to).Places, getsWrongValue)
}
