//go:build long

package reportview

import "testing"

func TestLargeCheckKeepsCaveatsAndLinks(t *testing.T) { testCheckKeepsCaveatsAndLinks(t, false) }
