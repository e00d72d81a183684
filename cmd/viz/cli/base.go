package cli

import (
	"errors"
	"net/url"
	"path"
	"regexp"
	"strings"
)

// basePath is a path that needs no encoding in an address, in a route and in a shell.
var basePath = regexp.MustCompile(`^(/[A-Za-z0-9._~-]+)*/?$`)

// baseHost is a host as browsers name it. A pattern would let pages of other hosts in.
var baseHost = regexp.MustCompile(`^([a-z0-9._-]+|\[[0-9a-f:.]+\])(:[0-9]+)?$`)

// defaultPorts are those that browsers leave out.
var defaultPorts = map[string]string{"http": ":80", "https": ":443"}

// base is the value of --base: where readers find the pages. Without it links
// are a path and a query.
type base struct{ url *url.URL }

// String is the URL without a slash at its end. A link follows it.
func (b *base) String() string {
	if b.url == nil {
		return ""
	}
	return strings.TrimRight(b.url.String(), "/")
}

// Path is the URL's path without a slash at its end.
func (b *base) Path() string {
	if b.url == nil {
		return ""
	}
	return strings.TrimRight(b.url.Path, "/")
}

// Set reads the flag.
func (b *base) Set(text string) error {
	u, err := url.Parse(text)
	switch {
	case err != nil:
		return errors.New("it must be a URL like https://example.org/viz/")
	case u.Scheme != "http" && u.Scheme != "https", u.Hostname() == "":
		return errors.New("it must begin with http:// or https:// and a host")
	case !baseHost.MatchString(strings.ToLower(u.Host)):
		return errors.New("its host must be one name or address, as browsers show it")
	case u.User != nil, u.RawQuery != "", u.ForceQuery, u.Fragment != "":
		return errors.New("it must be host and path only")
	case !basePath.MatchString(u.Path), path.Clean("/"+u.Path) != "/"+strings.Trim(u.Path, "/"):
		return errors.New("its path must be names of letters, digits, dots and hyphens")
	}
	u.Host = strings.TrimSuffix(strings.ToLower(u.Host), defaultPorts[u.Scheme])
	b.url = u
	return nil
}

// Type is the name of the value in the help.
func (b *base) Type() string { return "URL" }
