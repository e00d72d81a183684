package export

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
)

func TestDataKeepsItsTexts(t *testing.T) {
	texts := []string{`a \u003e b`, `\>`, "</script><!--", "✕ 😀 &"}
	data, isClosed := strings.CutSuffix(shell{data: scriptData{Texts: texts}}.dataElement(), "</script>")
	_, data, _ = strings.Cut(data, ">")
	var got scriptData
	if err := json.Unmarshal([]byte(data), &got); err != nil || !isClosed || strings.Contains(data, "<") || !slices.Equal(got.Texts, texts) {
		t.Errorf("%s has the texts %q: %v", data, got.Texts, err)
	}
}
