package runarg

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/quote"
	"interleave/engine/resolve"
	"interleave/engine/sentences"
	"interleave/engine/teach/notes"
	"interleave/engine/teach/walkthrough"
	"interleave/store"
)

// filePath matches text that looks like the path of a file: it has a folder or a file extension, as in
// "out/MC" or "MC.out". Text with the characters of a URL (":", "?" or "=") does not match, except for the
// colon of a drive letter.
var filePath = regexp.MustCompile(`^(?:[A-Za-z]:)?[^:?=]*(?:[/\\][^:?=]*|\.[A-Za-z]{2,6})$`)

// isMistypedPath reports whether an argument was probably meant as the path of a file, rather than as a link
// or a report. It does not check whether the file exists.
func isMistypedPath(p *app.Program, arg string) bool {
	const maxPath = 4096
	if len(arg) > maxPath || !filePath.MatchString(arg) {
		return false
	}
	if strings.Contains(arg, "/s/") || engine.Find(p.Scenarios, arg) != nil {
		return false // the path of a page, or the ID of a report
	}
	_, isLink := address.Paste(p.Scenarios, arg)
	return !isLink
}

// ParseLink parses a link to any page that shows a state. The text may be quoted, wrapped,
// escaped, a short link or a viz command line.
func ParseLink(p *app.Program, text string) (StartState, error) {
	if len(text) > address.MaxPasted {
		return StartState{}, fmt.Errorf("this has %d characters, and a link has at most %d: give a shorter one", len(text), address.MaxLength)
	}
	l, ok := address.Paste(p.Scenarios, text)
	if !ok {
		return StartState{}, fmt.Errorf("there is no link in %.40q: one has /s/REPORT in it, or /l/CODE", text)
	}
	if code, short := strings.CutPrefix(l.Path, "/l/"); short {
		long, err := resolveShortLink(code)
		if err != nil {
			return StartState{}, err
		}
		l.Path, l.Query, _ = strings.Cut(long, "?")
	}
	if strings.HasPrefix(l.Path, "/room/") {
		return StartState{}, errors.New("this is the link of a class, whose step only its server knows: open it in a browser, and copy the link of the state there")
	}
	id, page, _ := strings.Cut(strings.TrimPrefix(l.Path, "/s/"), "/")
	if _, err := p.FindScenario(id); err != nil {
		return StartState{}, err
	}
	var at address.Address
	var shared *sharedNotes
	var err error
	switch {
	case strings.TrimSuffix(page, "/") == "walk/"+address.SharedNotes:
		at, shared, err = parseNotesLink(p, l)
	case strings.HasPrefix(page, "walk/"):
		at, err = parseChapterLink(p, l)
	default:
		at, err = l.State(p.Scenarios)
	}
	if err != nil {
		return StartState{}, linkError(err)
	}
	if at.Unknown != nil {
		return StartState{}, unknownEventError(at.Scenario, at.Unknown[0])
	}
	if at.Play.Name != "" {
		at = at.State() // a terminal cannot play a challenge, so it shows the link's state
	}
	view := engine.Replay(at.Setup.Machine(), at.Schedule[:at.Step]).View(at.Step)
	warnings := slices.Concat([]string{address.TakenOff(l.Taken)}, at.LeftOut(), at.Warnings, []string{at.Lost}, at.Staleness(view))
	start := StartState{At: at, Notes: shared}
	if at.Move.To > 0 || at.Tail > 0 {
		meant := resolve.Address(at)
		start.At = meant.Shown
		warnings = append(warnings, meant.Refusal)
	}
	start.Warnings = slices.DeleteFunc(warnings, func(w string) bool { return w == "" })
	if page == "" {
		start.Query = l.Query
	}
	return start, nil
}

// sharedNotes is a walkthrough whose notes are encoded in a link.
type sharedNotes struct {
	Draft notes.Draft
	Link  string // its path and query
}

// parseNotesLink decodes a link that carries a reader's own notes on a run. It returns all the notes, and the
// address of the state that the link shows. It fails if the selected note is not in the link.
func parseNotesLink(p *app.Program, l address.Pasted) (at address.Address, shared *sharedNotes, err error) {
	c, err := address.ParseChapter(p.Scenarios, l.Path, l.Query)
	if err != nil {
		return at, nil, err
	}
	shared = &sharedNotes{}
	if shared.Draft, c.Text, err = notes.Unpack(c.Text); err != nil {
		return at, nil, err
	}
	shared.Link = c.String()
	for i, stop := range shared.Draft.Stops(c.Scenario) {
		if address.NoteName(i+1) != c.Name {
			continue
		}
		at = stop.State
		if c.HasStep && c.Step < at.Step {
			at = at.AtStep(c.Step)
		}
		if stop.Problem != "" {
			at.Warnings = append(at.Warnings, stop.Problem)
		}
		return at, shared, nil
	}
	return at, nil, fmt.Errorf("the link has no note %s: its last one is number %d", c.Plain().NoteValue(), len(shared.Draft.Notes))
}

// parseChapterLink returns the address of the first state in the walkthrough chapter that l names.
func parseChapterLink(p *app.Program, l address.Pasted) (at address.Address, err error) {
	c, err := address.ParseChapter(p.Scenarios, l.Path, l.Query)
	if err != nil {
		return at, err
	}
	if lecture, i := walkthrough.FindStop(walkthrough.Lectures(p.Scenarios), c); i >= 0 && lecture.Stops[i].Bug == 0 {
		at = address.Of(c.Scenario, c.Scenario.Default(), nil)
		at.Warnings = []string{"This chapter of the lecture shows no single run, so this is the start of " + c.Scenario.Issue + "."}
		return at, nil
	}
	if !walkthrough.Has(c.Scenario) {
		return at, fmt.Errorf("%s has no walkthrough", c.Scenario.ID)
	}
	read := walkthrough.Read
	if walkthrough.InPrimer(c) {
		read = walkthrough.ReadPrimer
	}
	whole, err := read(c.Scenario)
	if err != nil {
		return at, err
	}
	i, exact := walkthrough.Find(whole.Abouts(), c)
	if i < 0 {
		id := c.Scenario.ID
		return at, fmt.Errorf("the walkthrough of %s has no chapter %s: viz list %s prints them", id, quote.Input(c.Name), id)
	}
	first := whole.Chapters[i].First()
	isStale := c.Digest != "" && c.Answer == "" && !c.HasStep && c.Digest != first.Trace().View(first.Address.Step).Digest()
	at = first.Address
	if !exact || isStale || whole.Chapters[i].Replaces(c) {
		at.Warnings = []string{"The lesson has changed since this link was made."}
	}
	return at, nil
}

// resolveShortLink returns the path and query behind a short link's code. It reads the user's default
// store, and works while a server has that store open.
func resolveShortLink(code string) (string, error) {
	dir, err := app.DataDir("")
	if err != nil {
		return "", err
	}
	l, err := store.Look(dir, code)
	if errors.Is(err, store.ErrMalformed) {
		return "", fmt.Errorf("the short link %.40q cannot be one: copy all of it", code)
	}
	if err != nil {
		return "", fmt.Errorf("the short link %.40q: %w: open it in a browser and take the long link", code, err)
	}
	return l.Address, nil
}

// StampedLink returns the path and query of an address, with the digest of the state that it shows.
func StampedLink(at address.Address) string {
	return at.Stamped(at.DigestOf(analysis.Replay(at).Trace.View(at.Step))).String()
}

// linkError rewords an [address.ParseError], which is written for a page, as a command-line error. It
// returns other errors unchanged.
func linkError(err error) error {
	var parseErr *address.ParseError
	if !errors.As(err, &parseErr) {
		return err
	}
	return errors.New("in the link, " + sentences.Uncapitalize(strings.TrimSuffix(parseErr.Sentence, ".")))
}
