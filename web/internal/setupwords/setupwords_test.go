package setupwords_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/scenarios"
	"interleave/web/internal/setupwords"
)

func TestWhole(t *testing.T) {
	for _, c := range []struct{ report, setup, want string }{
		{"hdds-17458", "", "unpatched"},
		{"hdds-17458", "patched", "patched"},
		{"hdds-17458", "oms=3 om*=wait crash=on", "patched · replicas: three · crashes"},
		{"hdds-17458", "oms=3 om1=wait om2=wait", "patched on om1 and om2 only · replicas: three"},
		{"hdds-17458", "om1=wait om2=skip-marker", "with the patch on om1, “let RocksDB decide” on om2"},
		{"hdds-17458", "om2-ids=db", "unpatched · bucket lookup during a flush: in RocksDB on om2"},
		{"hdds-17458", "om1-ids=db om2-ids=db", "unpatched · bucket lookup during a flush: in RocksDB"},
		{"hdds-16804", "containers=1", "unpatched · containers: one"},
	} {
		setup, err := engine.Find(scenarios.All(), c.report).Setup(c.setup)
		if err != nil {
			t.Fatal(err)
		}
		if got := setupwords.Whole(setup); got != c.want {
			t.Errorf("%s %s is %q, want %q", c.report, c.setup, got, c.want)
		}
	}
}

// TestDeclaredSetupsReadDifferently guards the tables that tell their rows apart by these words.
func TestDeclaredSetupsReadDifferently(t *testing.T) {
	for _, sc := range scenarios.All() {
		seen := map[string]engine.Setup{}
		for _, named := range sc.Setups {
			setup, _ := sc.Named(named.Name)
			words := setupwords.Whole(setup)
			if other, ok := seen[words]; ok && other != setup || strings.Contains(words, "=") {
				t.Errorf("%s: %s is %q, which has a key or also names another setup", sc.ID, named.Name, words)
			}
			seen[words] = setup
		}
	}
}
