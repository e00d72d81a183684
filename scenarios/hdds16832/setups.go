package hdds16832

import "interleave/engine"

// setups returns the rows of the patch matrix, in order.
func setups() []engine.NamedSetup {
	all := []engine.NamedSetup{
		{Name: "shipped", Set: ""},
		{Name: "patched", Set: setupWithVersionOnAllOMs("add-always")},
	}
	add := func(name, set string) { all = append(all, engine.NamedSetup{Name: name, Set: set}) }
	for _, v := range []string{"add-always", "put-first", "null-check", "catch-all"} {
		add(v, setupWithVersionOnAllOMs(v))
	}
	for _, v := range []string{"shipped", "add-always", "put-first", "null-check", "catch-all"} {
		add(v+"-crash", setupWithVersionOnAllOMs(v)+" crash=on")
	}
	for _, v := range []string{"shipped", "add-always"} {
		add(v+"-peers", setupWithVersionOnAllOMs(v)+" peers=config")
	}
	add("shipped-min-commit", "purge=min-commit")
	add("shipped-master", "ratis=master")
	add("add-always-master", setupWithVersionOnAllOMs("add-always")+" ratis=master")
	add("add-always-crash-master", setupWithVersionOnAllOMs("add-always")+" crash=on ratis=master")
	add("shipped-min-commit-master", "purge=min-commit ratis=master")
	add("shipped-3-3-1", "ratis=3-3-1")
	add("add-always-3-3-1", setupWithVersionOnAllOMs("add-always")+" ratis=3-3-1")
	add("shipped-min-commit-3-3-1", "purge=min-commit ratis=3-3-1")
	add("shipped-rebootstrap", "decommission=on")
	add("patched-a", "a=add-always")
	add("patched-b-c", "b=add-always c=add-always")
	return all
}

// setupWithVersionOnAllOMs returns the words of a setup in which all three OMs run one version.
func setupWithVersionOnAllOMs(version string) string {
	return "a=" + version + " b=" + version + " c=" + version
}
