package pictureview

import (
	"os"
	"slices"
	"testing"

	"interleave/engine/recorded"
	"interleave/engine/scene"
)

func readTrace(t *testing.T, name string) []byte {
	t.Helper()
	trace, err := os.ReadFile("../../../../engine/recorded/testdata/misread/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return trace
}

func TestPictureHasTheWarningsOfItsFile(t *testing.T) {
	file, err := recorded.Open([]recorded.File{{Content: readTrace(t, "missing-states.out")}})
	if err != nil {
		t.Fatal(err)
	}
	if got := subjectIn(t, file, "").notices; len(got) == 0 || !slices.Equal(got, file.Warnings) {
		t.Errorf("the picture warns %q, want %q", got, file.Warnings)
	}
}

func TestPairsAsKeysHaveBrackets(t *testing.T) {
	drawn := lastStepOf(t, readTrace(t, "pairs-as-keys.out")).diagram.Scene
	shared := drawn.Outline()[len(drawn.Outline())-1]
	got := shared.Place("acked").Tree.Text
	if want := "[⟨1, 1⟩: 0, ⟨1, 2⟩: 3, ⟨2, 1⟩: 0, ⟨2, 2⟩: 0]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestRemovalIsNoNegativeNumber(t *testing.T) {
	edits := lastStepOf(t, readTrace(t, "pairs-as-keys.out")).diagram.Scene.Edits
	if got := describeEdit(edits[len(edits)-1]); got != "queue[1]: 3 removed" {
		t.Errorf("the change reads %q, want \"queue[1]: 3 removed\"", got)
	}
}

func processesOf(s subject) []scene.Node {
	outline := s.diagram.Scene.Outline()
	return outline[:len(outline)-1]
}

func TestTableHasTheNodesOfThePicture(t *testing.T) {
	s := lastStepOf(t, readTrace(t, "seventh-replica.out"))
	shown, _ := s.chooseNodes(processesOf(s))
	columns := s.diagram.Scene.Comparison().Processes
	if !hasNode(shown, "dn7") || slices.ContainsFunc(shown, func(n scene.Node) bool { return !slices.Contains(columns, n.Title) }) {
		t.Errorf("the picture has %s, and the table %v; want dn7, and only nodes of the table", nodeKeys(shown), columns)
	}
}
