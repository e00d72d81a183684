package httpx

import (
	"fmt"
	"net/http"
	"net/url"

	"interleave/engine/address"
)

// maxAddedLength is the room for what a page adds to the longest link, such as "/export?format=html" or the
// fields of a form.
const maxAddedLength = 2000

// LimitURL answers 414 if a URL is longer than any that a page leads to. Routes that parse a link also have the
// exact limit of [address.Parse].
func (e *Env) LimitURL(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if countedLength(r.URL) <= address.MaxLength+maxAddedLength {
			next.ServeHTTP(w, r)
			return
		}
		sentence := fmt.Sprintf("This link has %d characters. The limit is %d. Start a shorter run.", len(r.URL.RequestURI()), address.MaxLength)
		e.Fail(w, r, &address.ParseError{Kind: address.TooLong, Sentence: sentence})
	})
}

// countedLength returns the length of a URL without its percent-encoding, since a parameter may hold a whole link.
func countedLength(u *url.URL) int {
	query, err := url.QueryUnescape(u.RawQuery)
	if err != nil {
		query = u.RawQuery
	}
	length := len(u.Path) + len(query)
	if u.Path == "/open" {
		length -= len(u.Query().Get("link")) // pasted text, which has a limit of its own
	}
	return length
}
