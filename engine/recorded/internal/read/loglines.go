package read

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// programLog is the log of somebody's own program. Each JSON object is an event of a process,
// with the values that the process has then.
var programLog = &format{is: isLog, read: func(ctx context.Context, in source) ([]*ParsedTrace, error) {
	in.lines.useBetween(in.text, "") // readLogs keeps a ledger for each of its files
	t, err := readLogs(ctx, []logFile{{document: in.document}}, in.readOptions)
	return []*ParsedTrace{t}, err
}}

// isLog reports whether a text has at least two JSON objects, or one that looks like an event. A run that
// Interleave has saved is not a log.
func isLog(text string) bool {
	s := scanLog(context.Background(), text, 2)
	if len(s.lines) == 0 || len(s.lines) == 1 && !isEvent(s.lines[0].object) {
		return s.tooDeep
	}
	has := func(field string) bool { return trace.NestedField(s.lines[0].object, field).Kind != value.None }
	return !has("scenario") || !has("setup") || !has("digest")
}

// isEvent reports whether an object names an event, and its process or its time.
func isEvent(object value.Value) bool {
	has := func(names []string) bool {
		return slices.ContainsFunc(leafPaths(object, "", 2), func(path string) bool { return trace.ContainsFold(names, trace.LastPathElement(path)) })
	}
	if trace.NestedField(object, "scenario").Kind != value.None || !has(eventNames) {
		return false
	}
	namesWithoutID := processNames[:len(processNames)-1] // "id" may name anything
	return has(namesWithoutID) || has(timeNames)
}

// logFile is the log of some or all processes of a run.
type logFile struct {
	name string // empty if it is the only one
	document
}

// logLine is an object of a log, with the number of the line in which it begins.
type logLine struct {
	number int
	entry  int // its position among the values of the file, if some share a line; else 0
	object value.Value
	file   *logFile

	process  string
	messages []loggedMessage
}

// addLine adds the position of an object, with its file if there are several.
func (f *problemList) addLine(l logLine) {
	switch {
	case l.file.name != "" && l.entry > 0:
		f.addName(fmt.Sprintf("%d (entry %d) of %s", l.number, l.entry, l.file.name))
	case l.file.name != "":
		f.addName(fmt.Sprintf("%d of %s", l.number, l.file.name))
	case l.entry > 0:
		f.inEntries = true
		f.addNumber(l.entry)
	default:
		f.addNumber(l.number)
	}
}

// logScan holds the objects of a log, and the lines that could not be read as they are.
type logScan struct {
	lines    []logLine
	broken   []int // lines that begin an object which cannot be read
	deep     []int // lines whose object is nested too deeply
	repaired problemList
	tooDeep  bool // so is the first object

	streamFrom int         // the line from which on the text is read as a stream of values, or 0
	other      problemList // the values of that stream that are no objects
	ending     string      // a warning about a stream that cannot be read to its end
}

// warnings returns the warnings about the text that was scanned.
func (s *logScan) warnings(d document) []string {
	const noObject = "no JSON object with fields"
	lines := ledger{document: d}
	for _, l := range s.lines {
		lines.use(l.number)
	}
	for _, n := range s.broken {
		lines.enter(n, n, brokenJSON)
	}
	for _, n := range s.deep {
		lines.enter(n, n, tooDeepJSON)
	}
	if s.streamFrom > 0 {
		lines.enter(s.streamFrom, lines.lineAt(len(d.text)), used)
	}
	notices, _ := lines.notices(noObject, nil)
	all := slices.Concat(
		notices,
		s.other.leftOutWarning(noObject),
		s.repaired.formatWarning("Line %s has NaN, Infinity or a trailing comma, which JSON does not allow. It is read all the same.",
			"Lines %s have NaN, Infinity or a trailing comma, which JSON does not allow. They are read all the same."),
	)
	if s.ending != "" {
		all = append(all, s.ending)
	}
	return all
}

// streamStart matches the first line of an array of objects, or of an object over several lines.
var streamStart = regexp.MustCompile(`^(?:\[\s*(?:\{|$)|\{\s*$)`)

// scanLog reads at most limit objects. A log has one in each line, or is one array, or a sequence
// of objects over several lines.
func scanLog(ctx context.Context, text string, limit int) *logScan {
	var byLine logScan
	var stream *logScan
	number := 0
	offset := 0
	for line := range strings.Lines(text) {
		if len(byLine.lines) == limit || byLine.tooDeep || ctx.Err() != nil {
			break
		}
		number++
		trimmed := strings.TrimSpace(line)
		if stream == nil && len(byLine.lines) == 0 && streamStart.MatchString(trace.TruncateLineForMatching(trimmed)) {
			stream = new(byLine)
			stream.streamFrom = number
			stream.readStream(ctx, text[offset:], number, limit)
			// The steps of a saved run have a line each, and must not be read as a log.
			isSavedRun := number == 1 && strings.Contains(trace.TruncateLineForMatching(text), `"revision":`)
			if stream.ending == "" || isSavedRun {
				return stream
			}
		}
		offset += len(line)
		if trimmed != "" {
			byLine.readLine(ctx, trimmed, number)
		}
	}
	if stream != nil && len(stream.lines) >= len(byLine.lines) {
		return stream
	}
	return &byLine
}

// readLine reads the object at the end of a line. A time stamp may stand before it.
func (s *logScan) readLine(ctx context.Context, line string, number int) {
	start := strings.IndexByte(line, '{')
	if start < 0 || !strings.HasPrefix(strings.TrimLeft(line[start+1:], " \t"), `"`) {
		return
	}
	object, rest, err := cutJSON(ctx, line[start:])
	repaired := rest == ","
	if err != nil && !errors.Is(err, errTooDeep) && strings.Contains(line, "}") {
		object, rest, err = cutJSON(ctx, repairJSON(line[start:]))
		repaired = true
	}
	switch {
	case errors.Is(err, errTooDeep) && len(s.lines) == 0:
		s.tooDeep = true
	case errors.Is(err, errTooDeep):
		s.deep = append(s.deep, number)
	case err != nil || rest != "" && rest != ",":
		s.broken = append(s.broken, number)
	default:
		s.lines = append(s.lines, logLine{number: number, object: object})
		if repaired {
			s.repaired.addNumber(number)
		}
	}
}

// repairJSON quotes NaN and Infinity, and removes commas before a closing bracket.
func repairJSON(text string) string {
	var b strings.Builder
	var quotes brackets
	for i := 0; i < len(text); {
		next := min(quotes.skipToken(text, i), len(text))
		word := ""
		if !quotes.inString && strings.IndexByte("+-NI", text[i]) >= 0 {
			word = notANumber.FindString(text[i:min(i+len("-Infinity"), len(text))])
		}
		isComma := !quotes.inString && text[i] == ','
		isTrailingComma := isComma && hasAnyPrefix(strings.TrimLeft(text[next:], " \t\n"), []string{"}", "]"})
		if word != "" {
			b.WriteString(`"` + word + `"`)
			next = i + len(word)
		} else if !isTrailingComma {
			b.WriteString(text[i:next])
		}
		i = next
	}
	return b.String()
}

var notANumber = regexp.MustCompile(`^[+-]?(?:NaN|Infinity|Inf)`)

// readStream reads objects and arrays of objects, whatever their line breaks. text begins in line
// number.
func (s *logScan) readStream(ctx context.Context, text string, number, limit int) {
	before := *s
	line, err := s.decodeStream(ctx, text, number, limit)
	if _, ok := errors.AsType[*json.SyntaxError](err); ok {
		repaired := before
		if later, laterErr := repaired.decodeStream(ctx, repairJSON(text), number, limit); len(repaired.lines) > len(s.lines) || laterErr == nil {
			repaired.repaired.addNumber(line)
			*s = repaired
			line = later
			err = laterErr
		}
	}
	switch {
	case errors.Is(err, errTooDeep) && len(s.lines) == 0:
		s.tooDeep = true
	case errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, io.EOF):
		s.ending = fmt.Sprintf("The file is cut in line %d or after it. Later events are missing.", line)
	case errors.Is(err, errTooDeep):
		s.ending = fmt.Sprintf("The text from line %d on is left out: %v.", line, err)
	case err != nil:
		s.ending = fmt.Sprintf("The text from line %d on is left out: it cannot be read as JSON.", line)
	}
}

// decodeStream returns the line of the first value that it cannot read, with the error.
func (s *logScan) decodeStream(ctx context.Context, text string, number, limit int) (int, error) {
	d := newDecoder(ctx, text)
	counted := 0
	inArray := false
	var starts []int // the line of each value
	var others problemList
	defer func() { s.chooseNumbering(starts, others) }()
	for len(s.lines) < limit {
		next := len(text) - len(strings.TrimLeft(text[d.InputOffset():], ", \t\r\n"))
		number += strings.Count(text[counted:next], "\n")
		counted = next
		var err error
		switch rest := text[next:]; {
		case rest == "" && inArray:
			return number, io.ErrUnexpectedEOF
		case rest == "":
			return number, nil
		case rest[0] == '[' && !inArray, rest[0] == ']':
			_, err = d.Token()
			inArray = !inArray
		default:
			var v value.Value
			starts = append(starts, number)
			if v, err = decodeJSONValue(d, 0); err == nil && len(v.Keys) > 0 {
				s.lines = append(s.lines, logLine{number: number, entry: len(starts), object: v})
			} else if err == nil {
				s.other.addNumber(number)
				others.addNumber(len(starts))
			}
		}
		if err != nil {
			return number, err
		}
	}
	return number, nil
}

// chooseNumbering decides whether warnings locate a value by its line, or by its position among the values.
// Positions are used only if some values begin on the same line. starts has the line of each value, and others has
// the positions of the values that are not objects.
func (s *logScan) chooseNumbering(starts []int, others problemList) {
	if len(slices.Compact(starts)) == len(starts) {
		for i := range s.lines {
			s.lines[i].entry = 0
		}
	} else {
		others.inEntries = true
		s.other = others
	}
}
