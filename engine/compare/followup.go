package compare

import (
	"slices"

	"interleave/engine"
	"interleave/engine/sentences"
)

// A follow-up is a fix on top of the patch. It is a version that contains the patch, or an order switch, or both. An
// order switch makes a node do the same work in another order, with any version: "write the tree first".

// Plain returns a setup without the order switches of any follow-up.
func Plain(setup engine.Setup) engine.Setup {
	return InOrderOf(setup, setup.Scenario().Default())
}

// PlainRole is like [WithRole], but the result has no part of a follow-up.
func PlainRole(of engine.Setup, role engine.SetupRole) (setup engine.Setup, ok bool) {
	return WithRole(Plain(of), role)
}

// InOrderOf returns a setup with the order switches of another.
func InOrderOf(setup, other engine.Setup) engine.Setup {
	s := setup.Scenario()
	for _, sw := range s.Switches {
		own := setup.Get(sw.Key)
		theirs := other.Get(sw.Key)
		if own != theirs && (sentences.IsFollowUpChoice(s, sw, own) || sentences.IsFollowUpChoice(s, sw, theirs)) {
			setup = WithAllowed(setup, engine.Assignment{Key: sw.Key, Choice: theirs})
		}
	}
	return setup
}

// HaveSameOrder reports whether two setups have the same order switches.
func HaveSameOrder(setup, other engine.Setup) bool { return InOrderOf(setup, other) == setup }

// Reordered returns a setup in which each node has the order switches of the follow-ups.
func Reordered(setup engine.Setup) engine.Setup {
	s := setup.Scenario()
	for _, sw := range s.Switches {
		for _, o := range sw.Choices {
			if sentences.IsFollowUpChoice(s, sw, o.Key) {
				setup = WithAllowed(setup, engine.Assignment{Key: sw.Key, Choice: o.Key})
			}
		}
	}
	return setup
}

// WithAllowed returns a setup with those of the choices that it allows. It skips a choice for a node that it lacks.
func WithAllowed(setup engine.Setup, choices ...engine.Assignment) engine.Setup {
	for _, choice := range choices {
		if changed, err := setup.With(choice); err == nil {
			setup = changed
		}
	}
	return setup
}

// HasFollowUp reports whether a component runs some part of a follow-up.
func HasFollowUp(setup engine.Setup, component string) bool {
	s := setup.Scenario()
	return slices.ContainsFunc(s.Switches, func(sw engine.Switch) bool {
		if sw.Component != component {
			return false
		}
		chosen := setup.Chosen(sw)
		return chosen.HasPatch || sentences.IsFollowUpChoice(s, sw, chosen.Key)
	})
}

// OnNode returns the choices that give a component the code that it runs in another setup with the same settings.
func OnNode(setup engine.Setup, component string, other engine.Setup) []engine.Assignment {
	isOfOtherNode := func(a engine.Assignment) bool {
		return !slices.ContainsFunc(setup.Scenario().Switches, func(sw engine.Switch) bool { return sw.Key == a.Key && sw.Component == component })
	}
	return slices.DeleteFunc(other.Against(setup), isOfOtherNode)
}
