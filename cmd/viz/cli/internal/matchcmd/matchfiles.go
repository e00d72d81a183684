package matchcmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/engine"
	"interleave/engine/match"
)

// logFiles reads the files and folders of viz match, each file once.
type logFiles struct {
	*match.Collection
	stdin io.Reader
	seen  map[string]bool // by absolute path
}

// readLogs reads the files and folders named by --as, and the given ones. The name "-" means standard input.
func (o matchOptions) readLogs(ctx context.Context, stdin io.Reader, s *engine.Scenario, paths []string) (*match.Collection, error) {
	all, err := match.Collect(s, 0)
	if err != nil {
		return nil, err
	}
	files := logFiles{all, stdin, map[string]bool{}}
	var folders [][2]string
	for _, word := range o.as {
		owner, path, _ := strings.Cut(word, "=")
		if err := all.CheckOwner(owner); err != nil || path == "" {
			return nil, fmt.Errorf("--as needs a component and its file, as in COMPONENT=FILE, not %.40q: %w", word, all.CheckOwner(""))
		}
		info, err := os.Stat(path)
		switch {
		case strings.HasPrefix(path, "-/"), errors.Is(err, syscall.ENOTDIR), errors.Is(err, fs.ErrNotExist) && path != "-":
			all.Assign(path, owner) // not a file on disk: it may name a part of an archive or of concatenated logs
		case err == nil && info.IsDir():
			folders = append(folders, [2]string{path, owner})
		default:
			files.markIfUnread(path)
			if err := files.readFile(ctx, path, func(text io.Reader) error { return all.Add(ctx, path, owner, text) }); err != nil {
				return nil, err
			}
		}
	}
	// If folders are nested, the inner folder decides who owns its files, so it is read first.
	slices.SortStableFunc(folders, func(a, b [2]string) int { return len(b[0]) - len(a[0]) })
	for _, path := range paths {
		folders = append(folders, [2]string{path, ""})
	}
	for _, f := range folders {
		if err := files.addPath(ctx, f[0], f[1]); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// markIfUnread reports whether a file has not been read yet, and marks it as read.
func (f logFiles) markIfUnread(path string) bool {
	if whole, err := filepath.Abs(path); err == nil {
		path = whole
	}
	isNew := !f.seen[path]
	f.seen[path] = true
	return isNew
}

// addPath adds a file, or each file of a folder, to the collection. owner is the component that
// wrote it, or "" if that is unknown.
func (f logFiles) addPath(ctx context.Context, path, owner string) error {
	if info, err := os.Stat(path); err == nil && info.IsDir() && path != "-" {
		folder, err := os.OpenRoot(path)
		if err != nil {
			return fmt.Errorf("%s cannot be read: %w", path, app.UnwrapOSError(err))
		}
		defer folder.Close()
		return f.AddFolder(ctx, path, owner, folder.FS(), f.markIfUnread)
	}
	if !f.markIfUnread(path) {
		return nil
	}
	return f.readFile(ctx, path, func(text io.Reader) error { return f.OfferNamed(ctx, path, owner, text) })
}

// readFile calls add with the content of a file, or of the standard input.
func (f logFiles) readFile(ctx context.Context, path string, add func(io.Reader) error) error {
	if path == "-" {
		in := interruptibleReader(ctx, f.stdin)
		defer in.Close()
		return add(in)
	}
	file, err := app.OpenFile(path)
	if err != nil {
		return err
	}
	defer file.Close()
	return add(file)
}

// interruptibleReader returns a reader of r that fails when ctx is done, even while a read of r
// blocks. Its goroutine ends only when that read returns.
func interruptibleReader(ctx context.Context, r io.Reader) io.ReadCloser {
	out, in := io.Pipe()
	stop := context.AfterFunc(ctx, func() { in.CloseWithError(ctx.Err()) })
	go func() {
		defer stop()
		_, err := io.Copy(in, r)
		in.CloseWithError(err)
	}()
	return out
}
