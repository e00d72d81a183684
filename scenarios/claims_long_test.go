//go:build long

package scenarios_test

import (
	"testing"

	"interleave/engine/report/claimcheck"
)

func TestLargeClaims(t *testing.T) {
	executeClaims(t, func(by claimcheck.Shown) bool { return by == claimcheck.BySearch })
}
