package page

import (
	"github.com/a-h/templ"
)

// ClassAttr returns a class attribute, or none for "". That saves bytes in hundreds of cells.
func ClassAttr(names string) templ.Attributes {
	if names == "" {
		return nil
	}
	return templ.Attributes{"class": names}
}

// pollAttrs returns the attribute that makes the script request the page again soon, or nil for
// false.
func pollAttrs(is bool) templ.Attributes {
	if !is {
		return nil
	}
	return templ.Attributes{"data-again": "300"}
}

// buildIDAttrs returns the attribute that tells the script which build has rendered the page.
func buildIDAttrs(build string) templ.Attributes {
	if build == "" {
		return nil
	}
	return templ.Attributes{"data-build": build}
}
