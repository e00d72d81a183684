package servecmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"syscall"
	"time"

	"interleave/cmd/viz/cli/internal/app"
)

// These limits protect the server from slow clients and large requests.
const (
	readHeaderTimeout = 5 * time.Second
	readTimeout       = 15 * time.Second
	writeTimeout      = 30 * time.Second
	idleTimeout       = 120 * time.Second
	maxHeaderBytes    = 4 << 20         // more than the longest link, so that a page can explain the limit
	shutdownTimeout   = 5 * time.Second // for requests that are still running at shutdown
)

// listen listens on addr, the value of the named flag. Its errors mention both.
func listen(ctx context.Context, flag, addr string) (net.Listener, error) {
	_, _, err := net.SplitHostPort(addr) // rejects "", for which Listen would open a port on all interfaces
	if err == nil {
		var listener net.Listener
		if listener, err = new(net.ListenConfig).Listen(ctx, "tcp", addr); err == nil {
			return listener, nil
		}
	}
	return nil, listenError(flag, addr, err)
}

// Windows has its own numbers for the errors of sockets, which package syscall does not name.
const windowsAddrInUse, windowsAddrNotAvailable = syscall.Errno(10048), syscall.Errno(10049)

// listenError explains why the address given in a flag cannot be listened on.
func listenError(flag, addr string, err error) error {
	var addrErr *net.AddrError
	var dnsErr *net.DNSError
	switch {
	case errors.As(err, &addrErr):
		return fmt.Errorf("--%s takes a host and a port, like 127.0.0.1:8080, not %q", flag, addr)
	case errors.Is(err, syscall.EADDRINUSE), errors.Is(err, windowsAddrInUse):
		return fmt.Errorf("%s is in use: choose another with --%s", addr, flag)
	case errors.Is(err, syscall.EADDRNOTAVAIL), errors.Is(err, windowsAddrNotAvailable), errors.As(err, &dnsErr):
		return fmt.Errorf("%s is no address of this machine: choose another with --%s, like 127.0.0.1:8080", addr, flag)
	}
	return fmt.Errorf("cannot listen on %s: %w: choose another with --%s, like 127.0.0.1:8080", addr, app.UnwrapOSError(err), flag)
}

// addrForOtherMachines returns the host and port at which other machines can reach a listener. If it listens
// on all interfaces, the host is a guess that --base can override: this machine's first IPv4 network
// address, or else localhost.
func addrForOtherMachines(listening net.Addr) string {
	at, ok := listening.(*net.TCPAddr)
	if !ok || !at.IP.IsUnspecified() {
		return listening.String()
	}
	host := "localhost"
	all, _ := net.InterfaceAddrs() // on an error the list is empty
	for _, a := range all {
		if n, ok := a.(*net.IPNet); ok && n.IP.To4() != nil && n.IP.IsGlobalUnicast() {
			host = n.IP.String()
			break
		}
	}
	return net.JoinHostPort(host, fmt.Sprint(at.Port))
}

// siteHandler is a web.Site or a devServer.
type siteHandler interface {
	http.Handler
	Shutdown(context.Context) error
	WriteMetrics(io.Writer)
}

func newServer(site siteHandler, log *slog.Logger) *http.Server {
	server := &http.Server{
		Handler:           site,
		ReadHeaderTimeout: readHeaderTimeout,
		ReadTimeout:       readTimeout,
		WriteTimeout:      writeTimeout,
		IdleTimeout:       idleTimeout,
		MaxHeaderBytes:    maxHeaderBytes,
		ErrorLog:          slog.NewLogLogger(log.Handler(), slog.LevelWarn),
	}
	// Browsers open connections before they need them, and Shutdown would wait for these.
	var unused sync.Map
	server.ConnState = func(c net.Conn, state http.ConnState) {
		if state == http.StateNew {
			unused.Store(c, nil)
		} else {
			unused.Delete(c)
		}
	}
	server.RegisterOnShutdown(func() {
		for c := range unused.Range {
			c.(net.Conn).Close()
		}
	})
	return server
}

// serveUntilCancelled serves site until ctx is done. Open pages and running requests then have
// shutdownTimeout to finish.
func serveUntilCancelled(ctx context.Context, listener net.Listener, site siteHandler, log *slog.Logger) error {
	server := newServer(site, log)
	served := make(chan error, 1)
	go func() { served <- server.Serve(listener) }()
	select {
	case err := <-served:
		return fmt.Errorf("the server at %s ended: %w", listener.Addr(), err)
	case <-ctx.Done():
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), shutdownTimeout)
	defer cancel()
	if err := site.Shutdown(ctx); err != nil {
		log.Warn("live pages were cut off", "after", shutdownTimeout, "err", err)
	}
	if err := server.Shutdown(ctx); err != nil {
		log.Warn("requests were cut off", "after", shutdownTimeout, "err", err)
		server.Close()
	}
	<-served
	return nil
}

// serveMetrics serves the metrics of a site until ctx is done. They need their own listener: behind a
// proxy all visitors have the proxy's address, so a filter by address could not hide them.
func serveMetrics(ctx context.Context, listener net.Listener, site siteHandler, log *slog.Logger) {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /metrics", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
		site.WriteMetrics(w)
	})
	server := &http.Server{Handler: mux, ReadTimeout: readHeaderTimeout, WriteTimeout: writeTimeout, IdleTimeout: idleTimeout}
	context.AfterFunc(ctx, func() { server.Close() })
	log.Info("metrics can be read", "at", "http://"+addrForOtherMachines(listener.Addr())+"/metrics")
	if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		log.Error("metrics cannot be read any more", "err", err)
	}
}
