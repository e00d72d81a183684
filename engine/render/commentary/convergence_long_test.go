//go:build long

package commentary_test

import "testing"

func TestLargeCurvesFollowTheReplay(t *testing.T) { testCurves(t, 300) }
