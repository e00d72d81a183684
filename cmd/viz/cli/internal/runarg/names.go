package runarg

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/quote"
)

// splitChoices splits the value of --set or --setup at commas and spaces. It keeps a single KEY=TITLE
// pair whole, because the title of a choice may have several words.
func splitChoices(s *engine.Scenario, text string) []string {
	if key, choice, ok := strings.Cut(text, "="); ok && !strings.Contains(choice, "=") {
		if switches := findSwitches(s, key); len(switches) > 0 && hasChoiceTitle(switches[0], choice) {
			return []string{text}
		}
	}
	return strings.FieldsFunc(text, func(r rune) bool { return r == ',' || r == ' ' })
}

// resolveChoice translates key=choice as pages show it, such as om1=patched, into the assignments that links
// use. A key that matches several switches may give several assignments. Unknown names are left unchanged, so
// that [engine.Setup.With] reports them.
func resolveChoice(s *engine.Scenario, key, choice string) []engine.Assignment {
	switches := findSwitches(s, key)
	if len(switches) == 0 {
		return []engine.Assignment{{Key: key, Choice: choice}}
	}
	if strings.Contains(key, "*") && matchesPattern(key, switches[0].Key) {
		// The engine expands this star itself, and leaves out components that the setup lacks.
		return []engine.Assignment{{Key: key, Choice: resolveChoiceKey(s, switches[0], choice)}}
	}
	var all []engine.Assignment
	for _, sw := range switches {
		all = append(all, engine.Assignment{Key: sw.Key, Choice: resolveChoiceKey(s, sw, choice)})
	}
	return all
}

// findSwitches returns the switches and settings that match name. It tries their keys first, and then
// the titles of components and settings.
func findSwitches(s *engine.Scenario, name string) []engine.Switch {
	for _, nameOf := range []func(engine.Switch) string{
		func(sw engine.Switch) string { return sw.Key },
		func(sw engine.Switch) string {
			if sw.Component == "" {
				return sw.Title
			}
			return s.TitleOf(sw.Component) + strings.TrimPrefix(sw.Key, sw.Component)
		},
	} {
		found := slices.DeleteFunc(slices.Clone(s.Choosable()), func(sw engine.Switch) bool { return !matchesPattern(name, nameOf(sw)) })
		if len(found) > 0 {
			return found
		}
	}
	return nil
}

// matchesPattern reports whether name matches pattern, in which one star may stand for one character.
// Without a star, it ignores case and how the words are separated.
func matchesPattern(pattern, name string) bool {
	before, after, star := strings.Cut(pattern, "*")
	if !star {
		return hyphenatedLowerCase(pattern) == hyphenatedLowerCase(name)
	}
	return len(name) == len(pattern) && strings.HasPrefix(name, before) && strings.HasSuffix(name, after)
}

// resolveChoiceKey returns the key of the choice of sw that name refers to. name is a key, a title, or
// "patched" or "shipped" for a version. An unknown name is returned unchanged.
func resolveChoiceKey(s *engine.Scenario, sw engine.Switch, name string) string {
	if slices.ContainsFunc(sw.Choices, func(o engine.Option) bool { return o.Key == name }) {
		return name
	}
	isPatchedOrUnpatched := name == string(engine.SetupPatched) || name == string(engine.SetupUnpatched)
	if named, ok := s.Named(name); ok && sw.Version && isPatchedOrUnpatched {
		if sw.Absent == nil || sw.Absent(named) == "" {
			return named.Get(sw.Key)
		}
		if others := compare.Versions(named, named); len(others) > 0 {
			return others[0].Choice
		}
	}
	for _, o := range sw.Choices {
		if hyphenatedLowerCase(o.Title) == hyphenatedLowerCase(name) {
			return o.Key
		}
	}
	// In an opened file, a choice that stands for a variable can also be given by the variable's name alone.
	for _, o := range sw.Choices {
		if strings.HasSuffix(o.Title, " variable "+name) || o.Title == "the keys of "+name {
			return o.Key
		}
	}
	return name
}

func hasChoiceTitle(sw engine.Switch, name string) bool {
	return slices.ContainsFunc(sw.Choices, func(o engine.Option) bool { return hyphenatedLowerCase(o.Title) == hyphenatedLowerCase(name) })
}

// hyphenatedLowerCase returns a name in lower case, with one hyphen between its words.
func hyphenatedLowerCase(name string) string {
	isSeparator := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	return strings.Join(strings.FieldsFunc(strings.ToLower(name), isSeparator), "-")
}

// FlagForStrayArgument returns the flag that the stray argument word was probably meant for: "--setup
// WORD" for a setup of s, `--set "WORD"` for KEY=CHOICE with a known key, and otherwise "".
func FlagForStrayArgument(s *engine.Scenario, word string) string {
	if _, ok := s.Named(word); ok {
		return "--setup " + word
	}
	if key, _, ok := strings.Cut(word, "="); ok && len(findSwitches(s, key)) > 0 {
		return fmt.Sprintf("--set %.40q", word)
	}
	return ""
}

// withSuggestions returns a "did you mean" error if input resembles a known name, and otherwise err.
// kind says what s was searched for: "setup" or "preset".
func withSuggestions(err error, s *engine.Scenario, kind, input string, known []string) error {
	if len(app.SimilarNames(input, known)) == 0 {
		return err
	}
	return fmt.Errorf("%s has no %s %s: %s", s.ID, kind, quote.Input(input), app.DidYouMean(input, known, ""))
}

// unknownEventError returns the error for an event that s lacks, with a suggestion. Event codes are
// so short that all are similar, so it suggests only codes of the same action.
func unknownEventError(s *engine.Scenario, input string) error {
	if slices.ContainsFunc(s.Presets, func(p engine.Preset) bool { return p.Name == input }) {
		return fmt.Errorf("%s has no event %q: did you mean -p %s?", s.ID, input, input)
	}
	if flag := FlagForStrayArgument(s, input); flag != "" {
		return fmt.Errorf("%s has no event %.40q: did you mean %s?", s.ID, input, flag)
	}
	action := func(code string) string { return strings.TrimRight(strings.ToLower(code), "0123456789-") }
	var codes, names []string
	for _, e := range s.Events() {
		names = append(names, string(e.Event))
		if action(e.Code) == action(input) {
			codes = append(codes, e.Code)
		}
	}
	advice := app.DidYouMean(input, append(codes, names...), "viz list "+s.ID+" prints them")
	return fmt.Errorf("%s has no event %.40q: %s", s.ID, input, advice)
}
