package servecmd

import (
	"net"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/web"
)

// uploadPolicy returns who may upload to a server. Uploads fill the disk and may be private, so other machines need
// --files on. The exception is viz open on a network address, whose purpose is to show a file there.
func (o serveOptions) uploadPolicy(listening net.Addr, base app.BaseURL) web.Uploads {
	isBehindProxy := base.URL != nil || len(o.proxies) > 0
	isOpenCommand := o.traces != nil
	switch {
	case o.uploads == "on":
		return web.UploadsOn
	case o.uploads == "off":
		return web.UploadsOff
	case isLoopback(listening) && (isOpenCommand || !isBehindProxy):
		return web.UploadsLocalOnly
	case isOpenCommand:
		return web.UploadsDirect
	}
	return web.UploadsOff
}

// checksHost reports whether a server answers only to loopback names and to the host of --base.
func (o serveOptions) checksHost(listening net.Addr) bool {
	return isLoopback(listening) && o.uploads != "on" && len(o.proxies) == 0
}

func isLoopback(listening net.Addr) bool {
	at, ok := listening.(*net.TCPAddr)
	return ok && at.IP.IsLoopback()
}
