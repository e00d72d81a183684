package openview

import (
	"errors"
	"io"
	"net/http"

	"interleave/engine/export"
	"interleave/engine/recorded"
	"interleave/engine/sentences"
	"interleave/store"
	"interleave/web/internal/httpx"
)

// maxUploadBytes returns the limit for the files and the form around them.
func (h *Handler) maxUploadBytes() int64 {
	const around = 64 << 10
	if h.TakesFiles {
		return recorded.MaxText + around
	}
	return export.MaxRead + around
}

// readUpload returns the files of a form, or else its text.
func readUpload(r *http.Request) (files []recorded.File, err error) {
	const inMemory = 8 << 20
	if err := r.ParseMultipartForm(inMemory); err != nil && !errors.Is(err, http.ErrNotMultipart) {
		return nil, err
	}
	if r.MultipartForm != nil {
		defer r.MultipartForm.RemoveAll() // net/http knows only its own request, and the router copies that
	}
	n, err := httpx.EachFile(r, "file", func(name string, file io.Reader) error {
		content, err := io.ReadAll(file)
		files = append(files, recorded.File{Name: name, Content: content})
		return err
	})
	if n == 0 {
		files = []recorded.File{{Content: []byte(r.FormValue("text"))}}
	}
	return files, err
}

// Open saves the files of another tool, and returns the path of their run.
func (h *Handler) Open(files []recorded.File) (path string, err error) {
	run, err := h.Catalog.Open(files)
	if err != nil {
		return "", err
	}
	return h.Path("/s/" + run.ID), nil
}

// HandleServerInfo names the program, and reports whether it takes files. `viz open` asks this first.
func (h *Handler) HandleServerInfo(w http.ResponseWriter, r *http.Request) {
	h.SendJSON(w, r, http.StatusOK, map[string]any{"program": "interleave", "files": h.TakesFiles}, nil)
}

// HandleUpload takes files from a program, and answers with the link to their run.
func (h *Handler) HandleUpload(w http.ResponseWriter, r *http.Request) {
	path, err := h.receiveUpload(w, r)
	h.SendJSON(w, r, http.StatusCreated, map[string]string{"link": h.FullURL(r, path)}, err)
}

func (h *Handler) receiveUpload(w http.ResponseWriter, r *http.Request) (path string, err error) {
	if !h.TakesFiles {
		return "", httpx.NewError(http.StatusForbidden, "", "This server takes no files.")
	}
	if h.Writes.Take(r) > 0 {
		return "", httpx.NewError(http.StatusTooManyRequests, "", "Many files came from your network. Wait a moment.")
	}
	r.Body = http.MaxBytesReader(w, r.Body, h.maxUploadBytes())
	files, err := readUpload(r)
	if err != nil {
		return "", httpx.NewError(http.StatusBadRequest, "", "The files did not arrive whole, or are too large.")
	}
	if path, err = h.Open(files); err != nil {
		return "", httpx.NewError(uploadErrorStatus(err), "", sentences.Sentence(err.Error()))
	}
	return path, nil
}

// uploadErrorStatus returns the HTTP status for files that cannot be opened or saved.
func uploadErrorStatus(err error) int {
	switch {
	case errors.Is(err, store.ErrFilesFull), errors.Is(err, store.ErrDiskFull):
		return http.StatusInsufficientStorage
	case errors.Is(err, store.ErrAway):
		return http.StatusServiceUnavailable
	}
	return http.StatusBadRequest
}
