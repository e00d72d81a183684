package input

import (
	"archive/tar"
	"archive/zip"
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"strings"
)

// MaxFiles is the largest number of files that an archive or a folder may have.
const MaxFiles = 5000

// ErrTooMany means that an archive or a folder has more than [MaxFiles] files.
var ErrTooMany = fmt.Errorf("it has more than %d files: give only those of the nodes and the days that matter", MaxFiles)

// maxNesting allows an archive of archives, one for each host.
const maxNesting = 2

// File is a file without compression, or the reason why it cannot be read.
type File struct {
	Path    string // of a member of an archive: that of the archive, and its own
	Content io.Reader
	Err     error // a clause about "it", the file
}

// EachFile calls visit with a file or, if it is a tar or zip archive, with each of its regular files
// that is not hidden. It stops at the first error of visit. limit is as for [Open], and also bounds
// all members of an archive together. A zip archive needs a reader with random access.
func EachFile(ctx context.Context, name string, r io.Reader, limit int64, visit func(File) error) error {
	w := &archiveWalker{ctx: ctx, limit: limit, visit: visit}
	if archive := openZip(r); archive != nil {
		return w.visitZip(name, archive)
	}
	return w.visitFileOrTar(name, r, 0)
}

// IsHidden reports whether a name is that of a hidden file, or of the folder that macOS adds to archives.
func IsHidden(name string) bool {
	return strings.HasPrefix(name, ".") && name != "." && name != ".." || name == "__MACOSX"
}

// An archiveWalker calls visit for each file in an archive, and limits the number of files and of
// bytes.
type archiveWalker struct {
	ctx         context.Context
	limit, read int64
	members     int
	visit       func(File) error
}

func (w *archiveWalker) visitFileOrTar(name string, r io.Reader, depth int) error {
	content, head, err := unpackAllLayers(r, func(layer io.Reader) io.Reader {
		read := &w.read
		if depth == 0 {
			read = new(int64)
		}
		return &guardedReader{ctx: w.ctx, r: layer, read: read, limit: w.limit}
	})
	switch {
	case err != nil:
		return w.visit(File{Path: name, Err: err})
	case !isTar(head) || depth == maxNesting:
		return w.visit(File{Path: name, Content: content})
	}
	for archive := tar.NewReader(content); ; {
		member, err := archive.Next()
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return w.visit(File{Path: name, Err: Explain(err)})
		case member.Typeflag == tar.TypeReg:
			if err := w.visitMember(name, member.Name, archive, depth+1); err != nil {
				return err
			}
		}
	}
}

func (w *archiveWalker) visitMember(archive, name string, r io.Reader, depth int) error {
	if w.members++; w.members > MaxFiles {
		return fmt.Errorf("%s: %w", archive, ErrTooMany)
	}
	name = path.Clean("/" + strings.ReplaceAll(name, `\`, "/"))
	for part := range strings.SplitSeq(name, "/") {
		if IsHidden(part) {
			return nil
		}
	}
	return w.visitFileOrTar(archive+name, r, depth)
}

func (w *archiveWalker) visitZip(name string, archive *zip.Reader) error {
	for _, member := range archive.File {
		if !member.Mode().IsRegular() {
			continue
		}
		content, err := member.Open()
		if err != nil {
			err = w.visit(File{Path: name + "/" + member.Name, Err: Explain(err)})
		} else {
			err = w.visitMember(name, member.Name, content, 1)
			_ = content.Close() // it was read
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// openZip opens r as a zip archive. It returns nil unless r is an intact one with random access.
func openZip(r io.Reader) *zip.Reader {
	file, ok := r.(interface {
		io.ReaderAt
		io.Seeker
	})
	var magic [4]byte
	if !ok {
		return nil
	}
	if _, err := file.ReadAt(magic[:], 0); err != nil || string(magic[:]) != "PK\x03\x04" {
		return nil
	}
	size, err := file.Seek(0, io.SeekEnd)
	if _, back := file.Seek(0, io.SeekStart); err != nil || back != nil {
		return nil
	}
	archive, _ := zip.NewReader(file, size) // a damaged one is refused as a file
	return archive
}
