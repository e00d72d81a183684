// Package ozone holds the source of the packages below it, which model the parts of Ozone that
// several reports share.
package ozone

import "embed"

// Source has their Go files without the tests. Package scenarios hashes them, to notice that a stored
// search result comes from other rules.
//
//go:embed */*[^t].go */*[^s]t.go
var Source embed.FS
