// Package isolate gives a test that measures memory a process of its own, since other tests take memory too, even in
// the background. Only tests import it.
package isolate

import (
	"os"
	"os/exec"
	"testing"
)

// InOwnProcess runs the test again in a new process, where it reports true. In the first process it reports false
// once the new one has passed, and the test must then return.
func InOwnProcess(t *testing.T) bool {
	t.Helper()
	if os.Getenv("VIZ_ALONE") != "" {
		return true
	}
	again := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$")
	again.Env = append(os.Environ(), "VIZ_ALONE=1")
	if out, err := again.CombinedOutput(); err != nil {
		t.Fatalf("running %s in a process of its own: %v\n%s", t.Name(), err, out)
	}
	return false
}
