package match

import (
	"cmp"
	"slices"

	"interleave/engine/symptom"
)

// diagnose returns the gravest answer for the lines, and the subject that it is about.
func (l *Lines) diagnose() (subject string, worst symptom.Diagnosis) {
	guide := l.scenario.Symptoms
	switch {
	case len(l.records) == 0:
		return "", symptom.Diagnosis{
			Answer: symptom.NoSign, Reason: "No line is one that " + l.scenario.ID + " knows.",
			Advice: "Check that these are the logs of the right nodes. viz anchors " + l.scenario.ID + " lists the known lines.",
		}
	case guide.Diagnose == nil:
		return "", symptom.Diagnosis{
			Answer: symptom.Maybe, Reason: "The model knows some of these lines, but the report does not say which ones show its bug.",
			Advice: "Compare the run with the report.",
		}
	}
	var given []string
	for _, w := range l.written {
		given = append(given, w.Component)
	}
	seen := map[string][]symptom.Seen{}
	for _, r := range l.records {
		if r.symptom == nil {
			continue
		}
		name := ""
		if names := r.subjectsOfKind(guide.Subject); names != nil {
			name = names[0]
		}
		seen[name] = append(seen[name], l.toSymptomLine(r))
	}
	for i, s := range append(l.rankedSubjects(guide.Subject), Subject{}) {
		d := guide.Diagnose(symptom.Evidence{Subject: s.Name, Lines: seen[s.Name], Logs: given})
		if i == 0 || compareGravity(d, worst) > 0 {
			subject, worst = s.Name, d
		}
	}
	return subject, worst
}

// compareGravity orders diagnoses from the least suspicious to the most.
func compareGravity(a, b symptom.Diagnosis) int {
	answers := []symptom.Answer{symptom.NoSign, symptom.Maybe, symptom.Bug}
	grounds := func(d symptom.Diagnosis) int {
		switch {
		case len(d.Lines) == 0:
			return 0
		case d.Weak:
			return 1
		}
		return 2
	}
	return cmp.Or(cmp.Compare(slices.Index(answers, a.Answer), slices.Index(answers, b.Answer)), cmp.Compare(grounds(a), grounds(b)))
}

// toSymptomLine converts a known line to the form in which a report's guide gets it.
func (l *Lines) toSymptomLine(r record) symptom.Seen {
	values := map[string]string{}
	for _, v := range slices.Backward(r.named) { // the first of a kind counts
		values[v.Kind] = v.Log
	}
	e := r.entry
	return symptom.Seen{
		Name: r.symptom.Name, Component: r.component, Node: l.scenario.TitleOf(r.component),
		File: e.File, Number: e.Line, At: e.At, Text: e.Text, Cause: e.Cause, Audit: e.IsAudit(), Values: values,
	}
}

// isQuotedByDiagnosis reports whether the diagnosis quotes a line as its evidence.
func (l *Lines) isQuotedByDiagnosis(r record) bool {
	return r.symptom != nil && slices.ContainsFunc(l.diagnosis.Lines, func(s symptom.Seen) bool {
		return s.Number == r.entry.Line && s.Component == r.component && s.File == r.entry.File && s.Text == r.entry.Text
	})
}
