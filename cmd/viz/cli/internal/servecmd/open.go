package servecmd

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"mime/multipart"
	"net"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/cli/internal/runarg"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/export"
	"interleave/engine/recorded"
	"interleave/engine/traceinfo"
	"interleave/web"
)

const openLong = `Open a trace from TLC, Apalache or Quint in the browser. It may be console output or a trace
file, gzipped, or pasted from an email, an issue or a CI log. If the specification is next to
it, you can also see the source of each action. The file is uploaded to the running server.
If there is none, this command serves the pages until you interrupt it.

In a TLC state graph you choose the interleaving. TLC stops at the first violation, so run it
with -continue. Open its output too, which says whether the graph is complete. With SYMMETRY,
a step in the graph may swap processes. Two graphs open as two versions of one scenario.
Open a trace together with its graph to branch off from the trace at any step.

A log from your own program must have one JSON object per line, or be an array of objects. Each
object is an event of one process, and its other fields are that process's values. An object with
a sender and a receiver, such as src and dest, is a message. Logs from several nodes are merged
into one run by timestamp or logical clock.

A saved page of a report, and saved notes, open here too.

You get a warning for every part of a file that is skipped or missing.`

const openExample = `  java -cp tla2tools.jar tlc2.TLC MC.tla > MC.out;  viz open MC.out
  apalache-mc check --inv=Agreement MC.tla;         viz open _apalache-out/MC.tla/*/violation1.itf.json
  quint run --mbt --invariant=agreement --out-itf t.itf.json spec.qnt;  viz open t.itf.json
  java -cp tla2tools.jar tlc2.TLC -continue -dump dot,actionlabels MC.dot MC.tla > MC.out;  viz open MC.dot MC.out
  viz open shipped.dot patched.dot
  viz open run.ndjson --process event.nid --event event.name
  viz open node1.ndjson node2.ndjson --sender snd --receiver rcv`

// Open returns the command viz open.
func Open(p *app.Program, manual func() web.Manual) *cobra.Command {
	o := serveOptions{sockets: web.UsualSockets, manual: manual}
	var files runarg.FileOptions
	var noBrowser bool
	cmd := &cobra.Command{
		Use:               "open FILE…",
		Short:             "Open a TLC, Apalache or Quint trace in the browser",
		Long:              openLong,
		Example:           openExample,
		ValidArgsFunction: app.CompleteFiles,
		RunE: app.CancelOnInterrupt(func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return errors.New("open needs the file of a trace: viz open --help shows how to get one from TLC, Apalache and Quint")
			}
			if o.uploads != "" && o.uploads != "on" {
				return fmt.Errorf("--files takes only on here, not %q", o.uploads)
			}
			o.open = !noBrowser
			link, err := readSavedFile(p, cmd, args)
			if err != nil {
				return fmt.Errorf("%s: %w", args[0], err)
			}
			o.firstPath = link
			if link != "" {
				return runOpen(p, cmd, o)
			}
			t, err := runarg.ReadFilesAsScenario(cmd.Context(), args, files.Fields)
			if errors.Is(err, recorded.ErrOther) && slices.ContainsFunc(t.Files, func(f recorded.File) bool { return isOwnExport(p, f) }) {
				return errors.New("this is a saved run or its notes: start viz, and drop the file on “Open a file”")
			}
			if err != nil {
				return err
			}
			chosen, err := files.ChooseTrace(t.Scenario)
			if err != nil {
				return err
			}
			t.LinkSuffix = strings.TrimPrefix(chosen.ID, t.Scenario.ID)
			for _, warning := range t.Warnings() {
				cmd.PrintErrln("viz: " + warning)
			}
			printImportNotes(cmd, chosen, t.SpecPaths)
			o.traces = &t
			return runOpen(p, cmd, o)
		}),
	}
	cmd.Flags().StringVar(&o.addr, "addr", "127.0.0.1:8080", "host and port of the server to upload to, or to start if none is running")
	cmd.Flags().StringVar(&o.uploads, "files", "", "`on`: show and take files under any host name, as a forwarded port needs")
	app.MustRegisterCompletion(cmd, "files", cobra.FixedCompletions([]cobra.Completion{"on"}, cobra.ShellCompDirectiveNoFileComp))
	app.AddStorageFlags(cmd, &o.storage)
	runarg.AddFileFlags(cmd, &files)
	cmd.Flags().BoolVar(&noBrowser, "no-browser", false, "print the link without opening a browser")
	return cmd
}

// readSavedFile returns the link (path and query) to the run in a saved page or in saved notes. It returns ""
// for any other file, and if paths names several files.
func readSavedFile(p *app.Program, cmd *cobra.Command, paths []string) (string, error) {
	info, err := os.Stat(paths[0])
	if len(paths) > 1 || err != nil {
		return "", nil
	}
	// Leave a pipe alone: it can be read only once, and may have to be read as a trace.
	if !info.Mode().IsRegular() || info.Size() > export.MaxRead {
		return "", nil
	}
	content, err := os.ReadFile(paths[0])
	if err != nil {
		return "", nil // the caller then reads the file as a trace, and reports the error
	}
	if saved, err := export.ReadNotes(content); !errors.Is(err, export.ErrNoNotes) {
		if saved.IsEdited {
			cmd.PrintErrln("viz: warning: The text of this file was edited after it was saved. Those edits were not read.")
		}
		return saved.Link, err
	}
	if !export.IsSavedPage(content) {
		return "", nil
	}
	found, err := export.Read(p.Scenarios, nil, string(content))
	if ofFile, ok := err.(savedFileRun); ok {
		return ofFile.SavedLink(), nil
	}
	if err != nil {
		return "", err
	}
	return address.With(found.Start().String(), found.Otherwise.Part()), nil
}

// savedFileRun is the error of [export.Read] for the saved run of an opened file, which only a server can show.
type savedFileRun interface{ SavedLink() string }

func isOwnExport(p *app.Program, file recorded.File) bool {
	_, err := export.Read(p.Scenarios, nil, string(file.Content))
	_, isOfFile := err.(savedFileRun)
	return err == nil || isOfFile || bytes.Contains(file.Content, []byte("/walk/"+address.SharedNotes+"?"))
}

// printImportNotes prints to standard error how the files were read: what was guessed or skipped, and
// which specifications were opened with them.
func printImportNotes(cmd *cobra.Command, s *engine.Scenario, specPaths []string) {
	if s.Mechanic != "" {
		cmd.PrintErrln("viz: " + app.EscapeToOneLine(s.Mechanic))
	}
	for _, w := range s.Warnings {
		cmd.PrintErrln("viz: warning: " + app.EscapeToOneLine(w))
	}
	for _, path := range specPaths {
		cmd.PrintErrln("viz: " + app.EscapeToOneLine(path) + " is opened too.")
	}
}

// runOpen uploads the files to the server at --addr, or becomes that server if the port is free.
// If another program has the port, or the files are too large to upload, it serves them on a free
// port.
func runOpen(p *app.Program, cmd *cobra.Command, o serveOptions) error {
	ctx := cmd.Context()
	log := app.NewLogger(cmd, slog.LevelInfo)
	status, err := probePort(ctx, o)
	if err != nil {
		return err
	}
	show := func(link string) error {
		links := variantsOf(link)
		p.Print(map[string]string{"link": links.direct}, links.direct+"\n")
		if o.open {
			openBrowser(ctx, links.forBrowser(), log)
		}
		return nil
	}
	if status == portAcceptsUploads && o.traces == nil {
		return show("http://" + o.addr + o.firstPath)
	}
	if status == portAcceptsUploads && !traceinfo.Of(o.traces.Scenario).Fleeting {
		switch link, err := uploadFiles(ctx, o.addr, o.traces.Files); {
		case err == nil:
			return show(link + o.traces.LinkSuffix)
		case !errors.Is(err, errUploadTooLarge):
			return err
		}
		log.Info("the files are too large for the running server, so this command serves them", "server", o.addr)
	}
	if status != portFree {
		host, _, _ := net.SplitHostPort(o.addr)
		o.addr = net.JoinHostPort(host, "0")
		o.isOnSparePort = true
	}
	return serve(ctx, p, o, log, func(links pageLinks) {
		public := links.public
		links.public = "" // standard output has only the server's own link
		links.print(p)
		switch {
		case public != "":
			cmd.PrintErrln("viz: The public link is " + public)
		case p.Base.URL != nil && !o.isOnSparePort:
			cmd.PrintErrln("viz: The file is private. For a public link at --base, add --files on.")
		}
	})
}

// portStatus tells what listens at an address.
type portStatus int

const (
	portFree portStatus = iota
	portBusy            // another program, or an Interleave that takes no files
	portAcceptsUploads
)

// probePort reports whether the port of --addr is free, has an Interleave server that accepts uploads, or has
// something else. It sends no file.
func probePort(ctx context.Context, o serveOptions) (portStatus, error) {
	const timeout = 3 * time.Second
	addr := o.addr
	if _, port, err := net.SplitHostPort(addr); err != nil {
		return portFree, fmt.Errorf("--addr takes a host and a port, like 127.0.0.1:8080, not %q", addr)
	} else if port == "0" {
		return portFree, nil
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	var reply struct {
		Program string `json:"program"`
		Files   bool   `json:"files"`
	}
	header := http.Header{}
	if o.uploads == "on" { // a server that has files only for this machine will not do
		header.Set("Forwarded", "for=unknown")
	}
	_, err := callFilesEndpoint(ctx, http.MethodGet, addr, header, nil, &reply)
	var opErr *net.OpError
	switch {
	case errors.As(err, &opErr) && opErr.Op == "dial":
		return portFree, nil
	case err == nil && reply.Program == "interleave" && reply.Files:
		return portAcceptsUploads, nil
	}
	return portBusy, nil
}

// errUploadTooLarge means that a server refused an upload with status 413.
var errUploadTooLarge = errors.New("the files are too large for the server")

// uploadFiles sends files to a server, and returns the link to their run.
func uploadFiles(ctx context.Context, addr string, files []recorded.File) (string, error) {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	runarg.WriteUploadForm(form, files)
	var reply struct {
		Link  string `json:"link"`
		Error string `json:"error"`
	}
	header := http.Header{"Content-Type": {form.FormDataContentType()}}
	status, err := callFilesEndpoint(ctx, http.MethodPost, addr, header, &body, &reply)
	switch {
	case reply.Link != "":
		return reply.Link, nil
	case strings.HasPrefix(status, strconv.Itoa(http.StatusRequestEntityTooLarge)):
		return "", errUploadTooLarge
	case reply.Error != "":
		err = errors.New(strings.TrimSuffix(reply.Error, "."))
	case status != "":
		err = errors.New("it answered " + status)
	}
	return "", fmt.Errorf("the server at %s took no file: %w", addr, app.UnwrapOSError(err))
}

// callFilesEndpoint sends a request to /files at addr, decodes the JSON response into reply, and
// returns the HTTP status, such as "200 OK", or "" if there was no response. It follows no redirects,
// because an unknown program on that port could redirect anywhere.
func callFilesEndpoint(ctx context.Context, method, addr string, header http.Header, body io.Reader, reply any) (status string, err error) {
	request, err := http.NewRequestWithContext(ctx, method, "http://"+addr+"/files", body)
	if err != nil {
		return "", err
	}
	request.Header = header
	client := http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	resp, err := client.Do(request)
	if err != nil {
		return "", err
	}
	defer resp.Body.Close()
	return resp.Status, json.NewDecoder(io.LimitReader(resp.Body, 1<<16)).Decode(reply)
}
