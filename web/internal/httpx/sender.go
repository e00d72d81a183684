package httpx

import (
	"net/http"
	"slices"
	"strings"
)

// This file decides where a request comes from: this machine, a proxy, or a page of another origin.

// RequireOwnHost refuses a request unless its Host is a loopback name or the host of Base. A page of another site can
// make its own name resolve to this machine (DNS rebinding), but it cannot choose the Host.
func (e *Env) RequireOwnHost(next http.Handler) http.Handler {
	refusal := "This server answers only at localhost. To allow other names, " + filesOnAdvice +
		" To allow one name, and keep opened files private, give its URL with --base instead."
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.Host == "", isLoopback(r.Host), e.isBaseHost(r.Host): // every browser names a host
			next.ServeHTTP(w, r)
		case wantsJSON(r):
			e.SendJSON(w, r, 0, nil, NewError(http.StatusForbidden, "", refusal))
		default:
			http.Error(w, refusal, http.StatusForbidden) // a page could not load its style sheet
		}
	})
}

// isBaseHost reports whether a Host header names the host of Base. Ports do not count, because proxies drop them.
func (e *Env) isBaseHost(hostport string) bool {
	return e.Base != nil && hostName(hostport) == hostName(e.Base.Host)
}

// forwardingHeaders are the headers that proxies and forwarded ports add.
var forwardingHeaders = []string{"Forwarded", "Via", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "X-Real-Ip"}

// isForwarded reports whether a request shows that it has passed a proxy. Its Host then says nothing about its sender.
func isForwarded(r *http.Request) bool {
	// With a bare proxy_pass, nginx rewrites Host and adds no header. Before 1.29.7 it speaks HTTP/1.0, which no browser
	// does. Later versions speak HTTP/1.1, and nothing tells their requests from local ones.
	if r.ProtoMajor == 1 && r.ProtoMinor == 0 {
		return true
	}
	return slices.ContainsFunc(forwardingHeaders, func(name string) bool { return r.Header[name] != nil })
}

// NewOriginGuard returns the value for Env.Origins.
func (e *Env) NewOriginGuard() *http.CrossOriginProtection {
	guard := http.NewCrossOriginProtection()
	guard.SetDenyHandler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		const sentence = "This server accepts forms only from its own pages. Nothing has changed."
		e.RenderProblem(w, r, http.StatusForbidden, "This form came from another site", sentence)
	}))
	if e.Base != nil && e.Base.Host != "" { // behind a proxy, the Host header may differ from the browser's origin
		if err := guard.AddTrustedOrigin(e.Base.Scheme + "://" + e.Base.Host); err != nil {
			e.Log.Error("forms may be refused", "base", e.Base, "err", err)
		}
	}
	return guard
}

// isFromOtherOrigin reports whether a page of another origin has sent a request that its reader does not see, as for
// an image, a frame or a script. A link that the reader follows is not such a request.
func (e *Env) isFromOtherOrigin(r *http.Request) bool {
	if strings.HasPrefix(r.Header.Get("Sec-Purpose"), "prefetch") { // it otherwise looks like a typed address
		return r.Header.Get("Sec-Fetch-Site") != "same-origin"
	}
	if followsLink(r) {
		return false
	}
	return e.Origins.Check(&http.Request{Method: http.MethodPost, Host: r.Host, Header: r.Header}) != nil // it passes every GET
}

// followsLink reports whether a request loads a whole window, or saves a link's target. It does not ask for
// Sec-Fetch-User, which Safari never sends, and which is lost on the redirect pages of chats and mail programs.
func followsLink(r *http.Request) bool {
	destination := r.Header.Get("Sec-Fetch-Dest")
	return r.Header.Get("Sec-Fetch-Mode") == "navigate" && (destination == "document" || destination == "empty")
}

var errOtherOrigin = NewError(http.StatusForbidden, "This request came from another site",
	"Other sites can load only pages, pictures and embeds. Open this address as a link.")

// RefuseOtherOrigins keeps pages of other origins from starting work that their reader has not asked for.
func (e *Env) RefuseOtherOrigins(next http.Handler) http.Handler {
	return e.Handle(func(w http.ResponseWriter, r *http.Request) error {
		if e.isFromOtherOrigin(r) {
			return errOtherOrigin
		}
		next.ServeHTTP(w, r)
		return nil
	})
}

// Guesses returns the limiter that counts the unknown codes of a request. Pages of other origins have their own, so
// that they cannot lock their reader out.
func (e *Env) Guesses(r *http.Request) *RateLimiter {
	if e.isFromOtherOrigin(r) {
		return e.ForeignGuesses
	}
	return e.OwnGuesses
}
