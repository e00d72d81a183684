package hdds16092

import "interleave/engine"

// setups returns the rows of the patch matrix, in order.
func setups() []engine.NamedSetup {
	all := []engine.NamedSetup{
		{Name: "shipped", Set: ""},
		{Name: "patched", Set: "om*=ordered"},
	}
	add := func(name, set string) { all = append(all, engine.NamedSetup{Name: name, Set: set}) }
	for _, v := range []string{"ordered", "compare", "upgrade"} {
		add(v, "om*="+v)
	}
	for _, v := range []string{"shipped", "ordered"} {
		for _, log := range []string{"publish", "rename", "replace", "delete", "followed"} {
			add(v+"-"+log, "om*="+v+" log="+log)
		}
		add(v+"-crash", "om*="+v+" crash=on")
	}
	add("shipped-followed-crash", "log=followed crash=on")
	add("shipped-touch", "log=touch")
	add("shipped-followed-h10546", "log=followed index=h10546")
	return all
}
