package stepview

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/export"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
)

// Share returns the ways to share the state: its link, a command and the exports. link is its full
// URL.
func (u *Run) Share(link string, short page.ShortForm) page.Share {
	s := page.Share{Link: link, Digest: u.after.Digest(), Short: short, OfFile: u.addr.Scenario.FromFile(), Save: u.places.Path("/s/" + u.addr.Scenario.ID + "/export")}
	if !s.OfFile {
		s.Command = terminalCommand(u)
	}
	for _, e := range export.Formats() {
		if e.Name != "repro" || !s.OfFile { // a file names no code to test
			s.Formats = append(s.Formats, page.Option{Value: e.Name, Label: e.TitleFor(u.addr.Scenario)})
		}
	}
	return s
}

// terminalCommand returns the command line that prints the state in a terminal.
func terminalCommand(u *Run) string {
	words := []string{u.places.Executable, "step", u.addr.Scenario.ID}
	events := u.addr.Schedule[:u.addr.Step]
	preset, _ := u.places.Preset(u.addr.Scenario, u.addr.Preset)
	switch {
	case u.addr.Preset != "" && u.addr.Step == u.trace.Len() && u.addr.String() == preset.At(u.addr.Step).String():
		words, events = append(words, "-p", u.addr.Preset), nil
	case u.setup == u.addr.Scenario.Default():
	case u.setup.Name() != "":
		words = append(words, "--setup", u.setup.Name())
	default:
		var set []string
		for _, c := range u.setup.Against(u.addr.Scenario.Default()) {
			set = append(set, fmt.Sprintf("%s=%s", c.Key, c.Choice))
		}
		words = append(words, "--set", strings.Join(set, ","))
	}
	if len(events) > 0 {
		words = append(words, u.addr.Scenario.Codes(events))
	}
	return strings.Join(words, " ")
}

// addressNotices returns what the reader must know about the address and its schedule.
func addressNotices(u *Run) []page.Notice {
	var all []page.Notice
	say := func(format string, args ...any) { all = append(all, page.Notice{Text: fmt.Sprintf(format, args...)}) }
	s := u.addr.Scenario
	for _, n := range slices.Concat(s.Warnings, []string{u.addr.Lost}, u.addr.Notes) {
		if n != "" {
			say("%s", n)
		}
	}
	if len(s.Traces) > 0 {
		all = append(all, traceChoiceNotice(u))
	}
	for _, notice := range u.addr.Staleness(u.firstRunView()) {
		say("%s", notice)
	}
	if u.addr.Unknown != nil {
		const most = 20
		say("The run stops after step %d. %s does not know the next event. Left out:", u.trace.Len(), s.Issue)
		for _, name := range truncateList(u.addr.Unknown, most) {
			all[len(all)-1].Items = append(all[len(all)-1].Items, engine.Quote(name))
		}
	}
	if s.Fleeting {
		say("%s", sentences.Fleeting)
	}
	return all
}

// traceChoiceNotice returns a notice with links to the traces of the file, at most 50 on either
// side of this one.
func traceChoiceNotice(u *Run) page.Notice {
	const around = 50
	s := u.addr.Scenario
	current := slices.IndexFunc(s.Traces, func(t engine.FileTrace) bool { return t.ID == s.ID })
	choice := page.Notice{Text: "Choose another trace"}
	for i := max(0, current-around); i < min(len(s.Traces), current+around); i++ {
		t := s.Traces[i]
		choice.Links = append(choice.Links, page.NavLink{Label: fmt.Sprintf("Trace %d: %s", i+1, t.Title), Href: u.places.Path("/s/" + t.ID)})
	}
	return choice
}

// addressForNote returns what a note keeps of the address: the run, the step and the stamp.
func addressForNote(u *Run) address.Address {
	at := address.Of(u.addr.Scenario, u.setup, u.addr.Schedule)
	at.Preset = u.addr.Preset
	return at.At(u.addr.Step).Stamped(u.after.Digest())
}
