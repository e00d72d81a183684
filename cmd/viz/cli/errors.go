package cli

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/engine"
	"interleave/engine/spelling"
)

// flagTypeHints describes the values of each pflag type. Custom flag types return their own
// errors.
var flagTypeHints = map[string]string{"int": "a whole number", "float64": "a number", "duration": "a time like 30s or 24h", "bool": "true, false or nothing"}

// flagError rewrites a parse error of pflag to say what the flag accepts.
func flagError(cmd *cobra.Command, err error) error {
	invalid, ok := errors.AsType[*pflag.InvalidValueError](err)
	if !ok {
		return fmt.Errorf("%w: %s --help lists the flags", err, cmd.CommandPath())
	}
	flag, value := invalid.GetFlag(), invalid.GetValue()
	if takes := flagTypeHints[flag.Value.Type()]; takes != "" {
		return fmt.Errorf("--%s takes %s, not %.40q", flag.Name, takes, value)
	}
	return fmt.Errorf("--%s %.80q: %w", flag.Name, value, errors.Unwrap(err))
}

// readFile reads at most limit bytes of a file that the user named.
func readFile(path string, limit int64) ([]byte, error) {
	file, err := openFile(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	content, err := io.ReadAll(io.LimitReader(file, limit))
	if err != nil {
		return nil, fmt.Errorf("%s cannot be read: %w", path, unwrapOSError(err))
	}
	return content, nil
}

// openFile opens a file that the user named. Its errors are ready to be shown to the user.
func openFile(path string) (*os.File, error) {
	info, err := os.Stat(path)
	if err == nil && info.IsDir() {
		return nil, fmt.Errorf("%s is a folder: give the path of a file", path)
	}
	file, err := os.Open(path)
	switch {
	case errors.Is(err, fs.ErrNotExist), err != nil && info == nil && hasWildcard(path): // Windows calls that an invalid name
		return nil, fmt.Errorf("there is no file %s: give the path of one", path)
	case err != nil:
		return nil, fmt.Errorf("%s cannot be read: %w", path, unwrapOSError(err))
	}
	return file, nil
}

// unwrapOSError strips the operation and path from an operating system error.
func unwrapOSError(err error) error {
	if path, ok := errors.AsType[*fs.PathError](err); ok {
		return path.Err
	}
	if call, ok := errors.AsType[*os.SyscallError](err); ok {
		return call.Err
	}
	return err
}

// didYouMean returns "did you mean …?" with the known names that resemble input, or the hint if there
// are none.
func didYouMean(input string, known []string, hint string) string {
	const limit = 3
	found := similarNames(input, known)
	if len(found) == 0 || input == "" { // "" is a prefix of every name
		return hint
	}
	return "did you mean " + strings.Join(found[:min(limit, len(found))], " or ") + "?"
}

// similarNames returns the known names that begin with input or are within two edits of it, ignoring
// case. At most half of input may change, or "run" would resemble "man".
func similarNames(input string, known []string) []string {
	maxEdits := min(2, len(input)/2)
	input = strings.ToLower(input)
	return slices.DeleteFunc(slices.Clone(known), func(name string) bool {
		name = strings.ToLower(name)
		return !strings.HasPrefix(name, input) && spelling.Distance(input, name) > maxEdits
	})
}

// withSuggestions returns a "did you mean" error if input resembles a known name, and otherwise err.
// kind says what s was searched for: "setup" or "preset".
func withSuggestions(err error, s *engine.Scenario, kind, input string, known []string) error {
	if len(similarNames(input, known)) == 0 {
		return err
	}
	return fmt.Errorf("%s has no %s %s: %s", s.ID, kind, engine.Quote(input), didYouMean(input, known, ""))
}

// unknownEventError returns the error for an event that s lacks, with a suggestion. Event codes are
// so short that all are similar, so it suggests only codes of the same action.
func unknownEventError(s *engine.Scenario, input string) error {
	if slices.ContainsFunc(s.Presets, func(p engine.Preset) bool { return p.Name == input }) {
		return fmt.Errorf("%s has no event %q: did you mean -p %s?", s.ID, input, input)
	}
	if flag := flagForStrayArgument(s, input); flag != "" {
		return fmt.Errorf("%s has no event %.40q: did you mean %s?", s.ID, input, flag)
	}
	action := func(code string) string { return strings.TrimRight(strings.ToLower(code), "0123456789-") }
	var codes, names []string
	for _, e := range s.Events() {
		names = append(names, string(e.Event))
		if action(e.Code) == action(input) {
			codes = append(codes, e.Code)
		}
	}
	return fmt.Errorf("%s has no event %.40q: %s", s.ID, input, didYouMean(input, append(codes, names...), "viz list "+s.ID+" prints them"))
}

// hideSecrets masks in the message the user name and password, or token, of each URL in args. It also
// finds them where an error has quoted only the beginning of the URL.
func hideSecrets(message string, args []string) string {
	for _, arg := range args {
		_, rest, _ := strings.Cut(arg, "://")
		at := strings.LastIndex(rest, "@")
		if at <= 0 {
			continue
		}
		message = strings.ReplaceAll(message, "://"+rest[:at+1], "://xxxxx@")
		for n := at; n > 0; n-- {
			message = strings.ReplaceAll(message, "://"+rest[:n]+`"`, `://xxxxx"`)
		}
	}
	return message
}
