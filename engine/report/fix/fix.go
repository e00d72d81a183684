// Package fix has the small pieces from which a patch is judged: tones, the scope of a search, and whether a run
// violates a property. Package [interleave/engine/verdict/patch] does the judging.
package fix

import (
	"strings"

	"interleave/engine"
	"interleave/engine/explore"
)

// Answer is yes, no, or nothing yet.
type Answer int

// The answers.
const (
	Unknown Answer = iota // no search has decided it
	Yes
	No
)

// Found returns the result of a search of a setup, and false while there is none.
type Found = func(engine.Setup) (r explore.Result, ok bool)

// QuoteProperties lists the titles of properties in a sentence: “A”, “B” and “C”.
func QuoteProperties(titles []string) string {
	if last := len(titles) - 1; last > 0 {
		return "“" + strings.Join(titles[:last], "”, “") + "” and “" + titles[last] + "”"
	}
	return "“" + strings.Join(titles, "") + "”"
}
