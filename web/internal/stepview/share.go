package stepview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/export"
	"interleave/engine/sentences"
	"interleave/engine/systems"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

// Share returns the content of the share menu: the link, a terminal command and the export formats.
// link is the full URL of the state shown, and short is the form that makes a short link.
func (r *Run) Share(link string, short page.ShortForm) page.Share {
	s := page.Share{
		Reach: places.Reach(r.places, r.addr.Scenario), Link: link, Digest: r.after.Digest(), Short: short,
		Save: r.places.Path("/s/" + r.addr.Scenario.ID + "/export"),
	}
	// A picture would give away the answer of a challenge or a vote.
	if r.kind == challengeRun {
		s.Fields = page.AddressForm{Query: bareAddress(r).Query()}.Fields()
	} else if r.votedRun == nil {
		r.addPicture(&s)
	}
	if preset, _ := matchingPreset(r); preset.IsReport() && r.votedRun == nil && r.addr.Scenario.Answer != "" {
		s.Summary = r.places.About(r.addr.Scenario) + "#evidence"
	}
	if !s.OfFile {
		s.Command = terminalCommand(r)
	}
	for _, e := range export.Formats() {
		if e.Name != "repro" || !s.OfFile { // a test cannot be generated for an opened file, which names no code
			s.Formats = append(s.Formats, page.Option{Value: e.Name, Label: formatLabel(e, r.addr.Scenario)})
		}
	}
	return s
}

// formatLabel returns the name of an export format in the menu. The format "repro" also names the system's test
// bed, without its article if the test bed has a capitalized name.
func formatLabel(f export.Format, sc *engine.Scenario) string {
	if f.Name != "repro" {
		return f.Title
	}
	bed := systems.Of(sc).TestBed
	if words := strings.Fields(bed); len(words) == 2 && unicode.IsUpper([]rune(words[1])[0]) {
		bed = words[1]
	}
	return f.Title + " for " + bed
}

// addPicture adds the picture of the step to the share menu. A static site has only one picture for each report,
// which shows its failure.
func (r *Run) addPicture(s *page.Share) {
	id := r.addr.Scenario.ID
	s.PictureName = id + ".png"
	if !s.Short.IsStatic {
		s.Picture = r.places.Path("/s/" + id + "/picture.png")
		s.PictureShows = "Paste it into Jira or a chat."
	} else if _, ok := places.PictureRun(r.places, r.addr.Scenario); ok && !s.OfFile {
		s.Picture = r.places.Path(places.FailurePicturePath(r.addr.Scenario))
		s.PictureShows = "It shows the ticket’s failure, whichever run this is."
	}
}

// terminalCommand returns the command line that prints the state in a terminal.
func terminalCommand(r *Run) string {
	// If the run has later events, print its whole address, because they decide how it ends. A long address is too
	// large to repeat, so it gets only the events up to this step.
	if r.addr.Step < len(r.addr.Schedule) && !r.hasLongAddress() {
		return fmt.Sprintf(`%s step "%s"`, r.places.Executable, bareAddress(r))
	}
	words := []string{r.places.Executable, "step", r.addr.Scenario.ID}
	events := r.addr.Schedule[:r.addr.Step]
	preset, _ := r.places.Preset(r.addr.Scenario, r.addr.Preset)
	switch {
	case r.addr.Preset != "" && r.addr.Step == r.trace.Len() && r.addr.String() == preset.At(r.addr.Step).String():
		words = append(words, "-p", r.addr.Preset)
		events = nil
	case r.setup != r.addr.Scenario.Default():
		words = append(words, setupFlag(r)...)
	}
	if len(events) > 0 {
		words = append(words, r.addr.Scenario.Codes(events))
	}
	return strings.Join(words, " ")
}

// setupFlag returns the command-line flag that selects r's setup, and its value.
func setupFlag(r *Run) []string {
	if name := r.setup.Name(); name != "" {
		return []string{"--setup", name}
	}
	var set []string
	for _, c := range r.setup.Against(r.addr.Scenario.Default()) {
		set = append(set, fmt.Sprintf("%s=%s", c.Key, c.Choice))
	}
	return []string{"--set", strings.Join(set, ",")}
}

// addressNotices returns the warnings about the scenario and the address, such as an outdated link
// or an unknown event.
func addressNotices(r *Run) []page.Notice {
	var all []page.Notice
	say := func(format string, args ...any) { all = append(all, page.Notice{Text: fmt.Sprintf(format, args...)}) }
	s := r.addr.Scenario
	for _, n := range slices.Concat(s.Warnings, []string{r.addr.Lost}, r.addr.Notes) {
		if n != "" {
			say("%s", n)
		}
	}
	if len(s.Traces) > 0 {
		all = append(all, otherTracesNotice(r))
	}
	for _, notice := range r.addr.Staleness(r.firstRunView()) {
		say("%s", notice)
	}
	if r.addr.Unknown != nil {
		const most = 20
		say("The run stops after step %d. %s does not know the next event. Left out:", r.trace.Len(), s.Issue)
		for _, name := range truncateList(r.addr.Unknown, most) {
			all[len(all)-1].Items = append(all[len(all)-1].Items, engine.Quote(name))
		}
	}
	if s.Fleeting {
		say("%s", sentences.Fleeting)
	}
	return all
}

// otherTracesNotice returns a notice with links to the traces of the file, at most 50 on either
// side of this one.
func otherTracesNotice(r *Run) page.Notice {
	const around = 50
	s := r.addr.Scenario
	current := slices.IndexFunc(s.Traces, func(t engine.FileTrace) bool { return t.ID == s.ID })
	choice := page.Notice{Text: "Choose another trace"}
	for i := max(0, current-around); i < min(len(s.Traces), current+around); i++ {
		t := s.Traces[i]
		label := fmt.Sprintf("Trace %d: %s", i+1, cmp.Or(t.ActionViolation, t.Title))
		choice.Links = append(choice.Links, page.NavLink{Label: label, Href: r.places.Path("/s/" + t.ID)})
	}
	return choice
}

// bareAddress returns an address that has only the run and the step.
func bareAddress(r *Run) address.Address {
	at := address.Of(r.addr.Scenario, r.setup, r.addr.Schedule)
	at.Preset = r.addr.Preset
	return at.At(r.addr.Step)
}
