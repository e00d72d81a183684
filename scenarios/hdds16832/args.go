package hdds16832

import "interleave/engine"

var (
	omKeys   = []string{"a", "b", "c"}       // in keys and links
	omTitles = []string{"om1", "om2", "om3"} // in words
	omArgs   = []engine.Arg{
		{Name: "a", Title: "om1", Short: "1", N: om1},
		{Name: "b", Title: "om2", Short: "2", N: om2},
		{Name: "c", Title: "om3", Short: "3", N: om3},
	}
)
