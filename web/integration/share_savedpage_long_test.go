//go:build long

package integration

import (
	"testing"

	"interleave/e2e/sweep"
)

func TestSavedPagesTellWhatTheServerDoes(t *testing.T) {
	compareSavedReports(t, sweep.Sample)
	t.Run("mixed", func(t *testing.T) { compareSavedPage(t, "/s/hdds-16810", "p=mixed", "unpatched", "patched", "other") })
	t.Run("carried", func(t *testing.T) { compareSavedPage(t, "/s/hdds-16810", "p=converges", "unpatched", "patched") })
	t.Run("moved", func(t *testing.T) {
		compareSavedPage(t, "/s/hdds-17458", "k=15&p=report&i=18.patched", "unpatched", "patched")
	})
}

func compareSavedReports(t *testing.T, cases sweep.Portion) {
	for _, s := range sweep.Cases(cases, listed()) {
		t.Run(s.ID, func(t *testing.T) { compareSavedPage(t, "/s/"+s.ID, "p=report", "unpatched", "patched") })
	}
}
