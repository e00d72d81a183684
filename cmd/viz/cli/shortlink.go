package cli

import (
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/spf13/cobra"

	"interleave/store"
)

// shortLinkJSON is the JSON output of viz link.
type shortLinkJSON struct {
	Code    string `json:"code" says:"code of the short link"`
	Link    string `json:"link" says:"the short link"`
	Address string `json:"address" says:"long link to the same state"`
}

func linkCommand(p *program) *cobra.Command {
	var l store.Link
	var expires time.Duration
	var storage storageOptions
	cmd := &cobra.Command{
		Use:               "link LINK",
		Short:             "Create a short link while the server is not running",
		Example:           `  viz link "/s/hdds-17458?k=15&p=report" --title "the replicas diverge" --base https://viz.example.org/`,
		Args:              oneArgumentValidator("link needs one link, in quotes: the pages have it in their Share menu"),
		ValidArgsFunction: p.completeReport,
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			start, err := parseReportOrLink(p, args[0], "")
			if err != nil {
				return err
			}
			start.printWarnings(cmd)
			l.Address = stampedLink(start.at.At(start.at.Step))
			if start.notes != nil {
				l.Address = start.notes.link
			}
			if expires != 0 {
				l.Expires = time.Now().Add(expires)
			}
			s, err := storage.open(newLogger(cmd, slog.LevelInfo))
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
			short := shortLinkJSON{code, p.base.String() + "/l/" + code, l.Address}
			p.print(short, short.Link+"\n")
			return nil
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&l.Title, "title", "", fmt.Sprintf("title, at most %d characters", store.MaxTitle))
	flags.StringVar(&l.Note, "note", "", fmt.Sprintf("note for the reader, at most %d characters", store.MaxNote))
	flags.DurationVar(&expires, "expires", 0, "lifetime of the short link, such as 720h. 0 means forever")
	addStorageFlags(cmd, &storage)
	return cmd
}
