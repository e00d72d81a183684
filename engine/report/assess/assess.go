// Package assess has the small pieces from which a patch is judged: tones, the scope of a search, and whether a run
// violates a property. Package [interleave/engine/verdict/patch] does the judging.
package assess

import (
	"strings"

	"interleave/engine"
	"interleave/engine/explore"
)

// Tristate is yes, no, or nothing yet.
type Tristate int

// The answers.
const (
	Unknown Tristate = iota // no search has decided it
	Yes
	No
)

// ResultLookup returns the result of a search of a setup, and false while there is none.
type ResultLookup = func(engine.Setup) (r explore.Result, ok bool)

// QuoteProperties lists the titles of properties in a sentence: “A”, “B” and “C”.
func QuoteProperties(titles []string) string {
	if last := len(titles) - 1; last > 0 {
		return "“" + strings.Join(titles[:last], "”, “") + "” and “" + titles[last] + "”"
	}
	return "“" + strings.Join(titles, "") + "”"
}
