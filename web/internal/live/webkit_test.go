package live

//lint:file-ignore SA1019 the module that live.go uses, and says why

import (
	"bytes"
	"compress/flate"
	"io"
	"net/http"
	"strings"
	"testing"

	"nhooyr.io/websocket"
)

// TestCompressionByBrowser checks that WebKit is refused permessage-deflate, and that its steps are
// still small.
func TestCompressionByBrowser(t *testing.T) {
	const (
		mac    = "Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) "
		iPhone = "Mozilla/5.0 (iPhone; CPU iPhone OS 17_4 like Mac OS X) "
		webKit = "AppleWebKit/605.1.15 (KHTML, like Gecko) "
	)
	_, server := start(t, echo, defaultLimits())
	address := strings.Repeat("a1.", 3000)
	for _, c := range []struct {
		name, agent   string
		wantExtension bool
	}{
		{"Safari", mac + webKit + "Version/16.5 Safari/605.1.15", false},
		{"Chrome on iOS", iPhone + webKit + "CriOS/123.0.6312.52 Mobile/15E148 Safari/604.1", false},
		{"Firefox on iOS", iPhone + webKit + "FxiOS/124.0 Mobile/15E148 Safari/605.1.15", false},
		{"an app on iOS", iPhone + webKit + "Mobile/15E148", false},
		{"Chrome", mac + "AppleWebKit/537.36 (KHTML, like Gecko) Chrome/123.0.0.0 Safari/537.36", true},
		{"Firefox", mac + "Gecko/20100101 Firefox/124.0", true},
	} {
		t.Run(c.name, func(t *testing.T) {
			options := &websocket.DialOptions{
				HTTPHeader:      http.Header{"User-Agent": {c.agent}},
				CompressionMode: websocket.CompressionContextTakeover,
			}
			conn, handshake, err := websocket.Dial(t.Context(), server.URL, options)
			if err != nil {
				t.Fatal(err)
			}
			defer conn.CloseNow()
			if got := handshake.Header.Get("Sec-WebSocket-Extensions"); (got != "") != c.wantExtension {
				t.Fatalf("the socket has the extensions %q, want an extension: %v", got, c.wantExtension)
			}
			send(t, conn, `{"id":1,"url":"`+address+`"}`)
			kind, message, err := conn.Read(t.Context())
			if err != nil || (kind == Text) != c.wantExtension {
				t.Fatalf("the answer is a %v, %v, want a text message: %v", kind, err, c.wantExtension)
			}
			_, html, _ := bytes.Cut(message, []byte("\n"))
			if kind != Text {
				html, err = io.ReadAll(flate.NewReader(bytes.NewReader(html)))
			}
			if string(html) != "<p>"+address+"</p>" {
				t.Errorf("the step is %.40q, %v, want <p>%.40s</p>", html, err, address)
			}
		})
	}
}
