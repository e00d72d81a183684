package servecmd

import (
	"net"
	"net/url"
	"regexp"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/cli/internal/runarg"
)

func TestChoiceOfLinks(t *testing.T) {
	base := &url.URL{Scheme: "https", Host: "viz.example"}
	guessed := "http://" + addrForOtherMachines(&net.TCPAddr{IP: net.IPv4zero, Port: 80}) + "/"
	const local, public = "http://localhost:80/", "https://viz.example/"
	const loopback, network = "http://127.0.0.1:80/", "http://192.0.2.1:80/"
	withoutBase := []string{local, guessed}
	if guessed == local { // this machine has no network
		withoutBase = []string{local}
	}
	file := &runarg.TraceFiles{}
	for _, c := range []struct {
		name, ip string
		base     *url.URL
		options  serveOptions
		printed  []string
		opened   string
	}{
		{name: "loopback", ip: "127.0.0.1", printed: []string{loopback}, opened: loopback},
		{name: "behind a proxy", ip: "127.0.0.1", base: base, printed: []string{loopback, public}, opened: loopback},
		{name: "all interfaces", ip: "0.0.0.0", printed: withoutBase, opened: local},
		{name: "a container", ip: "::", base: base, printed: []string{local, public}, opened: local},
		{name: "one interface", ip: "192.0.2.1", printed: []string{network}, opened: network},
		{name: "one interface behind a proxy", ip: "192.0.2.1", base: base, printed: []string{network, public}, opened: public},
		{name: "a private file", ip: "192.0.2.1", base: base, options: serveOptions{traces: file}, printed: []string{network}, opened: network},
		{name: "a spare port", ip: "192.0.2.1", base: base, options: serveOptions{isOnSparePort: true}, printed: []string{network}, opened: network},
	} {
		links := c.options.links(&net.TCPAddr{IP: net.ParseIP(c.ip), Port: 80}, app.BaseURL{URL: c.base}, "/")
		printed := regexp.MustCompile(`http\S+`).FindAllString(links.announcement(), -1)
		if diff := cmp.Diff(c.printed, printed); diff != "" {
			t.Errorf("%s: the printed links differ (-want +got):\n%s", c.name, diff)
		}
		if got := links.forBrowser(); got != c.opened {
			t.Errorf("%s: the browser opens %s, want %s", c.name, got, c.opened)
		}
	}
}
