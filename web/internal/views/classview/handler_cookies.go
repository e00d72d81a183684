package classview

import (
	"net/http"
	"strings"
	"time"

	"interleave/web/internal/httpx"
	"interleave/web/internal/page"
)

// A classroom's cookies are sent only to its own pages, and last longer than the classroom.
const (
	presenterCookie = "presenter" // the secret
	studentCookie   = "follower"  // identifies a voter
	cookieTTL       = 7 * 24 * time.Hour
)

// cookieCheck is the query parameter in the redirect that sets the presenter's cookie. It makes the classroom check that
// the cookie came back. Otherwise a presenter whose browser drops cookies would silently become a student.
const cookieCheck = "check-cookie"

// admitPresenter gives the visitor the secret of a classroom, and redirects there. A program reads the
// classroom's address from the redirect, so only a browser is led through the check of its cookie.
func (h *Handler) admitPresenter(w http.ResponseWriter, r *http.Request, code, secret string) {
	h.setCookie(w, r, code, presenterCookie, secret)
	target := h.classroomPath(code)
	if strings.Contains(r.Header.Get("Accept"), "text/html") {
		target += "?" + cookieCheck
	}
	http.Redirect(w, r, target, http.StatusSeeOther)
}

// checkPresenterCookie redirects to a classroom if the browser has returned the cookie of admitPresenter.
func (h *Handler) checkPresenterCookie(w http.ResponseWriter, r *http.Request, code string) error {
	if readCookie(r, presenterCookie) == "" {
		return httpx.NewError(http.StatusForbidden, "Teaching needs a cookie",
			"A cookie tells the server who the teacher is, but none came from this browser. Allow cookies for this site, and then start a new class.",
			page.NavLink{Label: "Walkthroughs", Href: h.Path("/lessons")})
	}
	http.Redirect(w, r, h.classroomPath(code), http.StatusSeeOther)
	return nil
}

// setCookie sets a cookie that is sent only to the pages of one classroom.
func (h *Handler) setCookie(w http.ResponseWriter, r *http.Request, code, name, value string) {
	http.SetCookie(w, &http.Cookie{
		Name: name, Value: value, Path: h.classroomPath(code), MaxAge: int(cookieTTL / time.Second),
		HttpOnly: true, SameSite: http.SameSiteLaxMode, Secure: strings.HasPrefix(h.FullURL(r, ""), "https:"),
	})
}

// readCookie returns the value that setCookie has set, or "".
func readCookie(r *http.Request, name string) string {
	const longest = 64 // a classroom keeps the value in memory, and a client can send any length
	c, err := r.Cookie(name)
	if err != nil || len(c.Value) > longest {
		return ""
	}
	return c.Value
}
