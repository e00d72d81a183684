package app

import (
	"errors"
	"net/url"
	"path"
	"regexp"
	"strings"
)

// basePathPattern matches paths that need no escaping in a URL, a route or a shell.
var basePathPattern = regexp.MustCompile(`^(/[A-Za-z0-9._~-]+)*/?$`)

// baseHostPattern matches a literal host. A wildcard would admit other origins.
var baseHostPattern = regexp.MustCompile(`^([a-z0-9._-]+|\[[0-9a-f:.]+\])(:[0-9]+)?$`)

// defaultPorts maps a scheme to the port that browsers omit.
var defaultPorts = map[string]string{"http": ":80", "https": ":443"}

// BaseURL is the value of --base, the public URL of the server. If it is unset, links are only a
// path and a query.
type BaseURL struct{ URL *url.URL }

// String returns the URL without a trailing slash.
func (b *BaseURL) String() string {
	if b.URL == nil {
		return ""
	}
	return strings.TrimRight(b.URL.String(), "/")
}

// Path returns the URL's path without a trailing slash.
func (b *BaseURL) Path() string {
	if b.URL == nil {
		return ""
	}
	return strings.TrimRight(b.URL.Path, "/")
}

// Set validates and stores the value of the flag.
func (b *BaseURL) Set(text string) error {
	u, err := url.Parse(text)
	switch {
	case err != nil:
		return errors.New("it must be a URL like https://example.org/viz/")
	case u.Scheme != "http" && u.Scheme != "https", u.Hostname() == "":
		return errors.New("it must begin with http:// or https:// and a host")
	case !baseHostPattern.MatchString(strings.ToLower(u.Host)):
		return errors.New("its host must be one name or address, as browsers show it")
	case u.User != nil, u.RawQuery != "", u.ForceQuery, u.Fragment != "":
		return errors.New("it must be host and path only")
	case !basePathPattern.MatchString(u.Path), path.Clean("/"+u.Path) != "/"+strings.Trim(u.Path, "/"):
		return errors.New("its path must be names of letters, digits, dots and hyphens")
	}
	u.Host = strings.TrimSuffix(strings.ToLower(u.Host), defaultPorts[u.Scheme])
	b.URL = u
	return nil
}

// Type returns the placeholder for the value in help texts.
func (b *BaseURL) Type() string { return "URL" }
