package web

import (
	"fmt"
	"net/http"

	"interleave/engine/sentences"
	"interleave/store"
	"interleave/web/internal/room"
)

// Everybody who has the code of a class or a short link can open it. So a host can try only a few
// wrong codes. After them the server refuses right codes, too: otherwise its answer would reveal
// them. Visitors who were in the class before can still open it.

// tooManyGuesses reports whether a host has tried too many codes. now is the class that it asks for,
// or the zero value.
func (s *site) tooManyGuesses(r *http.Request, now store.Room) bool {
	return s.guesses.left(r) > 0 && (now.Revision == 0 || !room.WasIn(now, cookie(r, presenterCookie), cookie(r, followerCookie)))
}

// tooManyCodes answers a host that has tried too many codes.
func (s *site) tooManyCodes(w http.ResponseWriter, r *http.Request) error {
	wait := seconds(s.guesses.left(r))
	w.Header().Set("Retry-After", fmt.Sprint(wait))
	return &wrong{http.StatusTooManyRequests, "Too many wrong codes",
		fmt.Sprintf("Compare your code with the one that you got. You can try again in %s.", sentences.Count(max(1, wait), "second", "seconds")), nil}
}
