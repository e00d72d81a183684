package runarg

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
)

// SetupOptions holds the flags that choose a setup.
type SetupOptions struct {
	Setup string   // the name of a setup, or its choices
	Set   []string // key=choice, several joined by commas
}

func AddSetupFlags(p *app.Program, cmd *cobra.Command, o *SetupOptions) {
	flags := cmd.Flags()
	flags.StringVar(&o.Setup, "setup", "", "a setup's `NAME`, or choices such as \"wait reader=on\". It sets every node's version,\nand only the settings that it names")
	flags.StringArrayVar(&o.Set, "set", nil, "change versions or settings: `KEY=CHOICE,…`, such as om2=patched. om* means every OM,\nand * every node")
	registerFlagCompletion(p, cmd, "setup", func(s *engine.Scenario, _ string) (all []cobra.Completion) {
		for _, n := range s.Setups {
			all = append(all, cobra.CompletionWithDesc(n.Name, n.Set))
		}
		return all
	})
	registerFlagCompletion(p, cmd, "set", func(s *engine.Scenario, prefix string) (all []cobra.Completion) {
		before := prefix[:strings.LastIndex(prefix, ",")+1]
		for _, sw := range s.Choosable() {
			for _, o := range sw.Choices {
				all = append(all, cobra.CompletionWithDesc(before+sw.Key+"="+o.Key, o.Title))
			}
		}
		return all
	})
}

// ApplyTo returns the setup of an address with the flags applied.
//
// --setup sets the version of every node, and the settings that it names. The other settings stay. A node that a
// setting adds is patched if all others are. Each KEY=CHOICE of either flag then overrides what it names.
func (o SetupOptions) ApplyTo(at address.Address) (engine.Setup, error) {
	s := at.Scenario
	versions := at.Setup
	var choices []choice
	if o.Setup != "" {
		var err error
		if versions, choices, err = parseSetup(s, o.Setup); err != nil {
			return at.Setup, err
		}
	}
	for _, word := range splitChoices(s, strings.Join(o.Set, ",")) {
		key, value, ok := strings.Cut(word, "=")
		if !ok {
			return at.Setup, fmt.Errorf("--set needs a key and its choice, as in om1=wait, not %.40q", word)
		}
		choices = append(choices, choice{key, value})
	}

	// The settings decide which nodes exist, so they are applied first, to unpatched nodes.
	settled, err := at.Setup.With(slices.Concat(unpatchAll(s), settingsAmong(s, choices))...)
	if err != nil {
		return at.Setup, err
	}
	assignments := versionsFor(versions, settled)
	for _, c := range choices {
		assignments = append(assignments, c.resolve(settled)...)
	}
	return settled.With(assignments...)
}

// A choice is a KEY=CHOICE of a flag, as the user has spelled it.
type choice struct{ key, value string }

// resolve returns the assignments that c stands for in a setup. The key * stands for the version of each node.
func (c choice) resolve(setup engine.Setup) (all []engine.Assignment) {
	s := setup.Scenario()
	if c.key != "*" {
		return resolveChoice(s, c.key, c.value)
	}
	for _, node := range compare.Versions(setup, setup) {
		all = append(all, resolveChoice(s, node.Key, c.value)...)
	}
	return all
}

// parseSetup splits the value of --setup. versions is the declared setup that it names, or else the default. choices
// has the settings of that setup, and then the value's own KEY=CHOICE pairs.
func parseSetup(s *engine.Scenario, text string) (versions engine.Setup, choices []choice, err error) {
	versions = s.Default()
	for _, word := range splitChoices(s, text) {
		if key, value, isPair := strings.Cut(word, "="); isPair {
			choices = append(choices, choice{key, value})
		} else if versions, err = s.Setup(word); err != nil {
			var names []string
			for _, n := range s.Setups {
				names = append(names, n.Name)
			}
			return versions, nil, withSuggestions(err, s, "setup", text, names)
		}
	}
	var settings []choice
	for _, sw := range s.Choosable() {
		if value := versions.Get(sw.Key); !sw.Version && value != sw.Choices[0].Key {
			settings = append(settings, choice{sw.Key, value})
		}
	}
	return versions, append(settings, choices...), nil
}

// unpatchAll returns the assignments that give every node its first version.
func unpatchAll(s *engine.Scenario) (all []engine.Assignment) {
	for _, sw := range s.Switches {
		if sw.Version {
			all = append(all, engine.Assignment{Key: sw.Key, Choice: sw.Choices[0].Key})
		}
	}
	return all
}

// settingsAmong returns the choices that are about the whole scenario, and not about one node.
func settingsAmong(s *engine.Scenario, choices []choice) (all []engine.Assignment) {
	for _, c := range choices {
		for _, a := range resolveChoice(s, c.key, c.value) {
			if slices.ContainsFunc(s.Settings, func(sw engine.Switch) bool { return sw.Key == a.Key }) {
				all = append(all, a)
			}
		}
	}
	return all
}

// versionsFor returns the assignments that give the nodes of setup the versions that they have in from. A node that
// from lacks is patched if all nodes of from are, and otherwise unpatched.
func versionsFor(from, setup engine.Setup) []engine.Assignment {
	lacksNode := func(a engine.Assignment) bool {
		return !slices.ContainsFunc(compare.Versions(setup, setup), func(node engine.Assignment) bool { return node.Key == a.Key })
	}
	return append(slices.DeleteFunc(compare.Versions(from, from), lacksNode), compare.Joining(from, setup)...)
}
