package httpx

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"mime"
	"mime/multipart"
	"net/http"
	"net/url"
	"os"
)

// This file replaces [http.Request.ParseMultipartForm]. That method gives its temporary files names, so a server that
// is killed would leave its visitors' logs on the disk.

// Limits of a multipart form.
const (
	// MaxPastedText is the number of bytes of text that a visitor may paste. The memory for files comes on top, which
	// leaves room for the other fields, and for the two bytes that a browser sends for each line end.
	MaxPastedText = 10 << 20
	maxFormFiles  = 1000
	maxFormFields = 1000
)

var (
	errTooMuchText = NewError(http.StatusRequestEntityTooLarge, "",
		fmt.Sprintf("This form has more than %d MiB of text. Choose the text as a file.", MaxPastedText>>20))
	errTooManyParts = NewError(http.StatusRequestEntityTooLarge, "",
		fmt.Sprintf("This form has more than %d files or fields. Choose fewer files.", maxFormFiles))
)

// FormFile is a file of an [Upload].
type FormFile struct {
	Name string // without folders
	Path string // in the folder that the visitor chose; it serves only as a name
	Size int64

	Content io.ReaderAt
}

// Open returns a reader of the file, which works until its [Upload] is closed.
func (f *FormFile) Open() *io.SectionReader { return io.NewSectionReader(f.Content, 0, f.Size) }

// Upload holds the files of a form. Those that do not fit into memory share one temporary file, which the operating
// system deletes when the upload is closed or the process ends.
type Upload struct {
	Files map[string][]*FormFile // by field; nil unless the form is multipart

	fileMemory int64 // bytes that are left for files
	textMemory int64 // bytes that are left for fields, and for the names of files
	spool      *os.File
	spooled    int64 // the size of spool
}

// Close deletes the files.
func (u *Upload) Close() {
	if u.spool != nil {
		_ = u.spool.Close() // nobody will read it
	}
}

// readForm reads the files of a request into u, and its other fields into r.Form.
func (u *Upload) readForm(r *http.Request) error {
	fieldsErr := r.ParseForm()
	parts, err := r.MultipartReader()
	if errors.Is(err, http.ErrNotMultipart) {
		return nil // pasted text needs no multipart form, and its valid fields count
	}
	if err != nil {
		return err
	}
	u.Files = map[string][]*FormFile{}
	var files, fields int
	for {
		part, err := parts.NextPart()
		if err == io.EOF { // a wrapped EOF means that the form is cut off
			return fieldsErr
		}
		if err != nil {
			return err
		}
		if part.FileName() == "" {
			fields++
			err = u.readField(part, r.Form)
		} else {
			files++
			err = u.readFile(part)
		}
		switch {
		case err != nil:
			return err
		case u.textMemory < 0:
			return errTooMuchText
		case files > maxFormFiles, fields > maxFormFields:
			return errTooManyParts
		}
	}
}

// readField adds a field to form. It stops reading once the memory for text is exceeded.
func (u *Upload) readField(part *multipart.Part, form url.Values) error {
	text, err := io.ReadAll(io.LimitReader(part, u.textMemory+1))
	u.textMemory -= int64(len(part.FormName()) + len(text))
	if err == nil && u.textMemory >= 0 {
		form.Add(part.FormName(), string(text))
	}
	return err
}

func (u *Upload) readFile(part *multipart.Part) error {
	disposition := part.Header.Get("Content-Disposition")
	u.textMemory -= int64(len(disposition))
	start, err := io.ReadAll(io.LimitReader(part, u.fileMemory+1))
	if err != nil {
		return err
	}
	_, params, _ := mime.ParseMediaType(disposition) // part.FileName has parsed it
	file := &FormFile{Name: part.FileName(), Path: cmp.Or(params["filename"], part.FileName())}
	u.Files[part.FormName()] = append(u.Files[part.FormName()], file)
	if int64(len(start)) > u.fileMemory {
		return u.spoolFile(file, io.MultiReader(bytes.NewReader(start), part))
	}
	file.Size = int64(len(start))
	file.Content = bytes.NewReader(start)
	u.fileMemory -= file.Size
	return nil
}

// spoolFile appends the content of a file to the temporary file.
func (u *Upload) spoolFile(file *FormFile, content io.Reader) (err error) {
	if u.spool == nil {
		if u.spool, err = createTransientFile(); err != nil {
			return err
		}
	}
	file.Size, err = io.Copy(u.spool, content)
	file.Content = io.NewSectionReader(u.spool, u.spooled, file.Size)
	u.spooled += file.Size
	return err
}
