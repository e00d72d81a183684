//go:build long

package integration

import (
	"html"
	"strings"
	"testing"

	"interleave/engine/recorded"
)

func TestPageSaysWhichModuleItUses(t *testing.T) {
	const notice = "different versions of the module Garden"
	g := newGarden(t)
	original := string(g.tla.Content)
	edited := named("edited/Garden.tla", strings.Replace(original, "\n", "\nLimit == 3\n", 1))
	resaved := named("copy/Garden.tla", strings.ReplaceAll(original, "\n", " \r\n\r\n")+"\\* Last modified today\n")
	for _, c := range []struct {
		name    string
		modules []recorded.File
		want    string // "": there is no notice
	}{
		{name: "two versions", modules: []recorded.File{edited, g.tla}, want: "uses Garden.tla, whose line 2 is “Limit == 3”"},
		{name: "the same module with other spaces and a date", modules: []recorded.File{g.tla, resaved}},
	} {
		t.Run(c.name, func(t *testing.T) {
			h := taking(t, nil)
			link := filledForm{files: append(c.modules, g.out)}.send(t, h, "/import").Header.Get("Location")
			page := html.UnescapeString(body(t, get(h, link)))
			wantText(t, "the page", page, "OnePumpWorks", c.want)
			if got, want := strings.Contains(page, notice), c.want != ""; got != want {
				t.Errorf("the page has the notice: %t, want %t", got, want)
			}
			json := body(t, get(h, link+"/export?format=json"))
			wantText(t, "the JSON", json, `"digest"`)
			if strings.Contains(json, notice) {
				t.Error("the JSON has the notice, want it to stay as released")
			}
		})
	}
}
