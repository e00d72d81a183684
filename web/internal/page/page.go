// Package page has the parts that pages share, and the templates of a step with the structs
// that they show.
package page

import "github.com/a-h/templ"

// Preview holds the text and the picture that a chat or a tracker shows for a link to the page.
type Preview struct{ Title, Says, Link, Picture string }

// Frame holds the title, style sheets and scripts that every page has around its content.
type Frame struct {
	Title  string
	Home   string   // address of the start page
	Tokens string   // address of the style sheet of the design system
	Sheets []string // addresses of style sheets that only this page has
	Print  string   // address of the style sheet for printing
	Here   string   // the full URL that a printed page shows; empty: the page shows its URL itself
	Icon   string   // address of the icon
	Theme  string   // address of the script that switches between the light and the dark theme
	Build  string   // identifies the build that rendered the page; empty: the script does not compare it
	Script string   // address of the module that steps without loading pages
	Socket string   // address of its socket
	Keys   string   // names of the query parameters that the script keeps when it steps through a run, in order
	Help   string   // address of the help page

	Hosting    Hosting
	SiteScript string // address of the script that installs the engine of a static site
	LoadGuard  string // address of the script that notices a missing file of such a site

	Preview *Preview // nil: a link to the page has no preview
}

// Link is a control that leads to another state. Usually it is an HTML link. In a run whose address is too long to
// repeat in every link, it is a button of the page's form.
type Link struct {
	Href    string
	Command string // value of the form's button; empty: Href is used
}

// IsSet reports whether the control leads anywhere.
func (l Link) IsSet() bool { return l.Href != "" || l.Command != "" }

// Problem is a page that says what is wrong and how to go on.
type Problem struct {
	Frame
	Heading  string
	Sentence string
	Address  string          // what was asked for; shown as text
	Links    []NavLink       // where to go from here
	Retry    templ.Component // a form to try again; may be nil
}

// NavLink is a URL with a label.
type NavLink struct{ Label, Href string }
