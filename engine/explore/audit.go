package explore

import (
	"time"

	"interleave/engine"
)

// audit ends the search with a failure if the model is no function of its states.
func (s *search) audit() {
	if f := engine.Audit(s.space); f != nil {
		panic(f)
	}
}

// survey returns the field with the most values, if the options ask for it. A look takes some
// milliseconds, so it waits for a second of search, and then until the space has grown by half.
func (w *sweep) survey(states int) engine.Spread {
	if w.surveys && 2*states > 3*w.surveyed && time.Since(w.began) > time.Second {
		w.widest, w.surveyed = engine.Widest(w.space), states
	}
	return w.widest
}

// diagnose lists the unused actions of a complete search. It names the field with the most values
// if that may explain the size of a search: one that was stopped, or in which a counter has wrapped.
func (s *search) diagnose(r *Result) {
	const int8Values = 256
	if s.surveys && r.Complete {
		r.Unused = engine.UnusedActions(s.space)
	}
	if !s.surveys || r.Complete && r.Depth < int8Values {
		return
	}
	if widest := engine.Widest(s.space); !r.Complete || widest.Wraps {
		r.Widest = widest
	}
}
