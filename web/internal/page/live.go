package page

import (
	"github.com/a-h/templ"
)

// Classes is a class attribute, or none: a step page has hundreds of cells.
func Classes(names string) templ.Attributes {
	if names == "" {
		return nil
	}
	return templ.Attributes{"class": names}
}

// again has the page's module ask for the page once more, soon.
func again(is bool) templ.Attributes {
	if !is {
		return nil
	}
	return templ.Attributes{"data-again": "300"}
}

// building tells the module which program has made the page.
func building(build string) templ.Attributes {
	if build == "" {
		return nil
	}
	return templ.Attributes{"data-build": build}
}
