package stepview

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/web/internal/page"
)

// traceChoice links to the traces of the file. Of very many it has those around this one.
func (u *Run) traceChoice() page.Notice {
	const around = 50
	s := u.a.Scenario
	current := slices.IndexFunc(s.Traces, func(t engine.FileTrace) bool { return t.ID == s.ID })
	choice := page.Notice{Text: "Choose another trace"}
	for i := max(0, current-around); i < min(len(s.Traces), current+around); i++ {
		t := s.Traces[i]
		choice.Links = append(choice.Links, page.NavLink{Label: fmt.Sprintf("Trace %d: %s", i+1, t.Title), Href: u.places.Path("/s/" + t.ID)})
	}
	return choice
}
