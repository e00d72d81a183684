package recorded

import (
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"interleave/engine/value"
)

// tlcText is what TLC prints: plain, with -tool, and with -difftrace.
var tlcText = format{name: "TLC", is: isTLCText, read: readTLCText}

var (
	// heading begins a state. With -tool there is no "State" in front of the number.
	heading = regexp.MustCompile(`(?m)^(.*?)(?:State )?(\d+): (<.*>|Stuttering|Back to state: <.*>|Back to state)[ \t]*$`)
	back    = regexp.MustCompile(`^Back to state (\d+)(?:: (<.*>))?$`)
	// variable begins the value of one.
	variable = regexp.MustCompile(`^[ \t]*(?:/\\ )?([\pL_][\pL\pN_!]*) = (.*)$`)
	finished = regexp.MustCompile(`(?m)^.*?(?:Model checking completed\. No error has been found\.|No error has been found)`)
	running  = regexp.MustCompile(`(?m)^.*?(TLC2 Version|Running (?:breadth-first|depth-first|Random)|@!@!@STARTMSG|Computing initial states)`)
	envelope = regexp.MustCompile(`^@!@!@(?:START|END)MSG .*@!@!@$`)
)

func isTLCText(text string) bool {
	return heading.MatchString(text) || running.MatchString(text) || initial.MatchString(text)
}

func readTLCText(text string) (*Trace, error) {
	first := heading.FindStringSubmatch(text)
	if first == nil && initial.MatchString(text) {
		return ofInitial(text)
	}
	if first == nil {
		if finished.MatchString(text) {
			return nil, errors.New("TLC found no error in this run, so there is no trace to open")
		}
		return nil, errors.New("this output of TLC has no trace: it may be cut, or TLC stopped before it found an error")
	}
	r := tlcReader{trace: &Trace{Tool: "TLC", Loop: -1}, values: cache{}}
	for line := range strings.SplitSeq(unwrapped(text, first[1]), "\n") {
		if err := r.line(line); err != nil {
			return nil, err
		}
		if r.over {
			break
		}
	}
	if err := r.close(); err != nil {
		return nil, err
	}
	if len(r.trace.States) == 0 {
		return nil, errors.New("this output of TLC cannot be read line by line: copy it anew, from \"State 1\" on")
	}
	r.trace.More = r.further(text)
	return r.trace, nil
}

// cache has values by their text.
type cache map[string]value.Value

// tlcReader reads the output of TLC line by line.
type tlcReader struct {
	trace  *Trace
	inside bool // of a state
	name   string
	text   strings.Builder // of the variable that is read
	values cache
	varAt  map[string]int // the position of each variable in the last state
	over   bool           // the run is read
}

func (r *tlcReader) line(line string) error {
	line = strings.TrimRight(line, " \t")
	switch {
	case strings.HasPrefix(line, `/\ `): // as most lines do
	case envelope.MatchString(line):
		return r.end()
	default:
		if m := back.FindStringSubmatch(line); m != nil {
			return r.goesBack(m[1], m[2])
		}
		if m := heading.FindStringSubmatch(line); m != nil && m[1] == "" {
			return r.begin(m[2], m[3])
		}
	}
	switch name, text, ok := r.assignment(line); {
	case !r.inside:
		r.says(line)
		return nil
	case line == "" || line == "```":
		return r.end()
	case ok:
		if err := r.variable(); err != nil {
			return err
		}
		r.name = name
		r.text.WriteString(text)
	case r.name == "":
		return r.end()
	default:
		r.text.WriteString("\n" + line)
	}
	return nil
}

// assignment reads "/\ name = value". A specification with a single variable has no /\.
func (r *tlcReader) assignment(line string) (name, text string, ok bool) {
	rest, marked := strings.CutPrefix(line, `/\ `)
	if marked {
		name, text, ok = strings.Cut(rest, " = ")
		if ok && strings.IndexByte(name, ' ') < 0 {
			return name, text, true
		}
	}
	m := variable.FindStringSubmatch(line)
	if m == nil || !marked && r.name != "" && !strings.HasPrefix(strings.TrimLeft(line, " \t"), `/\ `) {
		return "", "", false
	}
	return m[1], m[2], true
}

// begin begins a state, or ends the run.
func (r *tlcReader) begin(number, what string) error {
	if err := r.end(); err != nil {
		return err
	}
	n, err := strconv.Atoi(number)
	if err != nil {
		return fmt.Errorf("%s is no number of a state", number)
	}
	switch {
	case what == "Stuttering":
		r.trace.Ends, r.over = Stuttering, true
		return nil
	case strings.HasPrefix(what, "Back to state"):
		return r.goesBack(number, strings.TrimPrefix(strings.TrimPrefix(what, "Back to state"), ": "))
	case len(r.trace.States) > 0 && n <= r.trace.States[len(r.trace.States)-1].Number:
		r.over = true // another run of the same file
		return nil
	}
	s := State{Number: n, Action: actionOf(what)}
	if last := len(r.trace.States); last > 0 { // -difftrace prints what has changed
		if err := checkSize(last, len(r.varAt)); err != nil {
			return err
		}
		s.Vars = append(s.Vars, r.trace.States[last-1].Vars...)
	} else {
		r.varAt = map[string]int{}
	}
	r.trace.States = append(r.trace.States, s)
	r.inside = true
	return nil
}

// goesBack ends the run in a state that it has been in.
func (r *tlcReader) goesBack(number, action string) error {
	if err := r.end(); err != nil {
		return err
	}
	for i, s := range r.trace.States {
		if strconv.Itoa(s.Number) == number {
			r.trace.Ends, r.trace.Loop, r.over = Looping, i, true
			r.trace.Back = actionOf(action)
			return nil
		}
	}
	return fmt.Errorf("the run goes back to state %s, and this text does not have that state: copy it from \"State 1\" on", number)
}

// variable keeps the variable that was read.
func (r *tlcReader) variable() error {
	if r.name == "" {
		return nil
	}
	text := r.text.String()
	r.text.Reset()
	v, known := r.values[text] // most values of a state are those of the one before
	if !known {
		var err error
		if v, err = value.Parse(text); err != nil {
			return fmt.Errorf("the value of %s in state %d is cut or cannot be read: %w", r.name, r.last().Number, err)
		}
		r.values[text] = v
	}
	s := r.last()
	if i, ok := r.varAt[r.name]; ok {
		s.Vars[i].Value, r.name = v, ""
		return nil
	}
	r.varAt[r.name] = len(s.Vars)
	s.Vars, r.name = append(s.Vars, Var{r.name, v}), ""
	return nil
}

func (r *tlcReader) last() *State { return &r.trace.States[len(r.trace.States)-1] }

// end ends a state.
func (r *tlcReader) end() error {
	if !r.inside {
		return nil
	}
	err := r.variable()
	r.inside = false
	return err
}

func (r *tlcReader) close() error {
	if err := r.end(); err != nil {
		return err
	}
	r.trace.Module = r.trace.module()
	if r.trace.Finding.Kind == Deadlock {
		r.trace.Ends = Deadlocked
	}
	return nil
}

// further counts the other runs of a text, as -continue prints them.
func (r *tlcReader) further(text string) int {
	return max(0, strings.Count(text, ": <Initial predicate>")-1)
}
