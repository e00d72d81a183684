package web

import (
	"net/http"
	"strings"
)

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
