package httpx

import (
	"cmp"
	"context"
	"io"
	"net/http"
	"slices"
	"strconv"
	"sync"

	"interleave/engine"
	"interleave/engine/sentences"
)

// maxUnsentBytes limits the memory of the pages and files that their visitors have not read yet.
const maxUnsentBytes = 128 << 20

// MaxFileBytes is the size of the largest export that a server builds.
const MaxFileBytes = 64 << 20

// ExportRefusal returns the page for an export that is too large for a server, as cause says.
func (e *Env) ExportRefusal(cause error) *Error {
	advice := " Choose another format, or save it with “" + e.Executable + " export”, whose limits are higher."
	return NewError(http.StatusRequestEntityTooLarge, "This run cannot be saved here", sentences.Sentence(cause.Error())+advice)
}

// File is a response that is built outside a page.
type File struct {
	Name         string // under which a browser saves it; empty: the browser shows it
	Type         string
	CacheControl string // empty: the same as for a page
	Content      []byte

	// A file for [Env.SendStream] has these in place of its content.
	StreamSize int
	Stream     func(context.Context, io.Writer) error
}

func (f *File) size() int { return len(f.Content) + f.StreamSize }

func (f *File) write(ctx context.Context, w io.Writer) error {
	if f.Stream != nil {
		return f.Stream(ctx, w)
	}
	_, err := w.Write(f.Content)
	return err
}

// SendBuilt responds with the file that build returns. It calls build as [Build] does.
func (e *Env) SendBuilt(w http.ResponseWriter, r *http.Request, sc *engine.Scenario, build func(*http.Request) (*File, error)) error {
	file, err := Build(e, w, r, sc, build)
	if err != nil {
		return err
	}
	e.sendFile(w, r, file)
	return nil
}

// SendStream is like [Env.SendBuilt] for a file that is written while it is sent. measure finds the file's size, and
// any reason to refuse it. Only measure takes a slot of the queue, so a slow reader holds none.
//
// Equal requests share nothing. Each costs as much to send as to measure, so the queue must pace each of them.
func (e *Env) SendStream(w http.ResponseWriter, r *http.Request, measure func(*http.Request) (*File, error)) error {
	file, err := buildOnce(e, w, r, r, measure)
	if err != nil {
		return err
	}
	e.sendFile(w, r, file)
	return nil
}

// sendFile responds with a file.
func (e *Env) sendFile(w http.ResponseWriter, r *http.Request, file *File) {
	header := w.Header()
	if file.Name != "" {
		header.Set("Content-Disposition", `attachment; filename="`+file.Name+`"`)
	}
	header.Set("Cache-Control", cmp.Or(file.CacheControl, "no-cache"))
	header.Set("Content-Type", file.Type)
	header.Set("Content-Length", strconv.Itoa(file.size())) // compression removes it
	w.WriteHeader(http.StatusOK)
	e.sendBody(w, r, file)
}

// sendBody sends the content of a file, for as long as the visitor keeps reading. If that fails halfway, it breaks the
// connection. A client then sees that the file is incomplete, from its length, its chunks or its compression.
func (e *Env) sendBody(w http.ResponseWriter, r *http.Request, file *File) {
	body := &pacedWriter{w: w}
	d := &download{file: file, abort: body.abort}
	e.downloads.add(d, maxUnsentBytes)
	defer e.downloads.remove(d)
	if err := file.write(r.Context(), body); err != nil {
		e.Log.Debug("the reader is gone", "at", LogTarget(r), "err", err)
		body.abort()
	}
}

// minSentBytes is how much of a response must leave within each responseTimeout. The reader of a large file must be
// quicker than that: Linux wakes a writer only once a third of its buffer is free, and the buffer grows to 4 MiB.
const minSentBytes = 32 << 10

// A pacedWriter moves the write deadline of a connection while bytes leave.
type pacedWriter struct {
	w    http.ResponseWriter
	left int // bytes until the deadline moves

	mu        sync.Mutex
	isAborted bool
}

func (p *pacedWriter) Write(b []byte) (written int, err error) {
	for len(b) > written && err == nil {
		if p.left == 0 {
			p.extendDeadline()
			p.left = minSentBytes
		}
		var n int
		n, err = p.w.Write(b[written:min(len(b), written+p.left)])
		written += n
		p.left -= n
	}
	return written, err
}

func (p *pacedWriter) extendDeadline() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.isAborted {
		setWriteTimeout(p.w, responseTimeout)
	}
}

// abort makes the write under way and all later ones fail. Any goroutine may call it.
func (p *pacedWriter) abort() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.isAborted = true
	setWriteTimeout(p.w, 0)
}

// A download is a file on its way to one visitor.
type download struct {
	file  *File
	abort func()
}

// downloadList keeps slow readers from filling the memory. It drops them, since waiting for them would delay
// everybody else. A stream counts with its whole size, which stands for the run that it holds. The zero value is
// ready to use.
type downloadList struct {
	mu     sync.Mutex
	active []*download // the newest is last
}

// add aborts the oldest downloads if their files do not fit into limit bytes. The file of d always fits.
func (l *downloadList) add(d *download, limit int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	fits := map[*File]bool{d.file: true}
	size := d.file.size()
	for _, older := range slices.Backward(l.active) {
		if fits[older.file] {
			continue
		}
		if size+older.file.size() > limit {
			older.abort()
			continue
		}
		fits[older.file] = true
		size += older.file.size()
	}
	l.active = append(l.active, d)
}

func (l *downloadList) remove(d *download) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.active = slices.DeleteFunc(l.active, func(other *download) bool { return other == d })
}
