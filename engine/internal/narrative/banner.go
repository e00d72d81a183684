package narrative

import (
	"github.com/a-h/templ"

	"interleave/engine/stage"
)

// Banner is a headline with what a page adds to it. Only Name is required.
type Banner struct {
	Headline
	Name    string       // its label, and the ID of its line
	Stage   *stage.Stage // explains the terms
	Premise string       // Play begins with it where the story is out of sight
	Skipped string       // why the event did not happen

	Links       templ.Component // follow the line
	LinksLength int             // in characters
	Sequel      templ.Component // the button that goes on with the story
	Buttons     templ.Component
}

// LengthClass returns the CSS class that fits the text into a box of fixed height.
func (h Headline) LengthClass() string { return lengthClass(len(h.Text)) }

// lengthClass returns "" up to 60 characters, then "long", "longer" and "longest".
func lengthClass(characters int) string {
	return []string{"", "long", "longer", "longest"}[min(3, max(0, characters-31)/30)]
}

// textAttributes make the text fit its box. Most failures are just too long for the largest type, and keep
// nearly that size in a wide window.
func (b Banner) textAttributes() templ.Attributes {
	const nearlyFits = 72
	class := b.LengthClass()
	if class == "" {
		return nil
	}
	if len(b.Text) <= nearlyFits {
		class += " nearly-fits"
	}
	return templ.Attributes{"class": class}
}

func (b Banner) lineClass() string {
	return lengthClass((len(b.Skipped) + len(b.Line) + b.LinksLength) / 2)
}
