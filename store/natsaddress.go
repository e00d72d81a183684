//go:build !js

package store

import (
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
)

// errAddress is the error for a malformed address. It does not quote the address, because any part of a
// malformed address could be a secret.
var errAddress = errors.New("the address of the store cannot be parsed: it must be like nats://127.0.0.1:4222, with any of , / ? # % in a password or token percent-encoded")

// natsAddress is the parsed address of a shared store.
type natsAddress struct {
	servers  []*url.URL
	bucket   string
	replicas int
}

// parseAddress parses an address. A server without a scheme has the scheme and the credentials of
// the one before it.
func parseAddress(address string) (natsAddress, error) {
	a := natsAddress{bucket: bucketName, replicas: 1}
	servers, query, _ := strings.Cut(address, "?")
	for text := range strings.SplitSeq(servers, ",") {
		text = strings.TrimSpace(text)
		if !strings.Contains(text, "://") && len(a.servers) > 0 && !strings.Contains(text, "@") {
			before := a.servers[len(a.servers)-1]
			text = before.Scheme + "://" + strings.TrimPrefix(before.User.String()+"@", "@") + text
		}
		u, err := url.Parse(text)
		if err != nil || u.Host == "" {
			return a, errAddress
		}
		isKnownScheme := slices.Contains([]string{"nats", "tls", "ws", "wss"}, u.Scheme)
		hasUnescapedSecret := strings.Contains(u.Path+u.Fragment, "@") // a / or # in a password ends the host early
		if !isKnownScheme || hasUnescapedSecret {
			return a, errAddress
		}
		a.servers = append(a.servers, u)
	}
	options, err := url.ParseQuery(query)
	if err != nil || strings.Contains(query, "@") {
		return a, errAddress
	}
	for key, values := range options {
		switch value := values[0]; key {
		case "bucket":
			a.bucket = value
		case "replicas":
			if a.replicas, err = strconv.Atoi(value); err != nil || a.replicas < 1 || a.replicas > 5 {
				return a, fmt.Errorf("replicas=%.20s: take a number from 1 to 5", value)
			}
		default:
			return a, fmt.Errorf("the address of the store has no option %.40q: there are bucket and replicas", key)
		}
	}
	return a, nil
}

// urlsWithCredentials returns the servers with their credentials, for the NATS client. The client
// splits the text at each comma, which package url does not escape.
func (a natsAddress) urlsWithCredentials() string {
	return a.joinServers(func(u *url.URL) string { return strings.ReplaceAll(u.String(), ",", "%2C") })
}

// String returns the servers without passwords and tokens.
func (a natsAddress) String() string { return a.joinServers(redactCredentials) }

func (a natsAddress) joinServers(format func(*url.URL) string) string {
	var all []string
	for _, u := range a.servers {
		all = append(all, format(u))
	}
	return strings.Join(all, ",")
}

// redactCredentials returns a server's URL with its password hidden. A user name without a password
// is a token, and is hidden too.
func redactCredentials(u *url.URL) string {
	hidden := *u
	if password, _ := u.User.Password(); u.User != nil && password == "" {
		hidden.User = url.User("xxxxx")
	}
	return hidden.Redacted()
}
