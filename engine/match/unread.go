package match

import (
	"errors"
	"fmt"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"

	"interleave/engine/internal/input"
	"interleave/engine/match/logs"
)

// failedFile is a file from which no log was read.
type failedFile struct {
	path  string
	err   error    // its text is a clause such as "it is empty"
	isLog bool     // by its name or its first lines, it may be a log or an archive of logs
	roles []string // the roles that may have written it; nil means any
}

var errUnreadable = errors.New("it cannot be read")

var (
	packedEnding  = regexp.MustCompile(`(?i)(?:\.(?:gz|bz2|tar|tgz|tbz2?|zip|xz|txz|zstd?|7z))+$`)
	archiveEnding = regexp.MustCompile(`(?i)\.(?:tar|tgz|tbz2?|txz|zip|7z)(?:\.\w+)?$`)
	logEnding     = regexp.MustCompile(`(?i)(?:\.(?:log|out|txt|jsonl?|ndjson|csv|tsv)|^[^.]*)(?:[._ -][\d._t()-]+)?$`)
	// otherLog matches the names of the logs that the JVM and RocksDB write.
	otherLog = regexp.MustCompile(`(?i)(?:^|[._-])gc[._-]|^\d{6,}\.log$`)
)

// failureByName returns a failed file with what its name says about it.
func (all components) failureByName(file string, err error) failedFile {
	base := packedEnding.ReplaceAllString(path.Base(file), "")
	if archiveEnding.MatchString(file) { // It may be named after a host that runs several roles.
		return failedFile{path: file, err: err, isLog: true}
	}
	return failedFile{file, err, logEnding.MatchString(base) && !otherLog.MatchString(base), all.rolesInPath(base)}
}

// examineFailure finds out whether a file that could not be read is damaged, or is something else
// than a log. begun has the streams before the error.
func (all components) examineFailure(f input.File, begun []*stream, err error) failedFile {
	failed := all.failureByName(f.Path, err)
	mayHoldLogs := f.IsArchive && path.Ext(f.Path) != ".jar"
	failed.isLog = failed.isLog || len(begun) > 0 || mayHoldLogs
	for _, s := range begun {
		if role := roleWithMostVotes(s.votes); role != "" && failed.roles != nil {
			failed.roles = append(failed.roles, role)
		}
	}
	isExplained := errors.Is(err, input.ErrDamaged) || errors.Is(err, input.ErrPacked) || errors.Is(err, logs.ErrTooLong)
	if !failed.isLog || f.Err != nil || isExplained {
		return failed
	}
	switch {
	case f.IsCompressed: // Damage may have made garbage of its first lines.
		if _, err := io.Copy(io.Discard, f.Content); err != nil && errors.Is(input.Explain(err), input.ErrDamaged) {
			failed.err = input.Explain(err)
		}
	case packedEnding.MatchString(f.Path):
		failed.err = fmt.Errorf("it does not begin like a %s file, so it is %w", path.Ext(f.Path), input.ErrDamaged)
	case errors.Is(err, input.ErrBinary) && failed.roles != nil && strings.Contains(path.Base(f.Path), ".log"):
		failed.err = fmt.Errorf("%w, so it is %w", input.ErrBinary, input.ErrDamaged)
	}
	return failed
}

func (f failedFile) isDamagedLog() bool { return f.isLog && errors.Is(f.err, input.ErrDamaged) }

// isUnread reports whether the file has content that could not be read, so that it might still show the bug.
func (f failedFile) isUnread() bool {
	kinds := []error{input.ErrDamaged, input.ErrPacked, input.ErrLink, errUnreadable}
	return slices.ContainsFunc(kinds, func(kind error) bool { return errors.Is(f.err, kind) })
}

// refusal returns the error for a file that was needed.
func (f failedFile) refusal() error {
	title := source{file: f.path}.title()
	switch {
	case errors.Is(f.err, input.ErrHidden):
		return fmt.Errorf("%s is not read, because %w: unpack the archive, and name the folder with the logs", title, f.err)
	case f.isUnread(), errors.Is(f.err, logs.ErrTooLong):
		return fmt.Errorf("%s is not read: %w", title, f.err)
	}
	return fmt.Errorf("%s is no log: %w", title, f.err)
}

// leaveOut lists a file with its reason, and remembers whether it could have shown the bug.
func (c *Collection) leaveOut(f failedFile) {
	title := source{file: f.path}.title()
	reason, _, _ := strings.Cut(f.err.Error(), ", as in ")
	c.leftOut = append(c.leftOut, LeftOut{title, reason})
	mayConcernModel := f.roles == nil || slices.ContainsFunc(f.roles, c.model.hasRole)
	isNeeded := f.isLog && f.isUnread() && mayConcernModel
	if c.noLog == nil || isNeeded && c.unread == nil {
		c.noLog = f.refusal()
	}
	if isNeeded {
		c.unread = append(c.unread, title)
	} else if f.isLog && !errors.Is(f.err, input.ErrHidden) {
		c.blank = append(c.blank, f.path)
	}
}
