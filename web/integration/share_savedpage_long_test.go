//go:build long

package integration

import "testing"

func TestSavedPagesTellWhatTheServerDoes(t *testing.T) {
	for _, s := range listed() {
		t.Run(s.ID, func(t *testing.T) { compareSavedPage(t, "/s/"+s.ID, "p=report", "unpatched", "patched") })
	}
	t.Run("mixed", func(t *testing.T) { compareSavedPage(t, "/s/hdds-16810", "p=mixed", "unpatched", "patched", "other") })
	t.Run("carried", func(t *testing.T) { compareSavedPage(t, "/s/hdds-16810", "p=converges", "unpatched", "patched") })
	t.Run("moved", func(t *testing.T) {
		compareSavedPage(t, "/s/hdds-17458", "k=15&p=report&i=18.patched", "unpatched", "patched")
	})
}
