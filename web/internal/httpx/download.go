package httpx

import (
	"net/http"
	"slices"
	"sync"

	"interleave/engine"
	"interleave/engine/sentences"
)

// maxUnsentBytes limits the memory of the files that are built, and that their visitors have not read yet.
const maxUnsentBytes = 128 << 20

// MaxFileBytes is the size of the largest export that a server builds.
const MaxFileBytes = 64 << 20

// ExportRefusal returns the page for an export that is too large for a server, as cause says.
func (e *Env) ExportRefusal(cause error) *Error {
	advice := " Choose another format, or save it with “" + e.Executable + " export”, whose limits are higher."
	return NewError(http.StatusRequestEntityTooLarge, "This run cannot be saved here", sentences.Sentence(cause.Error())+advice)
}

// File is a response that equal requests share.
type File struct {
	Name         string // under which a browser saves it; empty: the browser shows it
	Type         string
	CacheControl string // empty: the same as for a page
	Content      []byte
}

// SendBuilt responds with the file that build returns. It calls build as [Build] does.
func (e *Env) SendBuilt(w http.ResponseWriter, r *http.Request, sc *engine.Scenario, build func(*http.Request) (*File, error)) error {
	file, err := Build(e, w, r, sc, build)
	if err != nil {
		return err
	}
	if file.Name != "" {
		w.Header().Set("Content-Disposition", `attachment; filename="`+file.Name+`"`)
	}
	w.Header().Set("Cache-Control", file.CacheControl)
	d := &download{file: file, abort: func() { setWriteTimeout(w, 0) }}
	e.downloads.add(d, maxUnsentBytes)
	defer e.downloads.remove(d)
	e.Send(w, r, http.StatusOK, file.Type, file.Content)
	return nil
}

// A download is a file on its way to one visitor.
type download struct {
	file  *File
	abort func()
}

// downloadList keeps slow readers from filling the memory. It drops them, since waiting for them would delay
// everybody else. The zero value is ready to use.
type downloadList struct {
	mu     sync.Mutex
	active []*download // the newest is last
}

// add aborts the oldest downloads if their files do not fit into limit bytes. The file of d always fits.
func (l *downloadList) add(d *download, limit int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	fits := map[*File]bool{d.file: true}
	size := len(d.file.Content)
	for _, older := range slices.Backward(l.active) {
		if fits[older.file] {
			continue
		}
		if size+len(older.file.Content) > limit {
			older.abort()
			continue
		}
		fits[older.file] = true
		size += len(older.file.Content)
	}
	l.active = append(l.active, d)
}

func (l *downloadList) remove(d *download) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.active = slices.DeleteFunc(l.active, func(other *download) bool { return other == d })
}
