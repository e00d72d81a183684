package stepcmd

import (
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/cli/internal/runarg"
	"interleave/store"
)

// ShortLinkJSON is the JSON output of viz link.
type ShortLinkJSON struct {
	Code    string `json:"code" says:"code of the short link"`
	Link    string `json:"link" says:"the short link"`
	Address string `json:"address" says:"long link to the same state"`
}

// Link returns the command viz link.
func Link(p *app.Program) *cobra.Command {
	var l store.Link
	var expires time.Duration
	var storage app.StorageOptions
	cmd := &cobra.Command{
		Use:               "link LINK",
		Short:             "Create a short link while the server is not running",
		Example:           `  viz link "/s/hdds-17458?k=15&p=report" --title "the replicas diverge" --base https://viz.example.org/`,
		Args:              app.OneArgumentValidator("link needs one link, in quotes: the pages have it in their Share menu"),
		ValidArgsFunction: p.CompleteReport,
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			start, err := runarg.ParseReportOrLink(p, args[0], "")
			if err != nil {
				return err
			}
			start.PrintWarnings(cmd)
			l.Address = runarg.StampedLink(start.At.AtStep(start.At.Step))
			if start.Notes != nil {
				l.Address = start.Notes.Link
			}
			if expires != 0 {
				l.Expires = time.Now().Add(expires)
			}
			s, err := storage.Open(app.NewLogger(cmd, slog.LevelInfo))
			if errors.Is(err, store.ErrInUse) {
				return fmt.Errorf("%w: if that is the server, make the short link in its Share menu", err)
			}
			if err != nil {
				return fmt.Errorf("there is no store for the link: %w: --data names another", err)
			}
			defer func() { err = errors.Join(err, s.Close()) }()
			code, err := s.PutLink(cmd.Context(), l)
			if err != nil {
				return err
			}
			short := ShortLinkJSON{code, p.Base.String() + "/l/" + code, l.Address}
			p.Print(short, short.Link+"\n")
			return nil
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&l.Title, "title", "", fmt.Sprintf("title, at most %d characters", store.MaxTitle))
	flags.StringVar(&l.Note, "note", "", fmt.Sprintf("note for the reader, at most %d characters", store.MaxNote))
	flags.DurationVar(&expires, "expires", 0, "lifetime of the short link, such as 720h. 0 means forever")
	app.AddStorageFlags(cmd, &storage)
	return cmd
}
