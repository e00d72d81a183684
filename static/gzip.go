package static

import (
	"bytes"
	"compress/gzip"
	"net/http"
	"strings"
	"sync"
)

// lazyGzip returns a function that compresses a file once, as well as gzip can. The server's own compression is
// quicker, because it runs for each answer, and leaves scripts and sheets a little larger.
func lazyGzip(content []byte) func() []byte {
	return sync.OnceValue(func() []byte {
		var packed bytes.Buffer
		w, _ := gzip.NewWriterLevel(&packed, gzip.BestCompression) // the level is valid
		_, _ = w.Write(content)                                    // into memory
		_ = w.Close()
		return packed.Bytes()
	})
}

// acceptsGzip reports whether Accept-Encoding lists gzip without a weight such as ";q=0.5". For any other request,
// the server's own compression decides.
func acceptsGzip(r *http.Request) bool {
	for coding := range strings.SplitSeq(r.Header.Get("Accept-Encoding"), ",") {
		if strings.TrimSpace(coding) == "gzip" {
			return true
		}
	}
	return false
}
