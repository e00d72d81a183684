//go:build !js

package live

import (
	"bytes"
	"sync"

	"github.com/klauspost/compress/flate"
)

// Deflater deflates fragments for pages in a classroom. A socket would compress a message for each
// page that gets it; this is done once for all of them. The zero value is ready.
type Deflater struct {
	writers sync.Pool // creating a writer takes ten times as long as compressing a fragment
}

// Deflate compresses a fragment. It returns nil for an empty one.
func (d *Deflater) Deflate(html []byte) []byte {
	if len(html) == 0 {
		return nil
	}
	w, _ := d.writers.Get().(*flate.Writer)
	if w == nil {
		w, _ = flate.NewWriter(nil, flate.DefaultCompression) // the compression level is valid
	}
	defer d.writers.Put(w)
	var b bytes.Buffer
	w.Reset(&b)
	_, _ = w.Write(html) // writing to a Buffer cannot fail
	_ = w.Close()
	return b.Bytes()
}
