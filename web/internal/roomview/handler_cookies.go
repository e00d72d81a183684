package roomview

import (
	"net/http"
	"strings"
	"time"
)

// A room's cookies are sent only to its own pages, and last longer than the room.
const (
	presenterCookie = "presenter" // the secret
	followerCookie  = "follower"  // identifies a voter
	cookieTTL       = 7 * 24 * time.Hour
)

// setCookie sets a cookie that is sent only to the pages of one room.
func (h *Handler) setCookie(w http.ResponseWriter, r *http.Request, code, name, value string) {
	http.SetCookie(w, &http.Cookie{
		Name: name, Value: value, Path: h.roomPath(code), MaxAge: int(cookieTTL / time.Second),
		HttpOnly: true, SameSite: http.SameSiteLaxMode, Secure: strings.HasPrefix(h.FullURL(r, ""), "https:"),
	})
}

// readCookie returns the value that setCookie has set, or "".
func readCookie(r *http.Request, name string) string {
	const longest = 64 // it may be held as long as the room, and anybody can send anything
	c, err := r.Cookie(name)
	if err != nil || len(c.Value) > longest {
		return ""
	}
	return c.Value
}
