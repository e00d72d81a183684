package hdds16832

import (
	"testing"

	"interleave/engine/ozone/ha"
	"interleave/engine/ozone/raft"
)

// TestEquivalentVersions gives every input to the two functions that read a version. Versions whose
// setups share a search must compute the same.
func TestEquivalentVersions(t *testing.T) {
	type outcome struct {
		updated ha.Members
		install ha.Install
		found   bool
	}
	run := func(version string, input int) (o outcome) {
		take := func(values int) int {
			n := input % values
			input /= values
			return n
		}
		peers := func() raft.Peers { return raft.Peers(take(1 << oms)) }
		members := ha.Members{Raft: peers(), Nodes: peers(), Provider: peers(), HasProvider: take(2) == 1}
		rules := ha.Rules{Self: int8(take(oms)), Names: omKeys, Version: versionOf(version)}
		ring := peers()
		config := peers()
		o.updated = members
		o.updated.Update(&rules, ring, config, nil)
		o.install.Begin(int8(ring) % oms)
		o.found = o.install.Download(&rules, &members, config.Has(om1), nil)
		return o
	}
	const inputs = 1 << (5 * oms) * 2 * oms
	for _, c := range []struct {
		a, b string
		same bool
	}{
		{a: "add-always", b: "put-first", same: true},
		{a: "null-check", b: "catch-all", same: true},
		{a: "shipped", b: "null-check", same: false},
		{a: "shipped", b: "add-always", same: false},
		{a: "add-always", b: "add-always-null-check", same: false},
		{a: "null-check", b: "add-always-null-check", same: false},
	} {
		same := true
		for input := 0; same && input < inputs; input++ {
			same = run(c.a, input) == run(c.b, input)
		}
		if same != c.same {
			t.Errorf("%s and %s compute the same: %v, want %v", c.a, c.b, same, c.same)
		}
	}
}
