package timelinebar

import (
	"interleave/engine/sentences"
	"interleave/web/internal/steprun"
)

// wayOnText returns what the way on does, for the line beside Next.
func wayOnText(r *steprun.Run) string {
	e := r.Next().WayOn
	text := sentences.HumanizeSettings(r.Addr().Scenario, e.Words.Sentence)
	if e.IsInjected {
		text += " (" + e.Setting + ")"
	}
	return text
}

// WayOnURL returns the URL to which the way on leads. In a long run, whose controls submit a form, that is the form's URL.
func WayOnURL(r *steprun.Run) string {
	link := r.Next().WayOn.Link
	if link.Command == "" {
		return link.Href
	}
	form := r.AddressForm()
	return form.Action + "?" + form.Query + "&to=" + link.Command
}
