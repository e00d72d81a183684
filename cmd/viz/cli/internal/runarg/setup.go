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
	flags.StringVar(&o.Setup, "setup", "", "versions and settings: a setup's `NAME`, or choices such as \"wait reader=on\"")
	flags.StringArrayVar(&o.Set, "set", nil, "change versions or settings: `KEY=CHOICE,…`, such as om2=patched. om* means every OM")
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

// ApplyTo returns the setup that --setup names, or else at.Setup, with the choices of --set applied.
// It warns of settings that --setup resets, and of each node that joins a patched setup without the patch.
func (o SetupOptions) ApplyTo(cmd *cobra.Command, at address.Address) (setup engine.Setup, err error) {
	s := at.Scenario
	base := at.Setup
	if o.Setup != "" {
		if base, err = parseSetup(s, o.Setup); err != nil {
			return base, err
		}
	}
	var pairs []engine.Assignment
	for _, value := range o.Set {
		for _, word := range splitChoices(s, value) {
			key, choice, ok := strings.Cut(word, "=")
			if !ok {
				return base, fmt.Errorf("--set needs a key and its choice, as in om1=wait, not %.40q", word)
			}
			pairs = append(pairs, resolveChoice(s, key, choice)...)
		}
	}
	if setup, err = base.With(pairs...); err != nil {
		return setup, err
	}
	named, inSetup := o.namedSetup(base)
	if reset := unchosen(resetSettings(at.Setup, setup), slices.Concat(inSetup, pairs)); len(reset) > 0 {
		cmd.PrintErrf("viz: --setup has reset settings of this run.%s\n", describeKeeping(at.Setup, setup, reset))
	}
	unpatched := slices.Concat(unchosen(compare.Joining(named, base), inSetup), compare.Joining(base, setup))
	for _, a := range unchosen(unpatched, pairs) {
		if patched, err := setup.With(a); err == nil && patched != setup { // --set may have removed the node again
			cmd.PrintErrf("viz: %s is unpatched, because a setting added it to the setup. To patch it, add --set %[1]s=%s\n", a.Key, a.Choice)
		}
	}
	return setup, nil
}

// resetSettings returns the choices of the old setup (from) that are back at their default in the new setup (to).
// It leaves out versions, because the user gives --setup in order to change them.
func resetSettings(from, to engine.Setup) (reset []engine.Assignment) {
	for _, sw := range from.Scenario().Choosable() {
		if choice := from.Get(sw.Key); !sw.Version && choice != to.Get(sw.Key) && to.Is(sw.Key, sw.Choices[0].Key) {
			reset = append(reset, engine.Assignment{Key: sw.Key, Choice: choice})
		}
	}
	return reset
}

// describeKeeping returns advice such as " To keep them, add --set oms=3". That flag brings the given settings of
// the old setup (from) back into the new setup (to). If the settings add nodes to a patched setup, the flag also
// patches those nodes. If the settings remove nodes, the flag resets their versions, because only a node that
// exists can be patched. The result is "" if the new setup accepts no such flag.
func describeKeeping(from, to engine.Setup, settings []engine.Assignment) string {
	kept, err := to.With(settings...)
	if err != nil {
		settings = append(settings, unpatchAbsent(from, to)...)
		kept, err = to.With(settings...)
	}
	if err != nil {
		return ""
	}
	var pairs []string
	for _, a := range append(settings, compare.Joining(to, kept)...) {
		pairs = append(pairs, a.Key+"="+a.Choice)
	}
	return " To keep them, add --set " + strings.Join(pairs, ",")
}

// unpatchAbsent returns assignments that reset nodes to their default version. It covers each node that the old
// setup (from) lacks, and that has another version in the new setup (to).
func unpatchAbsent(from, to engine.Setup) (all []engine.Assignment) {
	for _, sw := range from.Scenario().Switches {
		isAbsent := sw.Absent != nil && sw.Absent(from) != ""
		if sw.Version && isAbsent && !to.Is(sw.Key, sw.Choices[0].Key) {
			all = append(all, engine.Assignment{Key: sw.Key, Choice: sw.Choices[0].Key})
		}
	}
	return all
}

// namedSetup splits the value of --setup into the declared setup that it names and its KEY=CHOICE pairs. If
// the value names no declared setup, named is the given setup.
func (o SetupOptions) namedSetup(setup engine.Setup) (named engine.Setup, choices []engine.Assignment) {
	s := setup.Scenario()
	for _, word := range splitChoices(s, o.Setup) {
		if key, choice, isPair := strings.Cut(word, "="); isPair {
			choices = append(choices, resolveChoice(s, key, choice)...)
		} else if declared, ok := s.Named(word); ok {
			setup = declared
		}
	}
	return setup, choices
}

// unchosen removes from all each assignment whose switch is named in choices, and returns the rest.
func unchosen(all, choices []engine.Assignment) []engine.Assignment {
	return slices.DeleteFunc(all, func(a engine.Assignment) bool {
		return slices.ContainsFunc(choices, func(c engine.Assignment) bool { return matchesPattern(c.Key, a.Key) })
	})
}

// parseSetup parses the value of --setup.
func parseSetup(s *engine.Scenario, text string) (engine.Setup, error) {
	var words []string
	for _, word := range splitChoices(s, text) {
		key, choice, isPair := strings.Cut(word, "=")
		if !isPair {
			words = append(words, word)
			continue
		}
		for _, a := range resolveChoice(s, key, choice) {
			words = append(words, a.Key+"="+a.Choice)
		}
	}
	setup, err := s.Setup(strings.Join(words, " "))
	if err != nil {
		var names []string
		for _, n := range s.Setups {
			names = append(names, n.Name)
		}
		return setup, withSuggestions(err, s, "setup", text, names)
	}
	return setup, nil
}
