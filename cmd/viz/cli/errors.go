package cli

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/engine"
)

// flagValues say what a flag takes, by its type in pflag. Flags with a type of
// this program have errors of their own.
var flagValues = map[string]string{"int": "a whole number", "float64": "a number", "duration": "a time like 30s or 24h", "bool": "true, false or nothing"}

// wrongFlag rewrites what pflag says about a wrong flag.
func wrongFlag(cmd *cobra.Command, err error) error {
	invalid, ok := errors.AsType[*pflag.InvalidValueError](err)
	if !ok {
		return fmt.Errorf("%w: %s --help lists the flags", err, cmd.CommandPath())
	}
	flag, value := invalid.GetFlag(), invalid.GetValue()
	if takes := flagValues[flag.Value.Type()]; takes != "" {
		return fmt.Errorf("--%s takes %s, not %.40q", flag.Name, takes, value)
	}
	return fmt.Errorf("--%s %.80q: %w", flag.Name, value, errors.Unwrap(err))
}

// readFile reads at most so many bytes of a file that a user has named.
func readFile(path string, most int64) ([]byte, error) {
	file, err := openFile(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	content, err := io.ReadAll(io.LimitReader(file, most))
	if err != nil {
		return nil, fmt.Errorf("%s cannot be read: %w", path, cause(err))
	}
	return content, nil
}

// openFile opens a file that a user has named.
func openFile(path string) (*os.File, error) {
	info, err := os.Stat(path)
	if err == nil && info.IsDir() {
		return nil, fmt.Errorf("%s is a folder: give the path of a file", path)
	}
	file, err := os.Open(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("there is no file %s: give the path of one", path)
	case err != nil:
		return nil, fmt.Errorf("%s cannot be read: %w", path, cause(err))
	}
	return file, nil
}

// cause is the reason that the system gives, without the name of the call.
func cause(err error) error {
	if path, ok := errors.AsType[*fs.PathError](err); ok {
		return path.Err
	}
	if call, ok := errors.AsType[*os.SyscallError](err); ok {
		return call.Err
	}
	return err
}

// suggestion names known words that are spelled like a wrong one. If there are
// none, it says where to look.
func suggestion(wrong string, known []string, look string) string {
	const most = 3
	found := near(wrong, known)
	if len(found) == 0 || wrong == "" { // all are near to ""
		return look
	}
	return "did you mean " + strings.Join(found[:min(most, len(found))], " or ") + "?"
}

// near lists the known words that cobra would suggest if they were commands.
func near(wrong string, known []string) []string {
	c := &cobra.Command{SuggestionsMinimumDistance: 2}
	for _, name := range known {
		c.AddCommand(&cobra.Command{Use: name, Run: func(*cobra.Command, []string) {}})
	}
	return c.SuggestionsFor(wrong)
}

// nearer adds names to the error about an unknown setup or preset, if any are near.
func nearer(err error, s *engine.Scenario, what, wrong string, known []string) error {
	if len(near(wrong, known)) == 0 {
		return err
	}
	return fmt.Errorf("%s has no %s %s: %s", s.ID, what, engine.Quote(wrong), suggestion(wrong, known, ""))
}

// unknownEvent is the error of an event that a report does not have. All codes
// are short and so look alike: it suggests only codes of the same action.
func unknownEvent(s *engine.Scenario, wrong string) error {
	action := func(code string) string { return strings.TrimRight(strings.ToLower(code), "0123456789-") }
	var codes, names []string
	for _, e := range s.Events() {
		names = append(names, string(e.Event))
		if action(e.Code) == action(wrong) {
			codes = append(codes, e.Code)
		}
	}
	return fmt.Errorf("%s has no event %.40q: %s", s.ID, wrong, suggestion(wrong, append(codes, names...), "viz list "+s.ID+" prints them"))
}
