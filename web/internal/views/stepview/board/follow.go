package board

import (
	"interleave/engine/sentences"
	"interleave/web/internal/page"
	"interleave/web/internal/steprun"
)

// A FollowedName is a name, such as that of a key, by which the reader filters the diagram and the
// tables. The zero value means no filter.
type FollowedName struct {
	name, countText string
	stop            page.Link
}

// NewFollowedName returns the filter of r's address.
func NewFollowedName(r *steprun.Run) FollowedName {
	if r.Addr().Display.Key == "" {
		return FollowedName{}
	}
	return FollowedName{r.Addr().Display.Key, followedCountText(r), unfollowLink(r)}
}

// followedCountText counts the rows that mention the name by which the reader filters the page. It
// returns a phrase such as "3 values have it" or "no value has this name".
func followedCountText(r *steprun.Run) string {
	n := 0
	for _, kind := range r.After().Kinds() {
		_, rows := r.After().Aligned(kind)
		for _, row := range rows {
			if r.IsRowFollowed(row) {
				n++
			}
		}
	}
	if n == 0 {
		return "no value has this name"
	}
	return sentences.Count(n, "value has it", "values have it")
}

// unfollowLink returns the link to the same page without the filter "Follow one name".
func unfollowLink(r *steprun.Run) page.Link {
	display := r.Addr().Display
	display.Key = ""
	return r.Link(r.Addr().Looking(display), "key.")
}
