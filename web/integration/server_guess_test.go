//go:build long

package integration

//lint:file-ignore SA1019 the module that web/internal/live uses, and says why

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// from asks for a page as somebody at another address does, with cookies.
func from(h http.Handler, host, target string, cookies ...*http.Cookie) *http.Response {
	r := httptest.NewRequest(http.MethodGet, target, nil)
	r.RemoteAddr = host + ":4711"
	for _, c := range cookies {
		r.AddCookie(c)
	}
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	return w.Result()
}

// code is the n-th code that belongs to no classroom.
func code(n int) string {
	const letters = "abcdefghjkmnprstvwxyz"
	return fmt.Sprintf("zzzzz%c%c%c", letters[n/441%21], letters[n/21%21], letters[n%21])
}

// After 100 wrong codes a network is refused, even with a right code, so that guessing does not pay.
// Other networks, and people already in the classroom, still get in. Right codes do not count, so a whole
// class can join at once from one address.
func TestGuesses(t *testing.T) {
	h, _, _ := keeping(t, "")
	synctest.Test(t, func(t *testing.T) {
		made := post(h, "/room", url.Values{"link": {shownFirst}})
		classroom := made.Header.Get("Location")
		presenter := made.Cookies()[0]
		link := post(h, "/l", url.Values{"link": {shownFirst}}).Header.Get("Location")
		const network = "192.0.2.7"
		student := from(h, network, classroom).Cookies()[0]
		for n := range 99 {
			if r := from(h, network, "/room/"+code(n)); r.StatusCode != http.StatusNotFound {
				t.Fatalf("code %d answers %d, want 404", n, r.StatusCode)
			}
		}
		for n := range 300 { // typed in capitals, which leads on and renders nothing
			if r := from(h, network, "/room/"+strings.ToUpper(classroom[len("/room/"):])); r.Header.Get("Location") != classroom {
				t.Fatalf("student %d gets %d, want a redirect to %s", n, r.StatusCode, classroom)
			}
		}
		if r := from(h, network, "/l/zzzzzzz"); r.StatusCode != http.StatusNotFound {
			t.Fatalf("the last guess answers %d, want 404", r.StatusCode)
		}
		for _, target := range []string{"/room/" + code(100), classroom, classroom + "/take?key=x", classroom + "/ws", link, "/l/zzzzzzz"} {
			if r := from(h, network, target); r.StatusCode != http.StatusTooManyRequests {
				t.Errorf("after 100 wrong codes %s answers %d, want 429", target, r.StatusCode)
			}
		}
		if r := from(h, network, classroom); r.Header.Get("Retry-After") != "1" {
			t.Errorf("Retry-After is %q, want 1", r.Header.Get("Retry-After"))
		}
		for who, r := range map[string]*http.Response{
			"the presenter":   from(h, network, classroom, presenter),
			"a follower":      from(h, network, classroom, student),
			"another network": from(h, "192.0.2.8", classroom),
		} {
			if r.StatusCode != http.StatusOK {
				t.Errorf("%s gets %d, want 200", who, r.StatusCode)
			}
		}
		forged := *student
		forged.Value = forged.Value[:len(forged.Value)-1] + "x"
		if r := from(h, network, classroom, &forged); r.StatusCode != http.StatusTooManyRequests {
			t.Errorf("a student who was never there gets %d", r.StatusCode)
		}
		time.Sleep(time.Second)
		if r := from(h, network, classroom); r.StatusCode != http.StatusOK {
			t.Errorf("a second later the classroom answers %d, want 200", r.StatusCode)
		}
	})
}
