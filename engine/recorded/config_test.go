package recorded_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine/recorded"
	"interleave/engine/traceinfo"
)

func configured(name, config string) recorded.File {
	return recorded.File{Name: name, Content: []byte("SPECIFICATION Spec\nINVARIANT Safe\n" + config + "\n")}
}

func replaceableModel() []recorded.File {
	const spec = "---- MODULE M ----\nVARIABLES x, y\nLimit == 5\nSafe == x < Limit\nStrict == y = 0\nLow == 1\n====\n"
	return []recorded.File{
		{Name: "MC.out", Content: []byte(tlcTrace(": x = 0; y = 0", "A: x = 1; y = 1"))},
		{Name: "M.tla", Content: []byte(spec)},
	}
}

func TestConfigurationReplacesDefinitions(t *testing.T) {
	type files = []recorded.File
	strict := configured("MC.cfg", "CONSTANT Safe <- Strict")
	replaced := []string{`Safe <- Strict \* in the .cfg file`, "Strict == y = 0"}
	for _, c := range []struct {
		name      string
		configs   files
		want      []string // the lines of the definition, and then the definitions that it uses
		variables []string
	}{
		{name: "none", want: []string{"Safe == x < Limit", "Limit == 5"}, variables: []string{"x"}},
		{name: "the property", configs: files{strict}, want: replaced, variables: []string{"y"}},
		{name: "over several lines", configs: files{configured("MC.cfg", "CONSTANTS\n N = 2\n Safe\n <- [M] Strict")}, want: replaced, variables: []string{"y"}},
		{
			name:      "an operator that it uses",
			configs:   files{configured("MC.cfg", "CONSTANT Limit <- Low \\* Safe <- Strict")},
			want:      []string{"Safe == x < Limit", `Limit <- Low \* in the .cfg file`, "Low == 1"},
			variables: []string{"x"},
		},
		{
			name:      "by a value",
			configs:   files{configured("MC.cfg", "CONSTANTS Limit = 1 Nodes = {a,\n b}")},
			want:      []string{"Safe == x < Limit", `Limit = 1 \* in the .cfg file`},
			variables: []string{"x"},
		},
		{name: "by an unknown operator", configs: files{configured("MC.cfg", "CONSTANT Safe <- Other")}, want: []string{`Safe <- Other \* in the .cfg file`}},
		{name: "the one named like the trace", configs: files{configured("Big.cfg", "CONSTANT Safe <- Low"), strict}, want: replaced, variables: []string{"y"}},
		{name: "two that disagree", configs: files{configured("A.cfg", "CONSTANT Safe <- Strict"), configured("B.cfg", "")}},
	} {
		s, err := recorded.Open(append(replaceableModel(), c.configs...))
		if err != nil {
			t.Errorf("%s: %v", c.name, err)
			continue
		}
		var got, variables []string
		if d := traceinfo.Of(s).Definition; d != nil {
			got = append(strings.Split(d.Text, "\n"), d.Operators...)
			variables = d.Variables
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s: the definition differs (-want +got):\n%s", c.name, diff)
		}
		if !slices.Equal(variables, c.variables) {
			t.Errorf("%s: the property reads %q, want %q", c.name, variables, c.variables)
		}
		if hasNotice := len(s.LeavesOut) > 0; hasNotice != (c.want == nil) {
			t.Errorf("%s: the notices are %q, want one only if no definition is shown", c.name, s.LeavesOut)
		}
	}
}

func TestOnlyAConfigurationThatReplacesNothingIsLeftOut(t *testing.T) {
	readme := recorded.File{Name: "README.md", Content: []byte("A model.")}
	for config, want := range map[string][]string{
		"CONSTANT Safe <- Strict": {"README.md"},
		"CONSTANT N = 3":          {"README.md", "MC.cfg"},
	} {
		if got := pointedOut(t, append(replaceableModel(), readme, configured("MC.cfg", config))...); !slices.Equal(got, want) {
			t.Errorf("with %s, %q are left out, want %q", config, got, want)
		}
	}
}

// A browser has kept the whole form, though the ID was that of the files without the configuration.
func TestConfigurationOpensUnderTheIDThatIgnoredIt(t *testing.T) {
	hash := recorded.Hash(replaceableModel())
	s, err := recorded.OpenStored(t.Context(), hash, append(replaceableModel(), configured("MC.cfg", "CONSTANT Safe <- Strict")))
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(traceinfo.Of(s).Definition.Variables, []string{"y"}) {
		t.Errorf("the definition is %+v, want Strict", traceinfo.Of(s).Definition)
	}
}
