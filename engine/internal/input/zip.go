package input

import (
	"archive/zip"
	"errors"
	"fmt"
	"io"
	"io/fs"
)

// visitZip visits the members of a zip archive. It continues after a damaged member, and reports the damage at the end.
func (w *archiveWalker) visitZip(name string, archive *zip.Reader) error {
	var damage error
	for _, file := range archive.File {
		if file.Mode().IsDir() && file.UncompressedSize64 == 0 {
			continue
		}
		if err := w.countMember(name); err != nil {
			return err
		}
		content, unread := openZipMember(file)
		err := w.visitMember(name, File{Path: file.Name, Content: content, Err: unread}, 1)
		if err != nil {
			return err
		}
		if unread == nil {
			unread = w.verifyAndClose(content)
		}
		if errors.Is(unread, ErrDamaged) {
			damage = unread
		}
	}
	if damage != nil {
		return w.visitBrokenArchive(name, damage)
	}
	return nil
}

// verifyAndClose reads the rest of a member, since its checksum is compared at the end.
func (w *archiveWalker) verifyAndClose(content io.ReadCloser) error {
	defer content.Close()
	if _, err := io.Copy(io.Discard, &guardedReader{ctx: w.ctx, r: content, read: &w.skipped, limit: w.limit}); err != nil {
		return Explain(err)
	}
	return nil
}

// openZipMember returns the content of a member, or a clause that says why it cannot be read.
func openZipMember(file *zip.File) (io.ReadCloser, error) {
	const encrypted = 1 // a bit of the flags
	switch {
	case file.Mode()&fs.ModeSymlink != 0:
		return nil, ErrLink
	case file.Flags&encrypted != 0:
		return nil, fmt.Errorf("it has a password: %w", ErrPacked)
	}
	content, err := file.Open()
	switch {
	case errors.Is(err, zip.ErrAlgorithm):
		return nil, fmt.Errorf("it is compressed with another method than Deflate: %w", ErrPacked)
	case err != nil:
		return nil, Explain(err)
	}
	return content, nil
}

// openZip opens r as a zip archive. It returns nil and no error unless r begins like one and has
// random access.
func openZip(r io.Reader) (*zip.Reader, error) {
	file, ok := r.(interface {
		io.ReaderAt
		io.Seeker
	})
	if !ok {
		return nil, nil
	}
	var magic [4]byte
	if _, err := file.ReadAt(magic[:], 0); err != nil || string(magic[:]) != "PK\x03\x04" {
		return nil, nil
	}
	size, err := file.Seek(0, io.SeekEnd)
	if err != nil {
		return nil, err
	}
	return zip.NewReader(file, size)
}
