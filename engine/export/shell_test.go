package export

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
)

func TestDataKeepsItsTexts(t *testing.T) {
	texts := []string{`a \u003e b`, `\>`, "</script><!--", "<SCRIPT></Script ", `\u003cb`, "✕ 😀 &"}
	data := strings.Join(scriptData{Texts: texts}.encode(), "")
	var got scriptData
	if strings.Contains(data, "<") {
		t.Errorf("the data is %s, want every < escaped", data)
	}
	if err := json.Unmarshal([]byte(data), &got); err != nil {
		t.Fatalf("parsing the data %s failed: %v", data, err)
	}
	if !slices.Equal(got.Texts, texts) {
		t.Errorf("the data has the texts %q, want %q", got.Texts, texts)
	}
}

func TestUnusedNumberRulesGo(t *testing.T) {
	const shown, later, unused = `[data-width="7"]{--width:7}`, `[data-count="2"]{--count:2}`, `[data-width="2"]{--width:2}`
	markup := []string{`<div data-width="7">`, `<li data-cell="2" data-count="2">`}
	if got := withoutUnusedNumbers("a{top:0}"+shown+unused+later, markup); got != "a{top:0}"+shown+later {
		t.Errorf("the style is %s, want %s", got, "a{top:0}"+shown+later)
	}
}
