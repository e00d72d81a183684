package recorded

import (
	"context"
	"errors"
	"regexp"
)

// sideFileName matches the names of files that lie beside a model of TLC, but are neither a trace nor a specification:
// its configuration, and the binary copy of a counterexample.
var sideFileName = regexp.MustCompile(`(?i)(?:\.cfg|_TTrace_.*\.bin)$`)

// A sideFilesError is the refusal of files that may open without some side files of TLC.
type sideFilesError struct {
	error
	positions []int
}

func (e *sideFilesError) Unwrap() error { return e.error }

// SideFiles returns the positions of the side files among the files, in ascending order.
func (e *sideFilesError) SideFiles() []int { return e.positions }

// withSideFiles returns the refusal of some files as a [sideFilesError], if they include both side files that cannot
// be read and other files. Otherwise it returns the refusal as it is.
func withSideFiles(ctx context.Context, refusal error, files []File, o Options) error {
	var positions []int
	hasOthers := len(o.Large) > 0
	for i, f := range files {
		if sideFileName.MatchString(f.Name) && !isReadable(ctx, f, o) {
			positions = append(positions, i)
		} else if f.Name != fieldsFileName {
			hasOthers = true
		}
	}
	if ctx.Err() != nil || positions == nil || !hasOthers {
		return refusal
	}
	return &sideFilesError{refusal, positions}
}

// isReadable reports whether a file has a run, or something that is of use beside one.
func isReadable(ctx context.Context, f File, o Options) bool {
	_, err := readCollection(ctx, []File{f}, nil, readOptions{checkMemory: o.CheckMemory})
	_, isOutputOfTLC := errors.AsType[*noTraceError](err)
	return err == nil || isOutputOfTLC || errors.Is(err, errSpecAlone)
}
