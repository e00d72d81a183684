package sitecmd

import (
	"io"
	"strings"
	"testing"
)

func TestSiteLicences(t *testing.T) {
	src, err := findSourceModule(t.Context(), "", io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	text, err := src.readLicences(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"Go, LICENSE",
		"interleave, LICENSE",
		"github.com/a-h/templ, LICENSE",
		"SIL Open Font License",
		"idiomorph",
	} {
		if !strings.Contains(string(text), want) {
			t.Errorf("the licences lack %q", want)
		}
	}
}
