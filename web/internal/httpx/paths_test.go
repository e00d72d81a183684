package httpx

import (
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"strings"
	"testing"

	"interleave/store"
)

func TestNoErrorNamesAPath(t *testing.T) {
	write := &fs.PathError{Op: "write", Path: "/srv/private/a", Err: fs.ErrPermission}
	for err, status := range map[error]int{
		fmt.Errorf("not saved: %w: %w", store.ErrDiskFull, write):                    http.StatusInsufficientStorage,
		fmt.Errorf("not saved: %w", write):                                           http.StatusInternalServerError,
		&os.LinkError{Op: "rename", Old: "private", New: "b", Err: fs.ErrPermission}: http.StatusInternalServerError,
	} {
		page := FileError(err)
		off := (&Env{StoreOff: err}).StoreOffReason()
		if page.Status() != status || strings.Contains(page.Error()+off, "private") {
			t.Errorf("%v is shown as %d %q and %q, want the status %d and no path", err, page.Status(), page, off, status)
		}
	}
}
