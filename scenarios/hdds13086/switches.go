package hdds13086

import "interleave/engine"

func switches() []engine.Switch {
	return []engine.Switch{{Key: "d1", Component: "d1", Title: "version", Version: true, Choices: []engine.Option{
		{Key: "shipped", Title: "before the fix", Note: "two tasks are equal if they have the same container and the same peers. No release has this version",
			Leaves: "d1 ends a reconciliation at the first peer that has no replica any more"},
		{Key: "container-key", Title: "compare only the container", Note: "the fix. Two tasks are equal if they have the same container",
			Closes: "two reconciliations of one container at the same time", Leaves: "d1 does not ask a peer that only the dropped command lists"},
		{Key: "turns", Title: "take turns", Note: "an idea of this model, in no version of Ozone. Both commands become tasks, and the second one waits for the first",
			Closes: "both"},
	}}}
}

// setups returns the rows of the patch matrix.
func setups() []engine.NamedSetup {
	return []engine.NamedSetup{
		{Name: "shipped"},
		{Name: "patched", Set: "d1=container-key"},
		{Name: "container-key", Set: "d1=container-key"},
		{Name: "turns", Set: "d1=turns"},
	}
}
