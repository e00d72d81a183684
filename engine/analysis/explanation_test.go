package analysis_test

import (
	"strings"
	"testing"

	"interleave/engine/address"
	"interleave/engine/analysis"
)

// TestHarmOfThePatchIsNotCalledOld has runs in which the patch does a harm of its own, and one in which
// both versions do the same.
func TestHarmOfThePatchIsNotCalledOld(t *testing.T) {
	for _, c := range []struct {
		id, query string
		isOld     bool
	}{
		{"hdds-13086", "p=limit", false},
		{"hdds-17458", "v=om1.wait.om2.wait.pause.on&e=a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.p2.a2.a2.a2.a2", false},
		{"hdds-17579", "p=limit", true},
	} {
		at, err := address.Parse(reports(), "/s/"+c.id, c.query)
		if err != nil {
			t.Fatal(err)
		}
		a := analysis.NewAccount(nil, at)
		said := a.RunEnding().Text
		if strings.HasPrefix(said, "Only with the patch") == c.isOld {
			t.Errorf("%s?%s: %s", c.id, c.query, said)
		}
	}
}
