//go:build long

package scenarios_test

import (
	"testing"

	"interleave/engine/report/claims"
)

func TestLargeClaims(t *testing.T) {
	executeClaims(t, func(by claims.Shown) bool { return by == claims.BySearch })
}
