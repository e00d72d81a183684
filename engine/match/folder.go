package match

import (
	"context"
	"fmt"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"interleave/engine/internal/input"
)

// AddFolder offers each file below a folder that is not hidden, and that isWanted accepts by its path.
// name is the path of the folder. It follows no link, so it stays in the folder.
func (c *Collection) AddFolder(ctx context.Context, name, owner string, folder fs.FS, isWanted func(path string) bool) error {
	var files []string
	isFirst := c.noLog == nil
	err := fs.WalkDir(folder, ".", func(inner string, entry fs.DirEntry, err error) error {
		var reason error
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case err != nil:
			reason = errUnreadable
		case input.IsHidden(path.Base(inner)) && entry.IsDir():
			return fs.SkipDir
		case input.IsHidden(path.Base(inner)), entry.IsDir(): // neither read nor listed as left out
		case entry.Type()&fs.ModeSymlink != 0:
			reason = input.ErrLink
			if isTargetRead(folder, inner) {
				c.leftOut = append(c.leftOut, LeftOut{filepath.Join(name, inner), reason.Error()})
				reason = nil
			}
		case !entry.Type().IsRegular():
			reason = input.ErrIrregular
		default:
			files = append(files, inner)
		}
		if reason != nil {
			c.leaveOut(c.model.failureByName(filepath.Join(name, inner), reason))
		}
		if len(files)+len(c.leftOut) > input.MaxFiles {
			return fmt.Errorf("%s: %w", name, input.ErrTooMany)
		}
		return nil
	})
	if err == nil && len(files) == 0 && isFirst {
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
		c.leaveOut(c.model.failureByName(name, errUnreadable))
		return nil
	}
	defer file.Close()
	return c.Offer(ctx, name, owner, file)
}

// isTargetRead reports whether a link leads to something in the folder that is not hidden.
func isTargetRead(folder fs.FS, link string) bool {
	target, err := fs.ReadLink(folder, link)
	if err != nil || filepath.IsAbs(target) {
		return false
	}
	target = path.Join(path.Dir(link), filepath.ToSlash(target))
	_, err = fs.Stat(folder, target)
	return err == nil && !slices.ContainsFunc(strings.Split(target, "/"), input.IsHidden)
}
