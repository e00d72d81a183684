package servecmd

import (
	"cmp"
	"fmt"
	"net"
	"net/netip"
	"strings"

	"interleave/cmd/viz/cli/internal/app"
)

// pageLinks are the links to one page of a server.
type pageLinks struct {
	direct string // at the address that the server listens on, which is a guess if that is all interfaces
	local  string // on loopback; empty if the server does not listen there
	public string // at --base; empty if that does not lead to the page
}

// variantsOf returns the links to the page of a link, except the public one. The host of link may stand for all
// interfaces, as that of --addr 0.0.0.0:8080 does.
func variantsOf(link string) pageLinks {
	links := pageLinks{direct: link}
	address := strings.TrimPrefix(link, "http://")
	hostport, _, _ := strings.Cut(address, "/")
	path := strings.TrimPrefix(address, hostport)
	if strings.HasPrefix(hostport, ":") {
		hostport = "0.0.0.0" + hostport
	}
	at, err := netip.ParseAddrPort(hostport)
	if err != nil { // a host name
		return links
	}
	switch {
	case at.Addr().IsLoopback():
		links.local = links.direct
	case at.Addr().IsUnspecified():
		links.direct = "http://" + addrForOtherMachines(net.TCPAddrFromAddrPort(at)) + path
		links.local = fmt.Sprintf("http://localhost:%d%s", at.Port(), path)
	}
	return links
}

// links returns the links to a path of a server that has started. The path begins with that of base.
func (o serveOptions) links(listening net.Addr, base app.BaseURL, path string) pageLinks {
	links := variantsOf("http://" + listening.String() + path)
	isPrivateFile := o.traces != nil && o.uploads != "on"
	if base.URL != nil && !o.isOnSparePort && !isPrivateFile {
		links.public = base.URL.Scheme + "://" + base.URL.Host + path
	}
	return links
}

// forBrowser returns the link for a browser on this machine. It prefers loopback, because a browser denies the
// clipboard to a page at a network address without HTTPS.
func (l pageLinks) forBrowser() string { return cmp.Or(l.local, l.public, l.direct) }

// announcement returns the lines that say where the server is. The first is for the person at this machine. In a
// container with a published port, it also works on the host, which the guessed address does not.
func (l pageLinks) announcement() string {
	own := cmp.Or(l.local, l.direct)
	text := "Interleave is at " + own + "\n"
	if others := cmp.Or(l.public, l.direct); others != own {
		text += "Others reach it at " + others + "\n"
	}
	return text
}

// print prints where the server is. A program gets the address that it can reach without a proxy.
func (l pageLinks) print(p *app.Program) {
	p.Print(map[string]string{"address": l.direct}, l.announcement())
}
