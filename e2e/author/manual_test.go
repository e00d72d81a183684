//go:build long

package author

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// The Go code in the manual's first page for authors is part of an example that is compiled and run.
func TestManualQuotesTheExample(t *testing.T) {
	manual := readFile(t, "../../docs/adding-a-scenario.md")
	example := joinWords(readFile(t, "example_test.go"))
	blocks := regexp.MustCompile("(?s)```go\r?\n(.*?)```").FindAllStringSubmatch(manual, -1)
	if len(blocks) == 0 {
		t.Fatal("the manual has no Go code, want the example")
	}
	for _, block := range blocks {
		if !strings.Contains(example, joinWords(block[1])) {
			t.Errorf("example_test.go lacks this code of the manual:\n%s", block[1])
		}
	}
}

func readFile(t *testing.T, name string) string {
	t.Helper()
	content, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// joinWords returns a text with one space between its words.
func joinWords(text string) string { return strings.Join(strings.Fields(text), " ") }
