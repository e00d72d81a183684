package stepcmd

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"slices"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/cli/internal/runarg"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/web"
)

// pictureFormat is the value of --format for the picture of a page. Package export does not have this format,
// because the engine of a static site would then include the fonts and the code that draws.
const pictureFormat = "png"

// exportPicture writes the picture of the step that the flags and arguments of export describe.
func exportPicture(p *app.Program, cmd *cobra.Command, o runarg.Options, args []string) error {
	start, at, err := runarg.ParseQuietly(p, cmd, o, args)
	if err != nil {
		return err
	}
	if app.IsTerminal(p.Out.Writer) {
		return errors.New("a terminal cannot show a PNG: send it to a file, as in --format png > run.png")
	}
	query := at.Query()
	if start.Query != "" && isUnchanged(start, at) {
		// Pass the link's own query on, so that the picture matches the link's page. The query may move an event,
		// and the page warns if the link is cut off or outdated.
		query = start.Query
	}
	start.PrintWarnings(cmd)
	engine.Replay(at.Setup.Machine(), at.Schedule).View(at.Step) // a model that panics ends the command as in other formats
	picture, err := drawPicture(cmd, at.Scenario, query)
	if err != nil {
		return err
	}
	_, _ = p.Out.Write(picture) // p.Out keeps the error
	return nil
}

// isUnchanged reports whether flags and further events have left the start state as it is.
func isUnchanged(start runarg.StartState, at address.Address) bool {
	return start.At.Setup == at.Setup && start.At.Step == at.Step && slices.Equal(start.At.Schedule, at.Schedule)
}

// drawPicture asks a server within this process for a picture, so that it cannot differ from that of the page.
func drawPicture(cmd *cobra.Command, s *engine.Scenario, query string) ([]byte, error) {
	// A server gives up waiting for a search after seconds, and draws the picture without its result. A file must
	// not depend on the speed of the machine.
	const patience = 1000
	site := web.New(web.Config{Scenarios: []*engine.Scenario{s}, Log: app.NewLogger(cmd, slog.LevelError), Patience: patience})
	defer site.Shutdown(context.WithoutCancel(cmd.Context())) // only an open socket could make it fail

	request, err := http.NewRequestWithContext(cmd.Context(), http.MethodGet, "/s/"+s.ID+"/picture.png", nil)
	if err != nil {
		return nil, err
	}
	request.URL.RawQuery = query
	response := bufferedResponse{header: http.Header{}, status: http.StatusOK}
	site.ServeHTTP(&response, request)
	if response.status != http.StatusOK {
		return nil, fmt.Errorf("this step cannot be drawn (%s): choose another --format", http.StatusText(response.status))
	}
	return response.Bytes(), nil
}

// bufferedResponse is an [http.ResponseWriter] in memory.
type bufferedResponse struct {
	bytes.Buffer
	header http.Header
	status int
}

func (r *bufferedResponse) Header() http.Header    { return r.header }
func (r *bufferedResponse) WriteHeader(status int) { r.status = status }
