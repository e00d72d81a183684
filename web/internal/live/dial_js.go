package live

import (
	"context"
	"errors"
	"net/http"
)

// Dial fails: a browser lets no program choose the client and the headers of a socket.
func Dial(context.Context, string, *http.Client, http.Header) (*Conn, *http.Response, error) {
	return nil, nil, errors.ErrUnsupported
}
