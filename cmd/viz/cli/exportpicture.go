package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"slices"

	"github.com/spf13/cobra"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/web"
)

// pictureFormat is the value of --format for the picture of a page. Package export does not have this format,
// because the engine of a static site would then include the fonts and the code that draws.
const pictureFormat = "png"

// exportPicture writes the picture of the step that the flags and arguments of export describe.
func exportPicture(p *program, cmd *cobra.Command, o stepOptions, args []string) error {
	start, at, err := parseRun(p, cmd, o, args)
	if err != nil {
		return err
	}
	if isTerminal(p.out.Writer) {
		return errors.New("a terminal cannot show a PNG: send it to a file, as in --format png > run.png")
	}
	query := at.Query()
	if start.query != "" && start.shows(at) {
		// Like its page, the picture of a link moves an event, and says if the link is cut or outdated.
		query = start.query
		start.warnings = slices.DeleteFunc(start.warnings, func(w string) bool { return w == moveIgnored })
	}
	start.printWarnings(cmd)
	engine.Replay(at.Setup.Machine(), at.Schedule).View(at.Step) // a model that panics ends the command as in other formats
	picture, err := drawPicture(cmd, at.Scenario, query)
	if err != nil {
		return err
	}
	_, _ = p.out.Write(picture) // p.out keeps the error
	return nil
}

// shows reports whether flags and further events have left the start state as it is.
func (start startState) shows(at address.Address) bool {
	return start.at.Setup == at.Setup && start.at.Step == at.Step && slices.Equal(start.at.Schedule, at.Schedule)
}

// drawPicture asks a server within this process for a picture, so that it cannot differ from that of the page.
func drawPicture(cmd *cobra.Command, s *engine.Scenario, query string) ([]byte, error) {
	// A server gives up waiting for a search after seconds, and draws the picture without its result. A file must
	// not depend on the speed of the machine.
	const patience = 1000
	site := web.New(web.Config{Scenarios: []*engine.Scenario{s}, Log: newLogger(cmd, slog.LevelError), Patience: patience})
	defer site.Shutdown(context.WithoutCancel(cmd.Context())) // it can only fail for a socket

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
