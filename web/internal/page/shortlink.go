package page

// ShortForm describes the form that makes a short link to the state shown.
type ShortForm struct {
	Action   string // URL of the form that makes a short link
	Class    string // URL of the form that starts a class
	MaxTitle int    // characters
	MaxNote  int
	IsStatic bool   // a static site has no short links, and does not mention them
	Off      string // why there are no short links, as a sentence; the form is left out
}
