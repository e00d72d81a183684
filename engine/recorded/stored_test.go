package recorded_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"interleave/engine/recorded"
)

func TestStoredFileOpensThoughRefused(t *testing.T) {
	variables := repeat(10_001, ",", func(i int) string { return fmt.Sprintf(`"v%d": 0`, i) })
	cases := map[string][]recorded.File{
		"many variables": {{Content: []byte(`{"vars": [], "states": [{` + variables + `}]}`)}},
		"many processes": {
			recorded.Fields{Process: "node"}.File(),
			{Content: []byte(repeat(1001, "\n", func(i int) string { return fmt.Sprintf(`{"node": "n%d", "event": "get"}`, i) }))},
		},
	}
	for _, name := range []string{"shiviz.log", "fizzbee.txt"} {
		content, err := os.ReadFile("testdata/forms/" + name)
		if err != nil {
			t.Fatal(err)
		}
		cases[name] = []recorded.File{{Name: name, Content: content}}
	}
	for name, files := range cases {
		if _, err := recorded.Open(files); err == nil {
			t.Errorf("%s opens as a new file, want an error", name)
		}
		if _, err := recorded.OpenStored(t.Context(), recorded.Hash(files), files); err != nil {
			t.Errorf("%s does not open from a store: %v", name, err)
		}
	}
}

func TestStoredFileMustHaveItsHash(t *testing.T) {
	files := []recorded.File{{Content: []byte(`{"vars": ["x"], "states": [{"x": 0}]}`)}}
	if _, err := recorded.OpenStored(t.Context(), "0123456789abcdef0123", files); err == nil {
		t.Error("a file opens under the hash of another")
	}
}

func TestStateOfConstantsIsNoStep(t *testing.T) {
	files := []recorded.File{file(t, "misread/state-of-constants.tla")}
	var earlier []string
	s, err := recorded.OpenWith(t.Context(), files, recorded.Options{NoteEarlierHash: func(hash string) { earlier = append(earlier, hash) }})
	if err != nil {
		t.Fatal(err)
	}
	if nodes := outline(sceneAt(t, replayed(s), 1)); nodes != "a(choice round) b(choice round) shared(Limit)" || s.Warnings != nil {
		t.Errorf("a new file has the nodes %s and the warnings %q, want a, b and shared(Limit), and no warnings", nodes, s.Warnings)
	}
	if !slices.Equal(earlier, []string{recorded.Hash(files)}) {
		t.Errorf("its earlier hashes are %q, want only %s", earlier, recorded.Hash(files))
	}
	for _, hash := range []string{strings.TrimPrefix(s.ID, recorded.Prefix), recorded.Hash(files)} {
		stored, err := recorded.OpenStored(t.Context(), hash, files)
		if err != nil {
			t.Fatal(err)
		}
		if len(stored.Run) != 2 {
			t.Errorf("%s has %d steps, want 2", hash, len(stored.Run))
		}
	}
}
