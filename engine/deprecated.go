package engine

import (
	"io/fs"
)

// Tally is the former name of Totals.
//
// Deprecated: use Totals.
type Tally = Totals

// FirstBroken returns the first step, up to the given one, that breaks a property, or -1.
//
// Deprecated: call Broken for each step.
func (t Trace) FirstBroken(last int) int {
	for n := range last + 1 {
		if len(t.Broken(n)) > 0 {
			return n
		}
	}
	return -1
}

// Source names a package that a model is built from.
//
// Deprecated: nothing reads it. It remains so that older scenarios compile.
type Source struct {
	Package string
	Files   fs.FS
}

// Code returns nothing.
//
// Deprecated: no source is read any more.
func Code() []Source { return nil }
