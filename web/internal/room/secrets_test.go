package room_test

import (
	"testing"

	"interleave/web/internal/room"
)

func TestParseTypedCode(t *testing.T) {
	for _, text := range []string{"pkjermmv", "PKJE RMMV", " pk je\u00a0rm mv ", "Pkje-rmmv", "http://example.org/room/pkje rmmv/"} {
		if code, ok := room.ParseCode(text); !ok || code != "pkjermmv" {
			t.Errorf("ParseCode(%q) = %q, %v, want pkjermmv, true", text, code, ok)
		}
	}
	if _, ok := room.ParseCode("pkje rmm"); ok {
		t.Error("seven letters are a code")
	}
}
