package page

// ShortForm makes a short link of the state that is shown.
type ShortForm struct {
	Action   string // where the form goes
	Class    string // where the form goes that makes a room
	MaxTitle int    // characters
	MaxNote  int
	IsStatic bool   // a static site has no short links, and does not mention them
	Off      string // why there are no short links, as a sentence; the form is left out
}
