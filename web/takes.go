package web

import (
	"errors"
	"net/http"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/engine/sentences"
	"interleave/store"
)

// Open opens files of another tool, as a visitor does who uploads them, and gives the
// address of their run: its link, if the site has a Base.
func (s *site) Open(files []recorded.File) (path string, err error) {
	run, err := s.opened.add(files)
	if err != nil {
		return "", err
	}
	return s.Path("/s/" + run.ID), nil
}

// Hold shows a scenario that was made of files too large to be kept, and gives its address.
func (s *site) Hold(run *engine.Scenario) (path string) {
	s.opened.keep(run, true)
	return s.Path("/s/" + run.ID)
}

// describeServer names the program, and reports whether it takes files. `viz open` asks this first.
func (s *site) describeServer(w http.ResponseWriter, r *http.Request) {
	s.sendJSON(w, r, http.StatusOK, map[string]any{"program": "interleave", "files": s.TakesFiles}, nil)
}

// receiveFiles takes files from a program, and answers with the link to their run.
func (s *site) receiveFiles(w http.ResponseWriter, r *http.Request) {
	path, err := s.receive(w, r)
	s.sendJSON(w, r, http.StatusCreated, map[string]string{"link": s.fullURL(r, path)}, err)
}

func (s *site) receive(w http.ResponseWriter, r *http.Request) (path string, err error) {
	if !s.TakesFiles {
		return "", &wrong{status: http.StatusForbidden, sentence: "This server takes no files."}
	}
	if s.storing.wait(r) > 0 {
		return "", &wrong{status: http.StatusTooManyRequests, sentence: "Many files came from your network. Wait a moment."}
	}
	r.Body = http.MaxBytesReader(w, r.Body, s.mostUpload())
	files, err := uploaded(r)
	if err != nil {
		return "", &wrong{status: http.StatusBadRequest, sentence: "The files did not arrive whole, or are too large."}
	}
	if path, err = s.Open(files); err != nil {
		return "", &wrong{status: refused(err), sentence: sentences.Sentence(err.Error())}
	}
	return path, nil
}

// refused is the status for files that cannot be opened or kept.
func refused(err error) int {
	switch {
	case errors.Is(err, store.ErrFilesFull), errors.Is(err, store.ErrDiskFull):
		return http.StatusInsufficientStorage
	case errors.Is(err, store.ErrAway):
		return http.StatusServiceUnavailable
	}
	return http.StatusBadRequest
}
