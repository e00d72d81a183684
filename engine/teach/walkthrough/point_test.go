package walkthrough_test

import "testing"

func TestPointingAndVersusMistakes(t *testing.T) {
	const versus = "{{versus A | B | under patched}}"
	for line, isValid := range map[string]bool{
		"{{outlines om1 Table cache}}":         true,
		"{{outlines om9 Table cache}}":         false,
		"{{at Table cache: caches}}":           true,
		"{{at om*/applied: indexes}}":          true,
		"{{at om1/applied om1/none: indexes}}": false,
		"{{at om1/applied}}":                   false,
		"{{strips report 15 | Try}}":           true,
		versus:                                 true,
		versus + "\n" + versus:                 false,
		"{{versus A | under patched}}":         false,
		"{{versus A | B | under none}}":        false,
	} {
		if _, err := read("## Title\n\n" + line + "\n\n> preset report at 3\n\n> show om1/applied\n"); isValid != (err == nil) {
			t.Errorf("%q gives the error %v; want it to be valid: %v", line, err, isValid)
		}
	}
}
