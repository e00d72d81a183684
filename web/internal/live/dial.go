//go:build !js

package live

//lint:file-ignore SA1019 the deprecated path is chosen on purpose, see the package comment

import (
	"context"
	"net/http"

	"nhooyr.io/websocket"
)

// Dial opens a socket. If the server refuses it, answer says why.
func Dial(ctx context.Context, address string, client *http.Client, header http.Header) (c *Conn, answer *http.Response, err error) {
	if c, answer, err = websocket.Dial(ctx, address, &websocket.DialOptions{HTTPClient: client, HTTPHeader: header}); err == nil {
		c.SetReadLimit(-1)
	}
	return c, answer, err
}
