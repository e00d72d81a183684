package enginetest

import (
	"io/fs"
	"slices"

	"interleave/engine"
	"interleave/engine/report/mutants"
)

// lintWarnings describes what has no effect in a report and its folder.
func lintWarnings(folder fs.FS, s *engine.Scenario) []string {
	var warnings []string
	_ = engine.CatchPanic(func() { // the other checks report a panic
		warnings = slices.Concat(s.Oversights(), untriedActionWarnings(s), eventKindWarnings(s))
	})
	for _, name := range unembeddedFiles(folder, s) {
		warnings = append(warnings, "The program does not have "+name+": name it after //go:embed, and pass those files to kit.Report.")
	}
	return warnings
}

// untriedActionWarnings names each action that is absent from all setups in which tests search or replay.
func untriedActionWarnings(s *engine.Scenario) (warnings []string) {
	setups := declaredSetups(s)
	notes, _ := mutants.ReadNotes(s) // the test of mutants reports a mistake
	for _, noted := range notes.Setups {
		setups = append(setups, noted.Setup)
	}
	isSettled := map[string]bool{}
	for _, setup := range setups {
		for _, e := range setup.Machine().Events() {
			isSettled[e.Action] = isSettled[e.Action] || e.Absent == ""
		}
	}
	for _, e := range s.Events() {
		if !isSettled[e.Action] {
			isSettled[e.Action] = true
			const remedy = ": add one that has, so that a test tries it."
			warnings = append(warnings, "No named setup, preset or setup in mutants.txt has the action "+e.Action+remedy)
		}
	}
	return warnings
}

// unembeddedFiles returns the files of a report's folder whose text the scenario lacks.
func unembeddedFiles(folder fs.FS, s *engine.Scenario) (names []string) {
	for name, text := range map[string]string{
		"answer.txt": s.AnswerText, "claims.txt": s.ClaimsText, "compared.txt": s.Compared, "mutants.txt": s.Mutants,
		"verdicts.txt": s.Verdicts, "verdicts-report.txt": s.ReportVerdicts, "verdicts-abstract.txt": s.AbstractVerdicts,
	} {
		if onDisk, _ := fs.ReadFile(folder, name); len(onDisk) > 0 && text == "" {
			names = append(names, name)
		}
	}
	if _, err := fs.Stat(folder, "stories"); err == nil && s.Stories == nil {
		names = append(names, "stories")
	}
	slices.Sort(names)
	return names
}
