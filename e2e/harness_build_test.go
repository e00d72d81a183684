//go:build browser

package e2e_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
)

// vizBinary and plainBinary return viz with and without the race detector.
//
// ./check builds both programs, names their folder in VIZ_PROGRAMS, and turns Go's test cache
// off, which does not see the programs that a test starts. Without ./check a test builds its
// program and looks at the source, which the cache does see.
var (
	vizBinary   = sync.OnceValues(func() (string, error) { return built("viz-race", raceDetector) })
	plainBinary = sync.OnceValues(func() (string, error) { return built("viz", false) })
)

func built(name string, race bool) (string, error) {
	if folder := os.Getenv("VIZ_PROGRAMS"); folder != "" {
		return filepath.Join(folder, name), nil
	}
	program := filepath.Join(scratch, name)
	args := []string{"build", "-o", program}
	if race {
		args = append(args, "-race")
	}
	if out, err := exec.Command("go", append(args, vizPackage)...).CombinedOutput(); err != nil {
		return "", fmt.Errorf("building viz: %w\n%s", err, out)
	}
	return program, lookAtSource()
}

const vizPackage = "interleave/cmd/viz"

// ownFiles prints the files of this module that a package is built from, and its folder,
// which changes when a file is added.
const ownFiles = `{{if and .Module .Module.Main}}{{$dir := .Dir}}{{$dir}}
{{range .GoFiles}}{{$dir}}/{{.}}
{{end}}{{range .EmbedFiles}}{{$dir}}/{{.}}
{{end}}{{end}}`

// lookAtSource looks at each file that viz is built from: a change of one makes Go's test
// cache run the tests again.
func lookAtSource() error {
	files, err := exec.Command("go", "list", "-deps", "-f", ownFiles, vizPackage).Output()
	if err != nil {
		return fmt.Errorf("listing the source of viz: %w", err)
	}
	for file := range strings.FieldsFuncSeq(string(files), func(r rune) bool { return r == '\n' }) {
		if _, err := os.Stat(file); err != nil {
			return err
		}
	}
	return nil
}
