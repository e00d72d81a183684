package app

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/agnivade/levenshtein"
)

// OpenFile opens a file that the user named. Its errors are ready to be shown to the user.
func OpenFile(path string) (*os.File, error) {
	info, err := os.Stat(path)
	if err == nil && info.IsDir() {
		return nil, fmt.Errorf("%s is a folder: give the path of a file", path)
	}
	file, err := os.Open(path)
	switch {
	case errors.Is(err, fs.ErrNotExist), err != nil && info == nil && HasWildcard(path): // on Windows, * is an invalid name
		return nil, fmt.Errorf("there is no file %s: give the path of one", path)
	case err != nil:
		return nil, fmt.Errorf("%s cannot be read: %w", path, UnwrapOSError(err))
	}
	return file, nil
}

// UnwrapOSError strips the operation and path from an operating system error.
func UnwrapOSError(err error) error {
	if path, ok := errors.AsType[*fs.PathError](err); ok {
		return path.Err
	}
	if call, ok := errors.AsType[*os.SyscallError](err); ok {
		return call.Err
	}
	return err
}

// DidYouMean returns "did you mean …?" with the known names that resemble input, or the hint if there
// are none.
func DidYouMean(input string, known []string, hint string) string {
	const limit = 3
	found := SimilarNames(input, known)
	if len(found) == 0 || input == "" { // "" is a prefix of every name
		return hint
	}
	return "did you mean " + strings.Join(found[:min(limit, len(found))], " or ") + "?"
}

// SimilarNames returns the known names that begin with input or are within two edits of it, ignoring
// case. At most half of the longer word may change, or "run" would resemble "man".
func SimilarNames(input string, known []string) []string {
	input = strings.ToLower(input)
	return slices.DeleteFunc(slices.Clone(known), func(name string) bool {
		name = strings.ToLower(name)
		maxEdits := min(2, max(len(input), len(name))/2)
		return !strings.HasPrefix(name, input) && levenshtein.ComputeDistance(input, name) > maxEdits
	})
}

func HasWildcard(path string) bool {
	return strings.ContainsAny(strings.TrimPrefix(path, filepath.VolumeName(path)), "*?")
}
