//go:build !windows

package httpx

import (
	"errors"
	"os"
)

// createTransientFile returns an empty file that disappears when it is closed, or when the process ends in any way. It
// loses its name before anything is written to it.
func createTransientFile() (*os.File, error) {
	file, err := os.CreateTemp("", "viz-upload-")
	if err != nil {
		return nil, err
	}
	if err := os.Remove(file.Name()); err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return file, nil
}
