package address

import (
	"slices"
	"strings"

	"interleave/engine"
)

// isVizCommand reports whether a text is a command line of viz step, viz check or viz link.
func isVizCommand(text string) bool {
	words := strings.Fields(strings.TrimPrefix(text, "$ "))
	if len(words) <= 2 {
		return false
	}
	isViz := words[0] == "viz" || strings.HasSuffix(words[0], "/viz")
	return isViz && slices.Contains([]string{"step", "check", "link"}, words[1])
}

// parseCommandLine parses a viz command about a state: its scenario or link, the flags that choose
// a setup, and its events.
func parseCommandLine(all []*engine.Scenario, text string) (p Pasted, ok bool) {
	words := splitShellWords(strings.TrimPrefix(text, "$ "))
	var from, preset string
	var events, set []string
	for words = words[2:]; len(words) > 0; words = words[1:] {
		flag, value, given := strings.Cut(words[0], "=")
		switch {
		case slices.Contains([]string{"-p", "--preset", "--setup", "--set"}, flag):
			if !given && len(words) > 1 {
				value = words[1]
				words = words[1:]
			}
			if flag == "-p" || flag == "--preset" {
				preset = value
			} else {
				set = append(set, strings.FieldsFunc(value, func(r rune) bool { return r == ',' || r == ' ' })...)
			}
		case strings.HasPrefix(flag, "-"): // other flags do not affect the state, so skip them with their values
			takesValue := !slices.Contains([]string{"--json", "--from", "--all"}, flag)
			if takesValue && !given && len(words) > 1 {
				words = words[1:]
			}
		case from == "":
			from = words[0]
		default:
			events = append(events, words[0])
		}
	}
	if strings.ContainsAny(from, "/?") {
		if p, ok = Paste(all, from); !ok || preset != "" { // a link has its own events
			return p, false
		}
	} else {
		p.Path = "/s/" + strings.ToLower(from)
	}
	if preset != "" {
		p.Query = "p=" + preset
	}
	p.Events = events
	p.Set = set
	p.Command = true
	return p, true
}

// splitShellWords splits a line as a shell does, as far as quotes go.
func splitShellWords(line string) []string {
	var all []string
	var b strings.Builder
	quote := rune(0)
	open := false
	for _, r := range line {
		switch {
		case quote != 0 && r == quote:
			quote = 0
		case quote != 0:
			b.WriteRune(r)
		case r == '\'' || r == '"':
			quote = r
			open = true
		case isInvisible(r):
			if open || b.Len() > 0 {
				all = append(all, b.String())
			}
			b.Reset()
			open = false
		case r != '\\': // a backslash outside quotes is dropped
			b.WriteRune(r)
		}
	}
	if open || b.Len() > 0 {
		all = append(all, b.String())
	}
	return all
}

// statePath returns the path of the state that a page is about, or of the challenge.
func (p Pasted) statePath() string {
	id, name, _ := strings.Cut(strings.TrimPrefix(p.Path, "/s/"), "/")
	if strings.HasPrefix(name, "challenge/") {
		return p.Path
	}
	return "/s/" + id
}

// State returns the address of the state to which a link or a command line leads. A page about a
// scenario or a setup leads to its start. The error is a *Fault.
func (p Pasted) State(all []*engine.Scenario) (Address, error) {
	a, err := Parse(all, p.statePath(), p.Query)
	if err != nil || !p.Command || a.Unknown != nil {
		return a, err
	}
	setup := a.Setup
	if len(p.Set) > 0 {
		if setup, err = setup.Read(strings.Join(p.Set, " ")); err != nil {
			return a, malformedLinkError(a.Scenario, "These settings cannot be read: %s.", err)
		}
	}
	events, unknown := a.Scenario.Schedule(strings.Join(p.Events, "."))
	if n := a.Step + len(events); n > MaxEvents {
		return a, tooManyEventsFault(n, a.Scenario)
	}
	if setup != a.Setup {
		a = a.WithSetup(setup)
	}
	for _, e := range events {
		a = a.Then(e)
	}
	a.Unknown = unknown
	return a, nil
}
