package httpx

import (
	"cmp"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strings"

	"interleave/engine"
	"interleave/web/internal/catalog"
	"interleave/web/internal/page"
	"interleave/web/internal/urls"
)

// FullURL returns the absolute URL of a path, with the host that the visitor uses.
func (e *Env) FullURL(r *http.Request, path string) string { return e.URLWithHost(r, r.Host, path) }

// URLWithHost returns the absolute URL of a path. The host of Base overrides host.
func (e *Env) URLWithHost(r *http.Request, host, path string) string {
	if e.Base != nil && e.Base.Host != "" {
		return e.Base.Scheme + "://" + e.Base.Host + path
	}
	scheme := "http"
	if r.TLS != nil {
		scheme = "https"
	}
	return scheme + "://" + host + path
}

// guessesOrigin reports whether the server takes the origin of its links from each request.
func (e *Env) guessesOrigin() bool {
	hasBase := e.Base != nil && e.Base.Host != ""
	return !hasBase && e.PublicSite == nil && !e.IsStatic()
}

// guessedOrigins returns the origins of the links in the response to r.
func (e *Env) guessedOrigins(r *http.Request) page.GuessedOrigins {
	host, _ := e.PublicHost(r)
	return page.GuessedOrigins{Request: e.FullURL(r, ""), Network: e.URLWithHost(r, host, "")}
}

// publicLink returns the link of the public site for a link of this server. It returns "" for an
// opened file, which that site may lack.
func (e *Env) publicLink(r *http.Request, link string) string {
	path, ok := strings.CutPrefix(link, e.FullURL(r, e.Path("")))
	if !ok || catalog.NamesUpload(path) {
		return ""
	}
	return strings.TrimRight(e.PublicSite.String(), "/") + path
}

// LinkForOthers turns a link of this server into the same link on the public site. It returns the link unchanged if
// there is no public site, or if the link is to an opened file.
func (e *Env) LinkForOthers(r *http.Request, link string) string {
	if e.PublicSite == nil {
		return link
	}
	return cmp.Or(e.publicLink(r, link), link)
}

// BaseForOthers returns what a saved file puts in front of its links to a scenario. Like [Env.LinkForOthers], it
// prefers the public site.
func (e *Env) BaseForOthers(r *http.Request, sc *engine.Scenario) string {
	path := "/s/" + sc.ID
	return strings.TrimSuffix(e.LinkForOthers(r, e.FullURL(r, e.Path(path))), path)
}

// LinkReach returns what decides who can open this server's links to a scenario.
func (e *Env) LinkReach(r *http.Request, sc *engine.Scenario) page.Reach {
	reach := urls.Reach(e.URLs, sc)
	reach.Alone = e.ShareFlag(r)
	return reach
}

// PrintedURL returns the text that a printed page shows as its address.
func (e *Env) PrintedURL(r *http.Request, path string) string {
	return PrintableLink(e.FullURL(r, path))
}

// PrintableLink returns a link that people can type from paper. If it is too long for that, it returns a
// sentence with its length.
func PrintableLink(link string) string {
	const longest = 1000
	if len(link) > longest {
		return fmt.Sprintf("The address of this page has %d characters, too many to type from paper.", len(link))
	}
	return link
}

// PublicHost returns the host at which others reach the server. alone is true if only this machine can reach it.
func (e *Env) PublicHost(r *http.Request) (host string, alone bool) {
	switch {
	case e.Base != nil && e.Base.Host != "":
		return e.Base.Host, false
	case !isLoopback(r.Host):
		return r.Host, false
	case e.Reach != "" && !isLoopback(e.Reach):
		return e.Reach, false
	}
	return r.Host, true
}

// ShareFlag returns what to add to the server's command so that others can reach it, or "" if they can already. A
// whole command would lack the server's other flags, such as --data.
func (e *Env) ShareFlag(r *http.Request) string {
	host, alone := e.PublicHost(r)
	if !alone {
		return ""
	}
	_, port, _ := net.SplitHostPort(cmp.Or(e.Reach, host)) // behind a tunnel or a proxy, Host has another port or none
	return "--addr 0.0.0.0:" + port
}

// isLoopback reports whether a host, with or without a port, is a loopback address.
func isLoopback(hostport string) bool {
	host := hostName(hostport)
	if host == "localhost" || strings.HasSuffix(host, ".localhost") {
		return true
	}
	ip, err := netip.ParseAddr(host)
	return err == nil && ip.Unmap().IsLoopback()
}

// hostName returns a host without its port, its brackets and its final dot, in lower case.
func hostName(hostport string) string {
	name := (&url.URL{Host: hostport}).Hostname()
	return strings.ToLower(strings.TrimSuffix(name, "."))
}

// LinkPreview returns what a chat or a tracker shows for the link href. It returns nil unless the
// server knows its public address, and can draw the picture when the chat asks for it.
func (e *Env) LinkPreview(title, says, href string) *page.Preview {
	if e.Base == nil || e.Base.Host == "" || e.IsStatic() {
		return nil
	}
	path, query, _ := strings.Cut(href, "?")
	picture := path + "/picture.png"
	if query != "" {
		picture += "?" + query
	}
	host := e.Base.Scheme + "://" + e.Base.Host
	return &page.Preview{Title: title, Says: strings.TrimSpace(says), Link: host + href, Picture: host + picture}
}
