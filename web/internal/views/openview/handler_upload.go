package openview

import (
	"context"
	"errors"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/export"
	"interleave/engine/recorded"
	"interleave/web/internal/httpx"
)

// Limits of a form, in bytes.
const (
	formOverhead = 64 << 10
	maxTextForm  = export.MaxRead + formOverhead
	maxFilesForm = 2*recorded.MaxText + 2*recorded.MaxSpec // two state graphs and their specifications
)

// errUnreadableForm is the error about a body that is no form, or is cut off.
var errUnreadableForm = httpx.NewError(http.StatusBadRequest, "This form cannot be read", "The files did not arrive whole. Send them again.")

// upload is a form that has arrived. Its large files are on the disk.
type upload struct {
	files []*multipart.FileHeader
	text  string // counts only if there are no files
}

// maxFileBytes returns the limit for one file.
func maxFileBytes(acceptsFiles bool) int64 {
	if acceptsFiles {
		return recorded.MaxText
	}
	return export.MaxRead
}

// receiveUpload reads the body of a request. Call done afterwards, also after an error.
func (h *Handler) receiveUpload(w http.ResponseWriter, r *http.Request) (u upload, done func(), err error) {
	leave, err := h.gate.Enter(r)
	if err != nil {
		return u, func() {}, err
	}
	done = func() {
		if r.MultipartForm != nil {
			_ = r.MultipartForm.RemoveAll() // net/http would do this only for the original request, and the router has copied it
		}
		leave()
	}
	limit := int64(maxTextForm)
	tooLarge := fmt.Sprintf("This file has more than %d MiB. Leave out steps.", export.MaxRead>>20)
	if h.HidesFiles(r) {
		tooLarge = httpx.LocalFilesRefusal
	} else if h.TakesFiles && strings.HasPrefix(r.Header.Get("Content-Type"), "multipart/") {
		limit = maxFilesForm
		tooLarge = fmt.Sprintf("A file may have %d MiB, and all files together %d MiB. Leave out steps, or use viz open.", recorded.MaxText>>20, maxFilesForm>>20)
	}
	inMemory := int64(httpx.SmallUpload)
	if h.IsStatic() { // a browser has no temporary files
		inMemory = limit
	}
	err = httpx.ParseUpload(w, r, limit, inMemory)
	if r.MultipartForm != nil { // browsers send an empty file if none was chosen
		u.files = slices.DeleteFunc(slices.Clone(r.MultipartForm.File["file"]), func(f *multipart.FileHeader) bool { return f.Size == 0 })
	}
	_, overLimit := errors.AsType[*http.MaxBytesError](err)
	switch {
	case overLimit, slices.ContainsFunc(u.files, func(f *multipart.FileHeader) bool { return f.Size > recorded.MaxText }):
		return u, done, httpx.NewError(http.StatusRequestEntityTooLarge, "", tooLarge)
	case errors.Is(err, multipart.ErrMessageTooLarge):
		return u, done, httpx.NewError(http.StatusRequestEntityTooLarge, "", "This form has too much text or too many files. Choose the text as a file, or fewer files.")
	case errors.Is(err, httpx.ErrStalled):
		return u, done, err
	case err != nil && !errors.Is(err, http.ErrNotMultipart): // pasted text needs no multipart form
		return u, done, errUnreadableForm
	}
	u.text = r.FormValue("text")
	return u, done, nil
}

// readFiles returns the files of the form, or else its text.
func (u upload) readFiles() ([]recorded.File, error) {
	if len(u.files) == 0 {
		return []recorded.File{{Content: []byte(u.text)}}, nil
	}
	var files []recorded.File
	for _, header := range u.files {
		file, err := header.Open()
		if err != nil {
			return nil, err
		}
		content := make([]byte, header.Size)
		_, err = io.ReadFull(file, content)
		if err = errors.Join(err, file.Close()); err != nil {
			return nil, err
		}
		files = append(files, recorded.File{Name: header.Filename, Content: content})
	}
	return files, nil
}

// onlyText returns the content of a form that could be a link, a saved run or notes, and otherwise nil.
func (u upload) onlyText() []byte {
	if len(u.files) > 1 || len(u.files) == 1 && u.files[0].Size > maxTextForm {
		return nil
	}
	files, err := u.readFiles()
	if err != nil {
		return nil
	}
	return append([]byte{}, files[0].Content...)
}

// Open saves the files of the server's own user, and returns the path of their run.
func (h *Handler) Open(files []recorded.File) (path string, err error) {
	run, err := h.Catalog.Open(context.Background(), files)
	if err != nil {
		return "", err
	}
	return h.Path("/s/" + run.ID), nil
}

// checkUploadAllowed returns why a request may not upload the files of another tool, or nil.
func (h *Handler) checkUploadAllowed(r *http.Request) error {
	switch {
	case !h.TakesFiles:
		return httpx.NewError(http.StatusForbidden, "", "This server takes no files. Run viz on your own machine, and open the file there.")
	case h.HidesFiles(r):
		return httpx.NewError(http.StatusForbidden, "", httpx.LocalFilesRefusal)
	case h.storedID(r) == "" && h.Writes.Take(r) > 0:
		return httpx.NewError(http.StatusTooManyRequests, "", "Many files came from your network. Wait a moment, and open this one again.")
	}
	return nil
}

// storedID returns the ID under which the worker of a static site has kept the files of a request,
// or "" if they are new. A server takes all files as new ones.
func (h *Handler) storedID(r *http.Request) string {
	if !h.IsStatic() {
		return ""
	}
	return r.URL.Query().Get("stored")
}

// saveUpload reads and saves the files of another tool, and returns their run.
func (h *Handler) saveUpload(r *http.Request, u upload) (*engine.Scenario, error) {
	if id := h.storedID(r); id != "" {
		return h.Catalog.Reopen(r.Context(), id, u.readFiles)
	}
	return h.Catalog.Upload(r.Context(), u.readFiles)
}

// HandleServerInfo names the program, and reports whether it takes files. `viz open` asks this first.
func (h *Handler) HandleServerInfo(w http.ResponseWriter, r *http.Request) {
	h.SendJSON(w, r, http.StatusOK, map[string]any{"program": "interleave", "files": h.AcceptsFiles(r)}, nil)
}

// HandleUpload takes files from a program, and answers with the link to their run.
func (h *Handler) HandleUpload(w http.ResponseWriter, r *http.Request) {
	path, err := h.receiveAndSave(w, r)
	if err != nil {
		httpx.SuggestRetry(w, err)
		err = httpx.FileError(err)
	}
	h.SendJSON(w, r, http.StatusCreated, map[string]string{"link": h.FullURL(r, path)}, err)
}

func (h *Handler) receiveAndSave(w http.ResponseWriter, r *http.Request) (path string, err error) {
	if err := h.checkUploadAllowed(r); err != nil {
		return "", err
	}
	u, done, err := h.receiveUpload(w, r)
	defer done()
	if err != nil {
		return "", err
	}
	run, err := h.saveUpload(r, u)
	if err != nil {
		return "", err
	}
	return h.Path("/s/" + run.ID), nil
}
