package hdds16832

import "interleave/engine"

// setups returns the rows of the patch matrix, in order.
func setups() []engine.NamedSetup {
	all := []engine.NamedSetup{
		{Name: "shipped", Set: ""},
		{Name: "patched", Set: onAllOMs("add-always")},
	}
	add := func(name, set string) { all = append(all, engine.NamedSetup{Name: name, Set: set}) }
	for _, v := range []string{"add-always", "put-first", "null-check", "catch-all"} {
		add(v, onAllOMs(v))
	}
	for _, v := range []string{"shipped", "add-always", "put-first", "null-check", "catch-all"} {
		add(v+"-crash", onAllOMs(v)+" crash=on")
	}
	for _, v := range []string{"shipped", "add-always"} {
		add(v+"-peers", onAllOMs(v)+" peers=config")
	}
	add("shipped-min-commit", "purge=min-commit")
	add("shipped-master", "ratis=master")
	add("add-always-master", onAllOMs("add-always")+" ratis=master")
	add("add-always-crash-master", onAllOMs("add-always")+" crash=on ratis=master")
	add("shipped-min-commit-master", "purge=min-commit ratis=master")
	add("shipped-rebootstrap", "decommission=on")
	add("patched-a", "a=add-always")
	add("patched-b-c", "b=add-always c=add-always")
	return all
}

// onAllOMs gives all three OMs one version.
func onAllOMs(version string) string { return "a=" + version + " b=" + version + " c=" + version }
