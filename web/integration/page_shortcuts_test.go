//go:build long

package integration

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/web/internal/page"
)

// keysOfControls returns the shortcuts that templates spell out, and those that some pages compute.
func keysOfControls(t *testing.T) []string {
	t.Helper()
	var markup strings.Builder
	err := filepath.WalkDir("../internal", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(name) != ".templ" {
			return err
		}
		source, err := os.ReadFile(name)
		markup.Write(source)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, link := range []string{"17458?k=15&p=report", "17458?w=patched&p=report", "16804/walk/unnoticed"} {
		markup.WriteString(read(t, "/s/hdds-"+link))
	}
	return strings.Fields(strings.Join(captures(markup.String(), `aria-keyshortcuts="([^"]*)"`), " "))
}

func isKeyInHelp(key string) bool {
	return slices.ContainsFunc(page.Shortcuts(), func(k page.Key) bool {
		if k.To {
			return k.Keys[0] <= key && key <= k.Keys[1]
		}
		return slices.Contains(k.Keys, key)
	})
}

func TestShortcutsAreInAllThreePlaces(t *testing.T) {
	controls := keysOfControls(t)
	source, err := os.ReadFile("../../static/js/input/keys.js")
	if err != nil {
		t.Fatal(err)
	}
	script := string(source)
	pageKeys := regexp.MustCompile(firstCapture(script, `const pageKeys = /(.*)/;`))
	localKeys := firstCapture(script, `const localKeys = (.*);`)
	for character := '!'; character <= '~'; character++ {
		key := string(character)
		quoted := `"` + string(character) + `"`
		needsNoControl := strings.Contains("123456789v?", key) // keys.js itself knows what these do
		var missing []string
		if !needsNoControl && !slices.Contains(controls, key) {
			missing = append(missing, "the aria-keyshortcuts of a control that keysOfControls sees")
		}
		if !isKeyInHelp(key) {
			missing = append(missing, "Shortcuts in web/internal/page/help.go")
		}
		if !pageKeys.MatchString(key) && !strings.Contains(localKeys, quoted) {
			missing = append(missing, "pageKeys or localKeys in static/js/input/keys.js")
		}
		if isUnused := len(missing) == 3; missing != nil && !isUnused {
			t.Errorf("the shortcut %s is missing from %s", key, strings.Join(missing, ", and from "))
		}
	}
}
