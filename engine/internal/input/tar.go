package input

import (
	"archive/tar"
	"bufio"
	"compress/gzip"
	"errors"
	"io"
	"path"
)

// visitTar visits the members of a tar archive, and of those that are appended to it.
func (w *archiveWalker) visitTar(name string, content *bufio.Reader, depth int) error {
	var links []*tar.Header
	visited := map[string]bool{} // files and their folders
	archive := tar.NewReader(endlessReader{content})
	for {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			if err = skipPadding(content); err == nil {
				archive = tar.NewReader(endlessReader{content})
				continue
			}
		}
		switch {
		case errors.Is(err, io.EOF):
			return w.visitLinks(name, links, visited)
		case err != nil:
			return w.visitBrokenArchive(name, err)
		case header.Typeflag == tar.TypeDir, header.Typeflag == tar.TypeXGlobalHeader:
			continue
		}
		if err := w.countMember(name); err != nil {
			return err
		}
		member := File{Path: header.Name, Content: archive}
		switch header.Typeflag {
		case tar.TypeLink, tar.TypeSymlink:
			links = append(links, header)
			continue
		case tar.TypeReg, tar.TypeGNUSparse, tar.TypeCont:
			for at := memberPath(header.Name); !visited[at] && !isInHiddenPath(at); at = path.Dir(at) {
				visited[at] = true
			}
		default:
			member.Err = ErrIrregular
		}
		if err := w.visitMember(name, member, depth+1); err != nil {
			return err
		}
	}
}

// visitLinks reports each link of an archive, and whether its target was visited.
func (w *archiveWalker) visitLinks(archive string, links []*tar.Header, visited map[string]bool) error {
	for _, link := range links {
		target := link.Linkname
		member := File{Path: link.Name, Err: ErrLink}
		if link.Typeflag == tar.TypeSymlink && !path.IsAbs(target) {
			target = path.Join(path.Dir(link.Name), target)
		}
		if visited[memberPath(target)] {
			member.Err = errAlias
		}
		if err := w.visitMember(archive, member, 0); err != nil {
			return err
		}
	}
	return nil
}

// skipPadding skips the zero bytes behind an end marker. It returns io.EOF if nothing follows them
// and the checksum of the stream is right.
func skipPadding(r *bufio.Reader) error {
	for {
		switch c, err := r.ReadByte(); {
		case errors.Is(err, gzip.ErrHeader): // BSD tar also pads behind the checksum.
			return io.EOF
		case err != nil:
			return err
		case c != 0:
			return r.UnreadByte()
		}
	}
}

// An endlessReader returns io.ErrUnexpectedEOF in place of io.EOF. Without it, a tar.Reader returns io.EOF both
// for a truncated archive and for the end marker.
type endlessReader struct{ io.Reader }

func (r endlessReader) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	switch {
	case !errors.Is(err, io.EOF):
		return n, err
	case n == 0 && len(p) > 0:
		return 0, io.ErrUnexpectedEOF
	}
	return n, nil
}
