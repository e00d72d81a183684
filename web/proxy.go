package web

import (
	"net/http"
	"net/netip"
	"strings"

	"github.com/go-chi/chi/v5/middleware"
)

// trustProxies sets RemoteAddr to the address of the visitor when a trusted proxy passes on a request. All
// limits for hosts read it. Without a header from a trusted proxy it stays as it is.
func (s *site) trustProxies(next http.Handler) http.Handler {
	if len(s.Proxies) == 0 {
		return next
	}
	var trusted []string
	for _, p := range s.Proxies {
		trusted = append(trusted, p.String())
	}
	return middleware.ClientIPFromXFF(trusted...)(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if visitor := middleware.GetClientIPAddr(r.Context()); visitor.IsValid() {
			r = r.WithContext(r.Context()) // a copy
			r.RemoteAddr = netip.AddrPortFrom(visitor, 0).String()
		}
		next.ServeHTTP(w, r)
	}))
}

// stripBasePath serves everything with the prefix and without it: a proxy passes the path on
// as it came, or takes the prefix off.
func (s *site) stripBasePath(h http.Handler) http.Handler {
	if s.prefix == "" {
		return h
	}
	stripped := http.StripPrefix(s.prefix, h)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.URL.Path == s.prefix:
			http.Redirect(w, r, s.prefix+"/", http.StatusFound)
		case strings.HasPrefix(r.URL.Path, s.prefix+"/"):
			stripped.ServeHTTP(w, r)
		default:
			h.ServeHTTP(w, r)
		}
	})
}
