package stepcmd

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/cli/internal/runarg"
	"interleave/engine"
	"interleave/engine/export"
	"interleave/engine/quote"
)

const exportExample = `  viz export hdds-17458 -p report --format markdown
  viz export "/s/hdds-17458?w=patched&p=report" --format html > run.html
  viz export "/s/hdds-17458?k=15&p=report" --format png > step.png`

// Export returns the command viz export.
func Export(p *app.Program) *cobra.Command {
	var o runarg.Options
	var format string
	var names []string
	for _, f := range export.Formats() {
		names = append(names, f.Name)
	}
	names = append(names, pictureFormat)
	cmd := &cobra.Command{
		Use:     "export [REPORT|LINK|FILE…] [EVENT…]",
		Short:   "Save a run as text, a table, a diagram, a trace, a page or a picture",
		Example: exportExample,
		RunE: func(cmd *cobra.Command, args []string) error {
			if p.JSON && !cmd.Flags().Changed("format") {
				format = "json"
			}
			if !slices.Contains(names, format) {
				return fmt.Errorf("there is no format %s: it is one of %s", quote.Input(format), strings.Join(names, ", "))
			}
			if p.JSON && format != "json" {
				return fmt.Errorf("--json does not go with --format %s: leave one of them out", format)
			}
			p.WarnOfLostProofs(cmd.ErrOrStderr())
			if format == pictureFormat {
				return exportPicture(p, cmd, o, args)
			}
			f, _ := export.Find(format) // it is one of the names
			at, err := runarg.Parse(p, cmd, o, args)
			if err != nil {
				return err
			}
			source := export.Source{At: at, Base: p.Base.String(), Made: time.Now().Format(time.RFC3339), Searches: p.Searches}
			err = printExport(cmd.Context(), p, f, args, source)
			if errors.Is(err, export.ErrTooLarge) {
				return fmt.Errorf("%w: choose another format, or a shorter run", err)
			}
			return err
		},
	}
	runarg.AddFlags(p, cmd, &o)
	cmd.Flags().StringVar(&format, "format", "text", "`FORMAT` of the file: "+strings.Join(names, ", "))
	app.MustRegisterCompletion(cmd, "format", cobra.FixedCompletions(names, cobra.ShellCompDirectiveNoFileComp))
	return cmd
}

// exportBuffer is how much of an export is held back. If a smaller export fails, nothing of it is printed.
const exportBuffer = 1 << 20

// printExport prints an export while it is written. With --json, it prints the document on one line.
func printExport(ctx context.Context, p *app.Program, f export.Format, args []string, source export.Source) error {
	if p.JSON {
		var document bytes.Buffer
		if err := exportRun(ctx, &document, p, f, args, source); err != nil {
			return err
		}
		p.Print(json.RawMessage(document.Bytes()), "")
		return nil
	}
	w := bufio.NewWriterSize(&p.Out, exportBuffer)
	if err := exportRun(ctx, w, p, f, args, source); err != nil {
		return err
	}
	return w.Flush()
}

// exportRun writes the source's run in format f. If args is a single link with a reader's notes on that same
// run, the file includes the notes, provided that f supports notes. A saved page without notes also says
// whether the link is outdated.
func exportRun(ctx context.Context, w io.Writer, p *app.Program, f export.Format, args []string, source export.Source) error {
	hasRoom := slices.ContainsFunc(export.NoteFormats(source.At.Scenario), func(other export.Format) bool { return other.Name == f.Name })
	if hasRoom && len(args) == 1 {
		start, err := runarg.ParseLink(p, args[0])
		isSameRun := err == nil && start.At.Setup == source.At.Setup && slices.Equal(start.At.Schedule, source.At.Schedule)
		if isSameRun {
			if start.Notes != nil {
				_, file, err := export.WriteNotes(ctx, f.Name, start.Notes.Draft, source)
				if err == nil {
					_, err = io.WriteString(w, file.Content)
				}
				return err
			}
			at := start.At
			source.Notices = at.Staleness(engine.Replay(at.Setup.Machine(), at.Schedule[:at.Step]).View(at.Step))
		}
	}
	_, err := f.Write(ctx, w, source)
	return err
}
