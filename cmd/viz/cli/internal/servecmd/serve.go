// Package servecmd has the commands that run or maintain a server: serve, open, load and store. It may listen
// on ports, call other servers, read and write files and the store, and start a browser.
package servecmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"sync"

	"github.com/cespare/xxhash/v2"
	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/cli/internal/runarg"
	"interleave/engine/traceinfo"
	"interleave/store"
	"interleave/web"
)

// serveOptions holds the flags of serve.
type serveOptions struct {
	addr      string
	storage   app.StorageOptions
	open      bool
	traces    *runarg.TraceFiles // files to show first; nil for the list of reports
	firstPath string             // the page to show first, if traces is nil
	uploads   string             // value of --files: "on", "off" or ""
	fileMiB   int64              // value of --file-memory; 0: the default
	sockets   int
	proxies   []netip.Prefix
	site      app.BaseURL
	metrics   string
	verbose   bool
	dev       bool

	isOnSparePort bool // the port of --addr was taken, so the proxy of --base leads elsewhere

	manual func() web.Manual // builds the reference of all commands
}

// maxSockets is the largest value of --sockets.
const maxSockets = 100_000

// The range of --file-memory.
const (
	minFileMiB = 16
	maxFileMiB = 1 << 20
)

// Serve returns the command viz serve.
func Serve(p *app.Program, manual func() web.Manual) *cobra.Command {
	o := serveOptions{manual: manual}
	cmd := &cobra.Command{
		Use:   "serve",
		Short: "Start the web server",
		Args:  app.NoArgumentsValidator("give the address with --addr"),
		RunE: app.CancelOnInterrupt(func(cmd *cobra.Command, _ []string) error {
			if o.sockets < 1 || o.sockets > maxSockets {
				return fmt.Errorf("--sockets %d: a server has 1 to %d live pages at once", o.sockets, maxSockets)
			}
			if o.uploads != "" && o.uploads != "on" && o.uploads != "off" {
				return fmt.Errorf("--files takes on or off, not %q", o.uploads)
			}
			if o.fileMiB < minFileMiB || o.fileMiB > maxFileMiB {
				return fmt.Errorf("--file-memory takes %d to %d MiB, not %d", minFileMiB, maxFileMiB, o.fileMiB)
			}
			level := slog.LevelInfo
			if o.verbose {
				level = slog.LevelDebug
			}
			return serve(cmd.Context(), p, o, app.NewLogger(cmd, level), func(links pageLinks) { links.print(p) })
		}),
	}
	flags := cmd.Flags()
	flags.StringVar(&o.addr, "addr", "127.0.0.1:8080", "host and port to listen on. Port 0 picks a free port")
	app.AddStorageFlags(cmd, &o.storage)
	flags.StringVar(&o.uploads, "files", "", "`on` or off: let visitors upload traces from other tools, which the server stores.\nBy default only this machine may. With on, the server also answers to any host name")
	flags.Int64Var(&o.fileMiB, "file-memory", web.DefaultFileMemory>>20, "`MiB` of memory for reading and caching opened files. Uploads wait while it is in use")
	flags.BoolVar(&o.open, "open", false, "open the start page in the browser")
	flags.IntVar(&o.sockets, "sockets", web.UsualSockets, "maximum number of connected pages; one IP address may use a quarter of them.\nEach takes about 50 KB. A class of 1,000 behind one router needs 4000")
	flags.Func("trusted-proxy", "IP address or `NETWORK` of a reverse proxy whose X-Forwarded-For\nheader is trusted. Can be repeated", o.addProxies)
	flags.Var(&o.site, "site", "URL at which the output of viz site is published. Links, saved pages and texts then lead to that site")
	flags.StringVar(&o.metrics, "metrics", "", "separate host and port for Prometheus metrics, such as 127.0.0.1:9464")
	flags.BoolVar(&o.verbose, "verbose", false, "log every request")
	flags.BoolVar(&o.dev, "dev", false, "for authors: read stories, claims, styles and scripts from this clone or module,\nand update open pages when they change")
	app.MustRegisterCompletion(cmd, "files", cobra.FixedCompletions([]cobra.Completion{"on", "off"}, cobra.ShellCompDirectiveNoFileComp))
	return cmd
}

// addProxies parses a comma-separated list of IP addresses and networks, and trusts them as proxies.
func (o *serveOptions) addProxies(text string) error {
	for one := range strings.SplitSeq(text, ",") {
		one = strings.TrimSpace(one)
		network, err := netip.ParsePrefix(one)
		if a, addrErr := netip.ParseAddr(one); addrErr == nil && a.Zone() == "" {
			network = netip.PrefixFrom(a, a.BitLen())
			err = nil
		}
		if err != nil {
			return errors.New("it must be the address of a proxy, or its network, like 127.0.0.1 or 10.0.0.0/8")
		}
		o.proxies = append(o.proxies, network.Masked())
	}
	return nil
}

// heapBallast is the size of a block that a server holds, but never uses. Go collects garbage whenever the heap has
// doubled, and has no setting for its minimum. A fresh server has only a few MiB, so its first pages would spend a
// third of their time collecting. A higher GOGC would also multiply the memory of large searches.
const heapBallast = 32 << 20

// serve runs a server until ctx ends. It calls the function ready with the links to its first page.
func serve(ctx context.Context, p *app.Program, o serveOptions, log *slog.Logger, ready func(pageLinks)) error {
	defer runtime.KeepAlive(make([]byte, heapBallast))
	devRoot, err := o.devRoot()
	if err != nil {
		return err
	}
	listener, err := listen(ctx, "addr", o.addr)
	if err != nil {
		return err
	}
	defer listener.Close() // in case of an early return
	var metrics net.Listener
	if o.metrics != "" {
		if metrics, err = listen(ctx, "metrics", o.metrics); err != nil {
			return err
		}
		defer metrics.Close()
	}
	db, storeErr, err := openOptionalStore(o.storage, log)
	if err != nil {
		return err
	}
	defer closeStore(db, log) // runs after the server and its goroutines have ended
	for _, warning := range p.LostProofs {
		log.Warn(warning)
	}
	if o.dev {
		for _, s := range p.Scenarios {
			s.VerdictsAreCurrent = false // the author may edit files that the fingerprint does not cover
		}
	}
	config := WithCommonServerConfig(p, web.Config{
		Log:          log,
		Manual:       o.manual(),
		PublicSite:   o.site.URL,
		FileMemory:   o.fileMiB << 20,
		Reach:        addrForOtherMachines(listener.Addr()),
		Store:        db,
		StoreOff:     storeErr,
		Proxies:      o.proxies,
		Sockets:      o.sockets,
		Uploads:      o.uploadPolicy(listener.Addr(), p.Base),
		LoopbackOnly: o.checksHost(listener.Addr()),
		WarmUp:       true,
	})
	first := web.New(config)
	path := p.Base.Path() + cmp.Or(o.firstPath, "/")
	if o.traces != nil && traceinfo.Of(o.traces.Scenario).Fleeting {
		path = first.Hold(o.traces.Scenario)
	} else if o.traces != nil {
		if path, err = first.Open(o.traces.Files); err != nil {
			return err
		}
	}
	if o.traces != nil {
		path += o.traces.LinkSuffix
	}
	links := o.links(listener.Addr(), p.Base, path)
	ready(links)
	ctx, cancel := context.WithCancel(ctx)
	var wg sync.WaitGroup
	defer wg.Wait()
	defer cancel()
	if o.open {
		wg.Go(func() { openBrowser(ctx, links.forBrowser(), log) })
	}
	var site siteHandler = first
	if devRoot != "" {
		dev := newDevServer(devRoot, config, first)
		wg.Go(func() { dev.watch(ctx) })
		site = dev
	}
	if metrics != nil {
		wg.Go(func() { serveMetrics(ctx, metrics, site, log) })
	}
	return serveUntilCancelled(ctx, listener, site, log)
}

// WithCommonServerConfig returns c with this program's scenarios, build, base URL and other
// settings that all its servers share.
func WithCommonServerConfig(p *app.Program, c web.Config) web.Config {
	c.Build = buildFingerprint()
	c.Scenarios = p.Scenarios
	c.Base = p.Base.URL
	c.Program = p.Name
	return c
}

// openOptionalStore opens the store of a server. If the default store is unavailable, storeErr says why
// and the server runs without one. If a store that the user named is unavailable, it returns err.
func openOptionalStore(s app.StorageOptions, log *slog.Logger) (db *store.Store, storeErr, err error) {
	db, storeErr = s.Open(log)
	if storeErr == nil {
		return db, nil, nil
	}
	if s.SharedURL() != "" {
		return nil, nil, storeErr
	}
	if s.Data != "" {
		return nil, nil, fmt.Errorf("--data %s cannot be used: %w: name another folder, or leave --data out", s.Data, storeErr)
	}
	log.Warn("short links are off", "err", storeErr, "advice", "name another folder with --data")
	return db, storeErr, nil
}

// closeStore closes a store, if there is one.
func closeStore(s *store.Store, log *slog.Logger) {
	if s == nil {
		return
	}
	if err := s.Close(); err != nil {
		log.Error("the store was not closed in order", "err", err)
	}
}

// buildFingerprint returns a short hash of the executable, or the version if it cannot be read. It only has
// to tell builds apart, and a cryptographic hash of 50 MB would take longer than the rest of the start.
var buildFingerprint = sync.OnceValue(func() string {
	const digits = 12
	name, _ := os.Executable() // on an error the name is "", and opening it fails below
	file, err := os.Open(name)
	if err != nil {
		return app.ReadBuildInfo().String()
	}
	defer file.Close()
	sum := xxhash.New()
	if _, err := io.Copy(sum, file); err != nil {
		return app.ReadBuildInfo().String()
	}
	return fmt.Sprintf("%016x", sum.Sum64())[:digits]
})

// openBrowser opens an address in the user's browser. A failure is only logged:
// the address is on the screen.
func openBrowser(ctx context.Context, address string, log *slog.Logger) {
	name, args := browserCommand(runtime.GOOS, address)
	err := exec.CommandContext(ctx, name, args...).Run()
	if err != nil && ctx.Err() == nil {
		log.Warn("cannot open the browser: open the address yourself", "address", address, "err", err)
	}
}

// browserCommand returns the command that opens an address on an operating system.
func browserCommand(goos, address string) (name string, args []string) {
	switch goos {
	case "windows":
		return "rundll32", []string{"url.dll,FileProtocolHandler", address}
	case "darwin":
		return "open", []string{address}
	}
	return "xdg-open", []string{address}
}
