package recorded

import (
	"errors"
	"fmt"
	"strings"
)

// MaxText is how much text one file may have.
const MaxText = 64 << 20

// A format is what a kind of file looks like, and how it is read.
type format struct {
	name string
	// is recognizes the kind by content: people rename files and paste parts of them.
	is   func(text string) bool
	read func(text string) (*Trace, error)
}

// formats are tried in order.
var formats = []format{stateGraph, itf, tlcJSON, tlcText, programLog}

// ErrOther is the error about a file of no known kind.
var ErrOther = errors.New("this is no trace of TLC, Apalache or Quint, and no log with one JSON object a line")

// Read reads a file of any known kind. The error is one sentence that says what the file
// is and what to do.
func Read(content []byte) (*Trace, error) {
	t, err := readSparse(content)
	if err != nil {
		return nil, err
	}
	return t.expand()
}

// readSparse is Read, except that the values of a log stay in its journal.
func readSparse(content []byte) (*Trace, error) {
	if len(content) > MaxText {
		return nil, fmt.Errorf("this file has more than %d MiB: leave out states", MaxText>>20)
	}
	text := plain(content)
	if strings.TrimSpace(text) == "" {
		return nil, errors.New("this file is empty: save the output of the checker into it, and open it again")
	}
	for _, f := range formats {
		if f.is(text) {
			t, err := f.read(text)
			if err != nil {
				return nil, err
			}
			return t.whole()
		}
	}
	return nil, ErrOther
}

// Known reports whether a file is of a kind that Read reads, or explains.
func Known(content []byte) bool {
	text := plain(content)
	for _, f := range formats {
		if f.is(text) {
			return true
		}
	}
	return isSpec(text)
}

// whole is the trace with the same variables in each state.
func (t *Trace) whole() (*Trace, error) {
	if len(t.States) == 0 {
		return nil, fmt.Errorf("this file of %s has no states: let the checker print the whole trace", t.Tool)
	}
	if t.journal != nil {
		return t.finishLog()
	}
	at := map[string]int{}
	var names []string
	for _, s := range t.States {
		for _, v := range s.Vars {
			if _, known := at[v.Name]; !known {
				at[v.Name] = len(names)
				names = append(names, v.Name)
			}
		}
	}
	if err := checkSize(len(t.States), len(names)); err != nil {
		return nil, err
	}
	if len(names) == 0 {
		return nil, fmt.Errorf("the states of this file of %s have no variables", t.Tool)
	}
	for i := range t.States {
		s := &t.States[i]
		if len(s.Vars) == len(names) && ordered(s.Vars, names) {
			continue
		}
		vars := make([]Var, len(names))
		for n, name := range names {
			vars[n].Name = name
		}
		for _, v := range s.Vars {
			vars[at[v.Name]].Value = v.Value
		}
		s.Vars = vars
	}
	t.lasting()
	return t, nil
}

func ordered(vars []Var, names []string) bool {
	for i, v := range vars {
		if v.Name != names[i] {
			return false
		}
	}
	return true
}
