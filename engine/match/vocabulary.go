package match

import (
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/match/logs"
	"interleave/engine/quote"
	"interleave/engine/report/anchor"
	"interleave/engine/symptom"
)

// vocabulary has the lines that a scenario knows: those that its model writes, and its symptoms.
type vocabulary struct {
	forms    knownForms
	symptoms knownForms      // a form for each wording of each symptom
	lines    []*symptom.Line // lines[i] is the symptom of symptoms[i]
	audited  []int           // forms of the model that lines of an audit log stand for
}

// record is a known line of a log.
type record struct {
	component  string
	entry      logs.Entry
	parsedLine               // the matching line of the model; its form is noForm if the line is only a symptom
	symptom    *symptom.Line // nil if the line is not a symptom
	ordinal    int           // the index of the entry in its log; a line that lists several subjects has a record for each
	named      []Value       // the values that the line names; their field Model is empty
}

const noForm = -1

func newVocabulary(s *engine.Scenario) (*vocabulary, error) {
	forms, err := formsFromAnchors(s.Anchors)
	if err != nil {
		return nil, err
	}
	if len(forms) == 0 {
		return nil, fmt.Errorf("the model of %s knows no log lines of its system, so no log can be matched", s.ID)
	}
	v := &vocabulary{forms: forms}
	for _, line := range s.Symptoms.Lines {
		for _, text := range line.Forms {
			v.symptoms = append(v.symptoms, compileForm(strings.Fields(line.Loggers), line.Level, []anchor.Wording{{Text: text}}))
			v.lines = append(v.lines, &line)
		}
		if line.Means == "" {
			continue
		}
		meant, ok := v.modelLineOfAudit(&line, nil)
		if !ok {
			return nil, fmt.Errorf("the symptom %s of %s means %s, which is no line of its anchors", line.Name, s.ID, quote.Input(line.Means))
		}
		v.audited = append(v.audited, meant.form)
	}
	return v, nil
}

// isKnownLine reports whether a line is known.
func (v *vocabulary) isKnownLine(e logs.Entry) bool { return v.parseRecords(e) != nil }

// parseRecords returns what a line says about each subject that it lists, or nil if it is not
// known.
func (v *vocabulary) parseRecords(e logs.Entry) []record {
	texts := []string{e.Text}
	for i, line := range v.lines {
		if line.Split != nil && v.symptoms[i].hasLogger(e.Class) {
			if each := line.Split(e.Text); each != nil {
				texts = each
				break
			}
		}
	}
	var all []record
	for _, text := range texts {
		if r, ok := v.parseRecord(e, text); ok {
			all = append(all, r)
		}
	}
	return all
}

// parseRecord parses text, which is the text of e or its part about one subject. It reports whether the
// scenario knows such a line.
func (v *vocabulary) parseRecord(e logs.Entry, text string) (record, bool) {
	r := record{entry: e, parsedLine: parsedLine{form: noForm}}
	if s, ok := v.symptoms.parseLogLine(e.Class, e.Level, text); ok {
		r.symptom = v.lines[s.form]
		r.named = v.symptoms.namedValues(s)
	}
	if r.symptom != nil && r.symptom.Means != "" {
		r.parsedLine, _ = v.modelLineOfAudit(r.symptom, r.named)
	} else if s, ok := v.forms.parseLogLine(e.Class, e.Level, text); ok {
		r.parsedLine = s
		r.named = append(r.named, v.forms.namedValues(s)...)
	}
	return r, r.symptom != nil || r.form != noForm
}

// modelLineOfAudit returns the line of the model that a line of an audit log with these values
// stands for.
func (v *vocabulary) modelLineOfAudit(line *symptom.Line, values []Value) (parsedLine, bool) {
	level, rest, _ := strings.Cut(line.Means, " ")
	class, text, _ := strings.Cut(rest, ": ")
	for _, value := range values {
		text = strings.ReplaceAll(text, "{"+value.Kind+"}", value.Log)
	}
	if logs.Rank(level) < 0 {
		return parsedLine{form: noForm}, false
	}
	return v.forms.parseLogLine(class, level, text)
}

// namedValues returns the values that a line tells.
func (k knownForms) namedValues(s parsedLine) []Value {
	var all []Value
	for i, kind := range k[s.form].kinds {
		if s.values[i] != "" {
			all = append(all, Value{Kind: kind.name, Log: s.values[i]})
		}
	}
	return all
}

// firstValueOfKind returns the first value of a kind that a line names, or "".
func (r record) firstValueOfKind(kind string) string {
	for _, v := range r.named {
		if v.Kind == kind {
			return v.Log
		}
	}
	return ""
}
