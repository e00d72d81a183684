package page

// Reach holds what decides who can open the link of a page.
type Reach struct {
	Alone     string // the command that opens this server to others; empty if they can reach it
	IsStatic  bool   // the page belongs to a static site
	OfFile    bool   // the run is in an opened file, which other servers lack
	IsBuiltIn bool   // everybody's Interleave has the same report
}
