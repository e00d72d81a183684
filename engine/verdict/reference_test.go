package verdict_test

import (
	"os"
	"reflect"
	"regexp"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine/export/runjson"
	"interleave/engine/verdict"
)

// The manual's table "Signs of a box" has one row for each kind, in the order of decide.go.
func TestReferenceListsEachKind(t *testing.T) {
	kinds := findAll(t, "decide.go", `(?m)^\t\w+ +Kind = "(.+?)"`)
	table := findAll(t, "../../docs/reference.md", `(?s)### Signs of a box(.*?)\n#`)[0]

	var rows []string
	for _, m := range regexp.MustCompile("(?m)^\\| `(.+?)` \\|").FindAllStringSubmatch(table, -1) {
		rows = append(rows, m[1])
	}
	want := append([]string{"kind"}, kinds...) // the heading comes first
	if diff := cmp.Diff(want, rows); diff != "" {
		t.Errorf("the first column of the table differs from the kinds (-want +got):\n%s", diff)
	}
}

// The reference of the JSON output names each kind, except pending: JSON waits for all searches.
func TestJSONReferenceListsEachKind(t *testing.T) {
	kinds := findAll(t, "decide.go", `(?m)^\t\w+ +Kind = "(.+?)"`)
	field, _ := reflect.TypeFor[runjson.Verdict]().FieldByName("Kind")

	listed := regexp.MustCompile(`, | or `).Split(field.Tag.Get("says"), -1)
	got := append([]string{string(verdict.Pending)}, listed...)
	if diff := cmp.Diff(kinds, got); diff != "" {
		t.Errorf("the tag of runjson.Verdict.Kind differs from the kinds (-want +got):\n%s", diff)
	}
}

// findAll returns the first group of each match of a pattern in a file. There must be at least one.
func findAll(t *testing.T, file, pattern string) (found []string) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range regexp.MustCompile(pattern).FindAllStringSubmatch(string(text), -1) {
		found = append(found, m[1])
	}
	if found == nil {
		t.Fatalf("%s has no match of %s", file, pattern)
	}
	return found
}
