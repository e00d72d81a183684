package static

import (
	"path"
	"strings"
	"testing"
)

// releasedNames are the files of release 0.8.
const releasedNames = `
	about.css announce.js answer.css app.js ask.css ask.js beside.js build.js busy.js calm.css cards.css
	challenge.css chapter.css check.css code.css controls.css copy.js course.js demo.js details.js diagram.css
	draft.css draft.js drafts.js ending.js file.css file.js folders.js help.css history.js icon.svg idiomorph.js
	import.css keys.js layout.css left.js lost.js match.css matched.js menus.css morph.js moves.css narrow.css
	notes.js older.js page.js parts.js play.js player.js pointing.js present.css present.js press.js print.css
	relay.js results.js room.css room.js scroll.js showme.js site.css site.js stage.css stage.js start.css
	step.css stepaddress.js storyline.css tabs.css task.css teach.css theme.js timeline.css timeline.js
	tokens.css tree.css verdict.css votes.js walk.css walks.js why.css worker.js`

func TestReleasedNames(t *testing.T) {
	a := Load()
	all := a.All()
	for name := range strings.FieldsSeq(releasedNames) {
		if address := a.Path(name); len(all[address]) == 0 || path.Ext(address) != path.Ext(name) {
			t.Errorf("%s leads to %q, which has %d bytes, want a file with content and the same extension",
				name, address, len(all[address]))
		}
	}
	if a.Path("unknown.css") != "" {
		t.Error("an unknown name has an address")
	}
}

// TestSuccessorsHaveTheRules looks for a selector of each earlier sheet under its earlier name.
func TestSuccessorsHaveTheRules(t *testing.T) {
	for name, selector := range map[string]string{
		"tokens.css": ".btn", "calm.css": ".bar", "layout.css": ".copyline", "about.css": ".ledger", "check.css": ".matrixbox",
		"help.css": ".help", "match.css": ".matched", "start.css": ".hero", "code.css": ".pseudocode", "room.css": ".room",
	} {
		if !strings.Contains(Content(name), selector) {
			t.Errorf("%s has no rule for %s", name, selector)
		}
	}
}

// TestNoDuplicates checks that a static site, which downloads all files, gets each content once.
func TestNoDuplicates(t *testing.T) {
	addresses := map[string]string{}
	for address, content := range Load().All() {
		if other, ok := addresses[string(content)]; ok {
			t.Errorf("%s and %s have the same content, want it served only once", address, other)
		}
		addresses[string(content)] = address
	}
}
