package web

import (
	"net/http"
	"strings"
)

// stripBasePath serves each path both with and without the base path, because a proxy may keep or
// remove it.
func (s *Site) stripBasePath(h http.Handler) http.Handler {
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
