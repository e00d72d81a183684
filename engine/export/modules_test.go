package export

import (
	"regexp"
	"testing"

	"interleave/static"
)

// TestSavedScriptsAreWhole fails for an import of a missing file, and for an import or export that Bundle does not know.
func TestSavedScriptsAreWhole(t *testing.T) {
	leftOver := regexp.MustCompile(`(?m)(^|[;{])(import|export)\b.*|\bimport\(.*`)
	for page, script := range map[string]string{"a saved run": offlineScript, "saved notes": notesScript} {
		whole := static.Bundle(script, func(name string) string {
			if readModule(name) == "" {
				t.Errorf("%s imports %s, which is missing", page, name)
			}
			return readModule(name)
		})
		for _, statement := range leftOver.FindAllString(whole, -1) {
			t.Errorf("%s cannot run %s", page, statement)
		}
	}
}
