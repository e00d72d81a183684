package export

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/notes"
	"interleave/engine/sentences"
	"interleave/engine/stage"
)

// NoteFormats returns the formats in which a reader's walkthrough of a scenario can be saved.
func NoteFormats(s *engine.Scenario) []Format {
	var all []Format
	for _, name := range []string{"html", "markdown", "jira"} {
		f, _ := Find(name) // they are in Formats
		all = append(all, f)
	}
	if !s.FromFile() {
		all = append(all, Format{Name: "walk", Title: "stories/walk.txt, for a scenario", Ext: ".txt", Type: "text/plain; charset=utf-8"})
	}
	return all
}

// WriteNotes writes a reader's walkthrough of the source's scenario in one of its [NoteFormats].
func WriteNotes(format string, draft notes.Draft, source Source) (Format, File, error) {
	s := source.At.Scenario
	all := NoteFormats(s)
	i := slices.IndexFunc(all, func(f Format) bool { return f.Name == format })
	if i < 0 {
		return Format{}, File{}, fmt.Errorf("these notes cannot be saved as %s: choose html, markdown or jira", engine.Quote(format))
	}
	packed, err := draft.Pack()
	if err != nil {
		return all[i], File{}, err
	}
	w := walkthrough{source: source, stops: draft.Stops(s)}
	if link := source.Base + (address.Chapter{Scenario: s, Name: address.NoteName(1), Text: packed}).String(); len(link) < notes.MaxLink {
		w.link = link
	}
	file := File{Name: s.ID + "-notes" + all[i].Ext}
	switch format {
	case "html":
		file.Content = w.formatHTML()
	case "markdown":
		file.Content = w.formatWiki(markdownMarkup(), markdownNoteMarkup())
	case "jira":
		file.Content = w.formatWiki(jiraMarkup(), jiraNoteMarkup())
	default:
		file.Name = "walk.txt"
		file.Content, err = notes.Story(s, w.stops)
	}
	file.Content = sentences.EscapeDocument(file.Content)
	return all[i], file, err
}

// walkthrough is a reader's notes, ready to be written.
type walkthrough struct {
	source Source
	stops  []notes.Stop
	link   string // empty: it would be too long
}

// judgedNote is a note with what the model says of its step.
type judgedNote struct {
	notes.Stop
	Where string // "Step 14, patched"
	Jump  string // how its run leaves that of the note before
	Frame frame

	trace    engine.Trace
	forecast *analysis.Forecast   // nil for an opened file
	from     int                  // the last step that its run shares with the note before
	draw     func(step int) frame // is valid until the next note is yielded
}

// headline returns the headline of the step page for a step of the note's run.
func (n judgedNote) headline(step int) string { return stepHeadline(n.trace, n.forecast, step) }

// countCommonSteps returns the number of steps that have the same event and headline in the run of another note.
func (n judgedNote) countCommonSteps(other judgedNote) int {
	shared := notes.SharedSteps(other.State, n.State)
	if n.State.Setup == other.State.Setup {
		return shared
	}
	for step := range shared {
		if n.headline(step+1) != other.headline(step+1) {
			return step
		}
	}
	return shared
}

// maxSearchedRuns bounds the searches of one export. The verdicts on further runs rest on a replay alone.
const maxSearchedRuns = 8

// judgedNotes yields each note with the model's verdict. Notes that follow each other on a run
// share its replay.
func (w walkthrough) judgedNotes(yield func(int, judgedNote) bool) {
	var r *analysis.Run
	var frames frameDrawer
	var before judgedNote
	runs := 0
	for i, stop := range w.stops {
		at := stop.State
		if i == 0 || at.Setup != r.Setup || !slices.Equal(at.Schedule, w.stops[i-1].State.Schedule) {
			source := w.source.Searches
			if runs++; runs > maxSearchedRuns {
				source = analysis.Replaying()
			}
			account := analysis.NewAccount(source, at)
			r = account.Run()
			frames = newFrameDrawer(account, bandOf(account))
		}
		where := strings.TrimSuffix(fmt.Sprintf("Step %d, %s", at.Step, describeVersion(stop)), ", ")
		if revision, state := at.Stale(r.Trace.View(at.Step)); revision || state || stop.Problem != "" || at.Unknown != nil {
			where += " (the model has changed since this note was written)"
		}
		n := judgedNote{Stop: stop, Where: where, trace: r.Trace, forecast: frames.forecast}
		own, id := frames, fmt.Sprintf("note%d-", i)
		n.draw = func(step int) frame { return own.drawFrame(id, step) }
		n.Frame = own.drawFrame(id, at.Step, stop.Places...)
		if f := n.forecast; i == len(w.stops)-1 && f != nil && at.Step < f.Marks.Harm && f.Marks.Harm <= r.Trace.Len() {
			n.Frame.Verdict += fmt.Sprintf(" This run fails later, at step %d.", f.Marks.Harm)
		}
		if i > 0 {
			n.Jump, n.from = stop.Jump(w.stops[i-1], setupPhrase), n.countCommonSteps(before)
		}
		before = n
		if !yield(i, n) {
			return
		}
	}
}

func (w walkthrough) title() string {
	s := w.source.At.Scenario
	return sentences.Escape("Notes on " + s.Issue + ": " + s.Title)
}

// describeVersion names the setup of a note in words and as the terminal does, or returns "" for the default.
func describeVersion(stop notes.Stop) string {
	written, words := stop.Version(), sentences.SetupVersions(stop.State.Setup)
	if written == "" || written == words {
		return written
	}
	return words + " (" + written + ")"
}

func setupPhrase(setup engine.Setup) string { return "with the setup " + setup.Words() }

// bandOf returns the band of a run's own steps. That of a model knows whether the run converges.
func bandOf(account *analysis.Account) *stage.Band {
	if f := account.Forecast; f != nil {
		return stage.NewOutcomeBand(f, f.Own)
	}
	return stage.NewBand(account.At.Scenario, account.Run().Trace)
}
