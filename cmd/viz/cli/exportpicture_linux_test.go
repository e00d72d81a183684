package cli

import (
	"os"
	"strings"
	"testing"
)

func TestPictureIsNotWrittenToTerminal(t *testing.T) {
	const newTerminal = "/dev/ptmx"
	for device, want := range map[string]int{newTerminal: exitUsage, os.DevNull: exitOK} {
		stdout, err := os.OpenFile(device, os.O_WRONLY, 0)
		if err != nil {
			t.Fatal(err)
		}
		defer stdout.Close()
		var stderr strings.Builder
		code := Main(t.Context(), testScenarios, []string{"export", "hdds-17458", "--format", "png"}, strings.NewReader(""), stdout, &stderr)
		if advises := strings.Contains(stderr.String(), "> run.png"); code != want || advises != (want == exitUsage) {
			t.Errorf("into %s, the command ends with %d, want %d, and says %q", device, code, want, stderr.String())
		}
	}
}
