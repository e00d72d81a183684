package input

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
)

// MaxFiles is the largest number of files that an archive or a folder may have.
const MaxFiles = 5000

// ErrTooMany means that an archive or a folder has more than [MaxFiles] files.
var ErrTooMany = fmt.Errorf("it has more than %d files: give only those of the nodes and the days that matter", MaxFiles)

// These errors say why a member of an archive or a folder is not read.
var (
	ErrHidden    = errors.New("it is hidden, or in a hidden folder")
	ErrIrregular = errors.New("it is no regular file")
	ErrLink      = errors.New("it is a link")
	// errAlias is for a link whose target was read. Unlike with ErrLink, no content is lost.
	errAlias = errors.New("it is a link to another file of the archive")
)

// maxNesting allows an archive of archives, one for each host.
const maxNesting = 2

// File is a file without compression, or the reason why it cannot be read.
type File struct {
	Path         string // for a member of an archive, the archive's path followed by the member's
	Content      io.Reader
	Err          error // a clause about "it", the file
	IsCompressed bool  // Content was compressed, so its end has a checksum
	IsArchive    bool  // Err is about a whole archive, of which some members may have been visited
}

// EachFile calls visit with a file or, if the file is a tar or zip archive, with each member except folders. It
// stops at the first error of visit.
//
// An archive is read to its end marker, and its checksums are verified. If it is damaged, a last call of visit
// reports the archive itself. limit is as for [Open], and also bounds the total size of the members. A zip archive
// needs a reader with random access.
func EachFile(ctx context.Context, name string, r io.Reader, limit int64, visit func(File) error) error {
	w := &archiveWalker{ctx: ctx, limit: limit, visit: visit}
	switch archive, err := openZip(r); {
	case err != nil:
		return w.visitBrokenArchive(name, err)
	case archive != nil:
		return w.visitZip(name, archive)
	}
	return w.visitFileOrTar(name, r, 0)
}

// IsHidden reports whether a name is that of a hidden file, or of the folder that macOS adds to archives.
func IsHidden(name string) bool {
	if name == "." || name == ".." {
		return false
	}
	return strings.HasPrefix(name, ".") || name == "__MACOSX"
}

// An archiveWalker calls visit for each file in an archive, and limits the number of files and of
// bytes.
type archiveWalker struct {
	ctx         context.Context
	limit, read int64
	skipped     int64 // bytes that were read only for their checksum
	members     int
	visit       func(File) error
}

func (w *archiveWalker) visitFileOrTar(name string, r io.Reader, depth int) error {
	layers := 0
	content, head, err := unpackAllLayers(r, func(layer io.Reader) io.Reader {
		read := &w.read
		layers++
		if depth == 0 {
			read = new(int64)
		}
		return &guardedReader{ctx: w.ctx, r: layer, read: read, limit: w.limit}
	})
	switch {
	case err != nil:
		return w.visit(File{Path: name, Err: err})
	case !isTar(head) || depth == maxNesting:
		return w.visit(File{Path: name, Content: content, IsCompressed: layers > 1})
	}
	return w.visitTar(name, content, depth)
}

// visitMember visits a member of an archive. member.Path is its path inside the archive.
func (w *archiveWalker) visitMember(archive string, member File, depth int) error {
	name := memberPath(member.Path)
	switch {
	case isInHiddenPath(name):
		return w.visit(File{Path: archive + name, Err: ErrHidden})
	case member.Err != nil:
		return w.visit(File{Path: archive + name, Err: member.Err})
	}
	return w.visitFileOrTar(archive+name, member.Content, depth)
}

// countMember returns an error if one more member exceeds [MaxFiles].
func (w *archiveWalker) countMember(archive string) error {
	w.members++
	if w.members > MaxFiles {
		return fmt.Errorf("%s: %w", archive, ErrTooMany)
	}
	return nil
}

func (w *archiveWalker) visitBrokenArchive(name string, err error) error {
	return w.visit(File{Path: name, Err: Explain(err), IsArchive: true})
}

// memberPath returns the name of a member as a clean path that begins with a slash.
func memberPath(name string) string { return path.Clean("/" + strings.ReplaceAll(name, `\`, "/")) }

func isInHiddenPath(name string) bool { return slices.ContainsFunc(strings.Split(name, "/"), IsHidden) }
