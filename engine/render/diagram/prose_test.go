package diagram

import (
	"strings"
	"testing"
)

func TestProseProtectsIdentifiers(t *testing.T) {
	var html strings.Builder
	if err := Prose("Each OM refuses DeleteBucket: <CONTAINS> NOT_FOUND.", nil).Render(t.Context(), &html); err != nil {
		t.Fatal(err)
	}
	const want = `Each OM refuses <span translate="no">DeleteBucket</span>: &lt;CONTAINS&gt; <span translate="no">NOT_FOUND</span>.`
	if html.String() != want {
		t.Errorf("got the HTML\n%s\nwant\n%s", html.String(), want)
	}
}
