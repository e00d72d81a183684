package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"interleave/engine"
	"interleave/engine/address"
)

// setupOptions holds the flags that choose a setup.
type setupOptions struct {
	setup string   // the name of a setup, or its choices
	set   []string // key=choice, several joined by commas
}

func (p *program) addSetupFlags(cmd *cobra.Command, o *setupOptions) {
	flags := cmd.Flags()
	flags.StringVar(&o.setup, "setup", "", "versions and settings: a setup's `NAME`, or choices such as \"wait reader=on\"")
	flags.StringArrayVar(&o.set, "set", nil, "change versions or settings: `KEY=CHOICE,…`, such as om2=patched. om* means every OM")
	p.registerFlagCompletion(cmd, "setup", func(s *engine.Scenario, _ string) (all []cobra.Completion) {
		for _, n := range s.Setups {
			all = append(all, cobra.CompletionWithDesc(n.Name, n.Set))
		}
		return all
	})
	p.registerFlagCompletion(cmd, "set", func(s *engine.Scenario, prefix string) (all []cobra.Completion) {
		before := prefix[:strings.LastIndex(prefix, ",")+1]
		for _, sw := range s.Choosable() {
			for _, o := range sw.Choices {
				all = append(all, cobra.CompletionWithDesc(before+sw.Key+"="+o.Key, o.Title))
			}
		}
		return all
	})
}

// applyTo returns the setup that --setup names, or else at.Setup, with the choices of --set applied.
func (o setupOptions) applyTo(at address.Address) (engine.Setup, error) {
	s, setup := at.Scenario, at.Setup
	if o.setup != "" {
		var err error
		if setup, err = parseSetup(s, o.setup); err != nil {
			return setup, err
		}
	}
	var pairs []engine.Assignment
	for _, value := range o.set {
		for _, word := range splitChoices(s, value) {
			key, choice, ok := strings.Cut(word, "=")
			if !ok {
				return setup, fmt.Errorf("--set needs a key and its choice, as in om1=wait, not %.40q", word)
			}
			pairs = append(pairs, resolveChoice(s, key, choice)...)
		}
	}
	return setup.With(pairs...)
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
