package httpx

import (
	"crypto/rand"
	"os"
	"path/filepath"

	"golang.org/x/sys/windows"
)

// createTransientFile returns an empty file that disappears when it is closed, or when the process ends in any way.
func createTransientFile() (*os.File, error) {
	name := filepath.Join(os.TempDir(), "viz-upload-"+rand.Text())
	return os.OpenFile(name, os.O_RDWR|os.O_CREATE|os.O_EXCL|windows.O_FILE_FLAG_DELETE_ON_CLOSE, 0o600)
}
