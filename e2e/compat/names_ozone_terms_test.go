//lint:file-ignore SA1019 a deprecated name is promised, too

package compat

import (
	"interleave/engine/ozone/terms"
)

var (
	_ func() []terms.Term             = terms.All
	_ func() string                   = terms.Anchors
	_ func(string) (terms.Term, bool) = terms.Find
)

func _(v *terms.Term) terms.Term {
	return terms.Term{
		Name:  is[string](v.Name),
		Means: is[string](v.Means),
		Class: is[string](v.Class),
	}
}

var (
	_                         = equal[terms.Term]
	_ func(terms.Term) string = terms.Term.Key
)
