package match

import (
	"context"
	"fmt"
	"io/fs"
	"path"
	"path/filepath"

	"interleave/engine/internal/input"
)

// AddFolder offers each file below a folder that is not hidden, and that isWanted accepts by its path.
// name is the path of the folder. It follows no link, so it stays in the folder.
func (c *Collection) AddFolder(ctx context.Context, name, owner string, folder fs.FS, isWanted func(path string) bool) error {
	var files []string
	err := fs.WalkDir(folder, ".", func(inner string, entry fs.DirEntry, err error) error {
		reason := ""
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case err != nil:
			reason = "it cannot be read"
		case input.IsHidden(path.Base(inner)) && entry.IsDir():
			return fs.SkipDir
		case input.IsHidden(path.Base(inner)), entry.IsDir():
		case entry.Type()&fs.ModeSymlink != 0:
			reason = "it is a link"
		case !entry.Type().IsRegular():
			reason = "it is no regular file"
		default:
			files = append(files, inner)
		}
		if reason != "" {
			c.leftOut = append(c.leftOut, LeftOut{filepath.Join(name, inner), reason})
		}
		if len(files)+len(c.leftOut) > input.MaxFiles {
			return fmt.Errorf("%s: %w", name, input.ErrTooMany)
		}
		return nil
	})
	if err == nil && len(files) == 0 && c.noLog == nil {
		c.noLog = fmt.Errorf("%s has no regular file that can be read, and links in it are not followed: name the files", name)
	}
	for i := 0; err == nil && i < len(files); i++ {
		if whole := filepath.Join(name, files[i]); isWanted(whole) {
			err = c.addFileIfLog(ctx, whole, owner, folder, files[i])
		}
	}
	return err
}

// addFileIfLog offers a file of a folder to the collection. If the file cannot be opened, it is
// recorded as left out.
func (c *Collection) addFileIfLog(ctx context.Context, name, owner string, folder fs.FS, inner string) error {
	file, err := folder.Open(inner)
	if err != nil {
		c.leftOut = append(c.leftOut, LeftOut{name, "it cannot be read"})
		return nil
	}
	defer file.Close()
	return c.Offer(ctx, name, owner, file)
}
