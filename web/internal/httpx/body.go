package httpx

import (
	"errors"
	"io"
	"net/http"
	"net/netip"
	"os"
	"sync"
	"time"

	"interleave/web/internal/catalog"
)

// An upload is given up if fewer than minProgress bytes arrive within progressTime.
const (
	minProgress  = 4 << 10
	progressTime = 15 * time.Second
)

// responseTimeout is how long a response may stall once its work is done.
const responseTimeout = 30 * time.Second

// Limits of the large uploads that a server receives at once. They wait in temporary files.
const (
	SmallUpload       = 1 << 20 // bytes; such an upload stays in memory and is not counted
	maxUploads        = 16
	maxUploadsPerHost = 8
)

// errStalled is the error of ParseUpload when too few bytes arrive.
var errStalled = NewError(http.StatusRequestTimeout, "The upload has stalled", "Almost nothing has arrived for 15 seconds: check the connection, and send the file again.")

// setWriteTimeout replaces the server's write timeout for one response. It does nothing for a
// writer without deadlines, such as a Recorder.
func setWriteTimeout(w http.ResponseWriter, d time.Duration) {
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(d))
}

// ParseUpload parses a form of at most limit bytes, however long it takes to arrive. It puts the fields into r.Form,
// and keeps inMemory bytes of the files in memory. Close the upload afterwards, also after an error.
func ParseUpload(w http.ResponseWriter, r *http.Request, limit, inMemory int64) (*Upload, error) {
	upload := &Upload{fileMemory: inMemory, textMemory: MaxPastedText + inMemory}
	if r.ContentLength > limit {
		return upload, &http.MaxBytesError{Limit: limit}
	}
	r.Body = http.MaxBytesReader(w, &progressReader{ReadCloser: r.Body, w: w}, limit)
	err := upload.readForm(r)
	if err == nil {
		_, err = io.Copy(io.Discard, r.Body) // the server notices that a client has left only after the end of its body
	}
	setWriteTimeout(w, catalog.MaxWait+catalog.MaxWork+responseTimeout)
	if errors.Is(err, os.ErrDeadlineExceeded) {
		return upload, errStalled
	}
	return upload, err
}

// TempFileError logs why [ParseUpload] could not write a temporary file, and returns the page for that.
func (e *Env) TempFileError(err error) *Error {
	e.Log.Error("an upload cannot be written to a temporary file", "err", err)
	return FileError(err)
}

// progressReader moves the read deadline of a connection while bytes arrive.
type progressReader struct {
	io.ReadCloser
	w                   http.ResponseWriter
	bytesUntilExtension int  // bytes until the deadline moves
	ended               bool // a deadline after the end of the body would cancel the request
}

func (p *progressReader) Read(b []byte) (int, error) {
	if p.bytesUntilExtension <= 0 && !p.ended {
		p.bytesUntilExtension = minProgress
		_ = http.NewResponseController(p.w).SetReadDeadline(time.Now().Add(progressTime)) // a recorder has no deadline
	}
	n, err := p.ReadCloser.Read(b)
	p.bytesUntilExtension -= n
	p.ended = p.ended || err != nil
	return n, err
}

// UploadGate counts the large uploads under way. The zero value is ready to use.
type UploadGate struct {
	mu    sync.Mutex
	all   int
	hosts map[netip.Prefix]int
}

// Enter admits a request until leave is called, or returns catalog.ErrBusy.
func (g *UploadGate) Enter(r *http.Request) (leave func(), err error) {
	if r.ContentLength >= 0 && r.ContentLength <= SmallUpload {
		return func() {}, nil
	}
	host := remoteHost(r)
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.all >= maxUploads || g.hosts[host] >= maxUploadsPerHost {
		return nil, catalog.ErrBusy
	}
	if g.hosts == nil {
		g.hosts = map[netip.Prefix]int{}
	}
	g.all++
	g.hosts[host]++
	return func() {
		g.mu.Lock()
		defer g.mu.Unlock()
		g.all--
		g.hosts[host]--
		if g.hosts[host] == 0 {
			delete(g.hosts, host)
		}
	}, nil
}
