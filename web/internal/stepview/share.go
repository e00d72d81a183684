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

// Share returns how to come back to the state. link is its whole address.
func (u *Run) Share(link string, short page.ShortForm) page.Share {
	s := page.Share{Link: link, Digest: u.after.Digest(), Short: short, OfFile: u.a.Scenario.FromFile(), Save: u.places.Path("/s/" + u.a.Scenario.ID + "/export")}
	if !s.OfFile {
		s.Command = command(u)
	}
	for _, e := range export.Formats() {
		if e.Name != "repro" || !s.OfFile { // a file names no code to test
			s.Formats = append(s.Formats, page.Option{Value: e.Name, Label: e.TitleFor(u.a.Scenario)})
		}
	}
	return s
}

// command prints the state in a terminal.
func command(u *Run) string {
	words := []string{u.places.Executable, "step", u.a.Scenario.ID}
	events := u.a.Schedule[:u.a.Step]
	preset, _ := u.places.Preset(u.a.Scenario, u.a.Preset)
	switch {
	case u.a.Preset != "" && u.a.Step == u.trace.Len() && u.a.String() == preset.At(u.a.Step).String():
		words, events = append(words, "-p", u.a.Preset), nil
	case u.setup == u.a.Scenario.Default():
	case u.setup.Name() != "":
		words = append(words, "--setup", u.setup.Name())
	default:
		var set []string
		for _, c := range u.setup.Against(u.a.Scenario.Default()) {
			set = append(set, fmt.Sprintf("%s=%s", c.Key, c.Choice))
		}
		words = append(words, "--set", strings.Join(set, ","))
	}
	if len(events) > 0 {
		words = append(words, u.a.Scenario.Codes(events))
	}
	return strings.Join(words, " ")
}

// notices returns what the reader must know about the address and its schedule.
func notices(u *Run) []page.Notice {
	var all []page.Notice
	say := func(format string, args ...any) { all = append(all, page.Notice{Text: fmt.Sprintf(format, args...)}) }
	s := u.a.Scenario
	for _, n := range slices.Concat(s.Warnings, []string{u.a.Lost}, u.a.Notes) {
		if n != "" {
			say("%s", n)
		}
	}
	if len(s.Traces) > 0 {
		all = append(all, traceChoice(u))
	}
	for _, notice := range u.a.Staleness(u.first()) {
		say("%s", notice)
	}
	if u.a.Unknown != nil {
		const most = 20
		say("The run stops after step %d. %s does not know the next event. Left out:", u.trace.Len(), s.Issue)
		for _, name := range cut(u.a.Unknown, most) {
			all[len(all)-1].Items = append(all[len(all)-1].Items, engine.Quote(name))
		}
	}
	if s.Fleeting {
		say("%s", sentences.Fleeting)
	}
	return all
}

// traceChoice links to the traces of the file. Of very many it has those around this one.
func traceChoice(u *Run) page.Notice {
	const around = 50
	s := u.a.Scenario
	current := slices.IndexFunc(s.Traces, func(t engine.FileTrace) bool { return t.ID == s.ID })
	choice := page.Notice{Text: "Choose another trace"}
	for i := max(0, current-around); i < min(len(s.Traces), current+around); i++ {
		t := s.Traces[i]
		choice.Links = append(choice.Links, page.NavLink{Label: fmt.Sprintf("Trace %d: %s", i+1, t.Title), Href: u.places.Path("/s/" + t.ID)})
	}
	return choice
}

// notedAddress returns what a note keeps of the address: the run, the step and the stamp.
func notedAddress(u *Run) address.Address {
	at := address.Of(u.a.Scenario, u.setup, u.a.Schedule)
	at.Preset = u.a.Preset
	return at.At(u.a.Step).Stamped(u.after.Digest())
}
