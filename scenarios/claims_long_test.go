//go:build long

package scenarios_test

import (
	"testing"

	"interleave/engine/ledger"
)

func TestLargeClaims(t *testing.T) {
	claims(t, func(by ledger.Shown) bool { return by == ledger.BySearch })
}
