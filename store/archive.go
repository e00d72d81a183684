package store

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"slices"
	"time"
)

// zipFiles returns the files as a zip archive, which people can read without this program.
func zipFiles(ctx context.Context, files []File, now time.Time) ([]byte, error) {
	const piece = 1 << 20 // bytes between two checks of ctx
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for _, f := range files {
		if len(f.Content) > maxFile {
			return nil, fmt.Errorf("%s has more than %d MiB", f.Name, maxFile>>20)
		}
		w, err := z.CreateHeader(&zip.FileHeader{Name: f.Name, Method: zip.Deflate, Modified: now})
		if err != nil {
			return nil, err
		}
		for part := range slices.Chunk(f.Content, piece) {
			if _, err := w.Write(part); err != nil {
				return nil, err
			}
			if err := ctx.Err(); err != nil {
				return nil, err
			}
		}
	}
	if err := z.Close(); err != nil {
		return nil, err
	}
	return b.Bytes(), nil
}

// unzipFiles returns the files of an archive.
func unzipFiles(packed []byte) (files []File, err error) {
	_, err = readArchive(packed, func(f *zip.File, content io.Reader) error {
		b := bytes.NewBuffer(make([]byte, 0, f.UncompressedSize64+bytes.MinRead))
		_, err := b.ReadFrom(content)
		files = append(files, File{f.Name, b.Bytes()})
		return err
	})
	if err != nil {
		return nil, err
	}
	return files, nil
}

// verifyArchive compares each file of an archive with its checksum, and returns their headers.
func verifyArchive(packed []byte) ([]*zip.File, error) {
	return readArchive(packed, func(_ *zip.File, content io.Reader) error {
		_, err := io.Copy(io.Discard, content)
		return err
	})
}

// readArchive calls read for each file of an archive, and returns the files' headers. If a file's checksum is
// wrong, reading its content ends with an error.
func readArchive(packed []byte, read func(f *zip.File, content io.Reader) error) ([]*zip.File, error) {
	z, err := zip.NewReader(bytes.NewReader(packed), int64(len(packed)))
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errDamagedArchive, err)
	}
	for _, f := range z.File {
		if f.UncompressedSize64 > maxFile { // the reader of a file stops at this size
			return nil, fmt.Errorf("%w: it is longer than any file that is stored", errDamagedArchive)
		}
		content, err := f.Open()
		if err == nil {
			err = errors.Join(read(f, content), content.Close())
		}
		if err != nil {
			return nil, fmt.Errorf("%w: %w", errDamagedArchive, err)
		}
	}
	return z.File, nil
}

// archiveMatchesFiles reports whether an archive is undamaged and holds exactly these files.
func archiveMatchesFiles(packed []byte, files []File) bool {
	headers, err := verifyArchive(packed)
	return err == nil && slices.EqualFunc(headers, files, func(h *zip.File, f File) bool {
		return h.Name == f.Name && h.UncompressedSize64 == uint64(len(f.Content)) && h.CRC32 == crc32.ChecksumIEEE(f.Content)
	})
}

// describeArchive returns the size, the date and the file names of an archive.
func describeArchive(id string, packed io.ReaderAt, size int64, saved time.Time) Kept {
	k := Kept{ID: id, Bytes: size, Saved: saved}
	if z, err := zip.NewReader(packed, size); err == nil {
		for _, f := range z.File {
			k.Names = append(k.Names, f.Name)
		}
	}
	return k
}
