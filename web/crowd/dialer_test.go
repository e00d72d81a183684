package crowd

import (
	"net/url"
	"testing"
)

// TestOnlyThisMachine asks the guard of the dialer, and connects to nothing.
func TestOnlyThisMachine(t *testing.T) {
	guard := loopbackDialer(&url.URL{Host: "127.0.0.1:80"}, 0).Control
	for to, want := range map[string]error{
		"127.0.0.1:80":          nil,
		"127.1.2.3:80":          nil,
		"[::1]:80":              nil,
		"[::ffff:127.0.0.1]:80": nil,
		"192.0.2.1:80":          ErrElsewhere,
		"[::ffff:192.0.2.1]:80": ErrElsewhere,
		"[2001:db8::1]:80":      ErrElsewhere,
		"0.0.0.0:80":            ErrElsewhere,
		"":                      ErrElsewhere,
	} {
		if err := guard("tcp", to, nil); err != want {
			t.Errorf("a connection to %q gives %v, want %v", to, err, want)
		}
	}
}
