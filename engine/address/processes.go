package address

import (
	"slices"

	"interleave/engine"
)

// processSetting is the key of the setting that chooses the processes of an opened file. Its first choice is the guess.
const processSetting = "lanes"

// maxProcessTries limits the choices that are tried for one link. Each try reads the whole file again,
// and an opened file caches only the guess and seven other setups.
const maxProcessTries = 7

// withLinkedProcesses returns the address with the processes that the link's sender saw. A link does not name
// processes that were guessed, and an older release may have guessed others. Only the digest tells which.
func (a Address) withLinkedProcesses() Address {
	s := a.Scenario
	if !s.FromFile() || a.Digest == "" || a.Revision >= s.Revision {
		return a
	}
	i := slices.IndexFunc(s.Settings, func(setting engine.Switch) bool { return setting.Key == processSetting })
	if i < 0 {
		return a
	}
	guess := s.Settings[i].Choices[0]
	others := s.Settings[i].Choices[1:]
	replaceGuess := func(setup engine.Setup, choice engine.Option) engine.Setup {
		if setup.Is(processSetting, guess.Key) {
			setup, _ = setup.With(engine.Assignment{Key: processSetting, Choice: choice.Key}) // the setting has this choice
		}
		return setup
	}
	state := engine.Replay(a.Setup.Machine(), a.Schedule[:a.Step]).Steps[a.Step].State // the same for all choices
	for _, choice := range append([]engine.Option{guess}, likeliestProcesses(others)...) {
		tried := a
		tried.Setup = replaceGuess(a.Setup, choice)
		if a.Compares() {
			tried.Second = replaceGuess(a.Second, choice)
		}
		if tried.DigestOf(tried.Setup.Machine().View(state, nil)) == a.Digest {
			tried.Length += len(tried.queryWithoutDigest()) - len(a.queryWithoutDigest())
			return tried
		}
	}
	return a
}

// likeliestProcesses returns the choices to try. Those with a note are plausible, and come first. Many variables
// have the same keys, so a choice that seems to repeat an earlier one comes last.
func likeliestProcesses(choices []engine.Option) []engine.Option {
	var plausible, others, repeated []engine.Option
	isListed := map[string]bool{}
	for _, choice := range choices {
		switch {
		case isListed[choice.Members]:
			repeated = append(repeated, choice)
		case choice.Note != "":
			plausible = append(plausible, choice)
		default:
			others = append(others, choice)
		}
		isListed[choice.Members] = true
	}
	return slices.Concat(plausible, others, repeated)[:min(len(choices), maxProcessTries)]
}
