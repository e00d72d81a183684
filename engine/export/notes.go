package export

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/quote"
	"interleave/engine/render/commentary"
	"interleave/engine/sentences"
	"interleave/engine/teach/notes"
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

// File is a walkthrough, ready to be saved.
type File struct {
	Name    string
	Content string
}

// WriteNotes writes a reader's walkthrough of the source's scenario in one of its [NoteFormats]. It stops as
// [Format.Write] does.
func WriteNotes(ctx context.Context, format string, draft notes.Draft, source Source) (Format, File, error) {
	s := source.At.Scenario
	all := NoteFormats(s)
	i := slices.IndexFunc(all, func(f Format) bool { return f.Name == format })
	if i < 0 {
		return Format{}, File{}, fmt.Errorf("these notes cannot be saved as %s: choose html, markdown or jira", quote.Input(format))
	}
	packed, err := draft.Pack()
	if err != nil {
		return all[i], File{}, err
	}
	var content strings.Builder
	w := walkthrough{source: source, out: newOutput(ctx, &content, source), stops: draft.Stops(s), identity: identityOf(s.ID, packed)}
	firstNote := address.Chapter{Scenario: s, Name: address.NoteName(1), Text: packed}
	if link := source.Base + firstNote.String(); source.Base != "" && len(link) < notes.MaxLink {
		w.link = link
	}
	file := File{Name: s.ID + "-notes" + all[i].Ext}
	switch format {
	case "html":
		w.writeHTML()
	case "markdown":
		w.out.print(w.formatWiki(markdownMarkup(), markdownNoteMarkup()))
	case "jira":
		w.out.print(w.formatWiki(jiraMarkup(), jiraNoteMarkup()))
	default:
		file.Name = "walk.txt"
		story, err := notes.Story(s, w.stops)
		if err != nil {
			return all[i], File{}, err
		}
		w.out.print(story)
	}
	file.Content = content.String()
	return all[i], file, w.out.err
}

// walkthrough is a reader's notes, ready to be written.
type walkthrough struct {
	source Source
	out    *output
	stops  []notes.Stop
	link   string // empty: it would be too long, or have no host

	identity string // see [identityOf]
}

// judgedNote is a note with what the model says of its step.
type judgedNote struct {
	notes.Stop
	Where   string // "Step 14, patched"
	Jump    string // how its run differs from the previous note's run, such as "Back to step 3."
	Frame   frame
	Verdict string

	frameDrawer
	id   string // of its diagram
	from int    // the last step that its run shares with the note before
}

// headline returns the event of a step of the note's run: for a model, in the words of the story.
func (n judgedNote) headline(step int) string {
	if n.told.Result.Extended == nil {
		return stepSentence(n.trace, step)
	}
	return sentences.Escape(n.commentaryAt(step).Caption())
}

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

// maxSearchedRuns limits how many runs one export searches. Further runs are only replayed to get their verdicts.
const maxSearchedRuns = 8

// judgedNotes yields each note with the model's verdict. Notes that follow each other on a run
// share its replay.
func (w walkthrough) judgedNotes(yield func(int, judgedNote) bool) {
	var frames frameDrawer
	var before judgedNote
	runs := 0
	for i, stop := range w.stops {
		if i > 0 && w.out.hasStopped() {
			return
		}
		at := stop.State
		if i == 0 || at.Setup != before.State.Setup || !slices.Equal(at.Schedule, before.State.Schedule) {
			backend := w.source.Searches
			runs++
			if runs > maxSearchedRuns {
				backend = analysis.ReplayOnly()
			}
			result := analysis.Analyze(backend, at)
			tell := commentary.NewSaved
			if result.Extended == nil {
				tell = commentary.NewPlain
			}
			frames = newFrameDrawer(tell(result), result.Run().Trace)
		}
		where := strings.TrimSuffix(fmt.Sprintf("Step %d, %s", at.Step, describeVersion(stop)), ", ")
		if revision, state := at.Stale(frames.trace.View(at.Step)); revision || state || stop.Problem != "" || at.Unknown != nil {
			where += " (the model has changed since this note was written)"
		}
		n := judgedNote{Stop: stop, Where: where, frameDrawer: frames, id: fmt.Sprintf("note%d-", i)}
		n.Frame = n.drawFrame(n.id, at.Step, stop.Places...)
		n.Verdict = n.Frame.verdict()
		if i == len(w.stops)-1 {
			later := n.commentaryAt(at.Step).DescribeLaterFailure()
			n.Verdict = strings.TrimSpace(n.Verdict + " " + later)
			n.Frame.banner.Line = strings.TrimSpace(n.Frame.banner.Line + " " + later)
		}
		if i > 0 {
			n.Jump = stop.Jump(w.stops[i-1], setupPhrase)
			n.from = n.countCommonSteps(before)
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
	written := stop.Version()
	words := sentences.SetupVersions(stop.State.Setup)
	isSingleFile := stop.State.Scenario.FromFile() && len(stop.State.Scenario.Switches) == 0 // it has no patch
	if written == "" || written == words || isSingleFile {
		return written
	}
	return words + " (" + written + ")"
}

func setupPhrase(setup engine.Setup) string {
	if setup.Label() == "" {
		return "with the default setup"
	}
	return "with the setup " + setup.Label()
}
