//go:build long

package commentary_test

import (
	"testing"

	"interleave/engine"
)

func TestLargeEqualResultsHaveEqualWords(t *testing.T) {
	for _, s := range reports() {
		t.Run(s.ID, func(t *testing.T) {
			t.Parallel()
			testEqualResults(t, s, 12)
		})
	}
}

func TestLargePartialUpgradeIsNeverGreenByMistake(t *testing.T) {
	for id, settings := range map[string]string{"hdds-17458": "", "hdds-17579": "", "hdds-16804": "datanodes=2", "hdds-16810": ""} {
		t.Run(id, func(t *testing.T) {
			t.Parallel()
			testPartialUpgrades(t, engine.Find(reports(), id), settings, 18)
		})
	}
}
