package recorded_test

import (
	"errors"
	"slices"
	"testing"

	"interleave/engine/recorded"
)

// sideFilesOf returns the names of the files that the refusal of some files points out.
func sideFilesOf(t *testing.T, files []recorded.File) (names []string) {
	t.Helper()
	_, err := recorded.Open(files)
	if err == nil {
		t.Fatal("the files open, want a refusal")
	}
	var side interface{ SideFiles() []int }
	if !errors.As(err, &side) {
		return nil
	}
	for _, i := range side.SideFiles() {
		names = append(names, files[i].Name)
	}
	return names
}

func TestRefusalPointsOutSideFiles(t *testing.T) {
	named := func(name, content string) recorded.File { return recorded.File{Name: name, Content: []byte(content)} }
	const graphHead = "strict digraph DiskGraph {\nnodesep=0.35;\n"
	var (
		trace    = named("Garden.out", string(file(t, "garden/Garden.out").Content))
		module   = named("Garden.tla", string(file(t, "garden/Garden.tla").Content))
		readme   = named("README.md", "# Garden\n")
		liveness = named("Model_1_liveness.dot", graphHead+`"1.0" [label="/\\ x = 0"]`+"\n}\n")
		log      = named("n1.ndjson", `{"process": "n1", "event": "vote", "term": 3}`+"\n")
		apalache = named("counterexample1.tla", "---- MODULE counterexample ----\nState0 == heat = 20\nState1 == heat = 60\n====\n")
	)
	type files = []recorded.File
	for _, c := range []struct {
		name  string
		files files
		want  []string
	}{
		{
			name: "all at once",
			files: files{
				readme, trace, module,
				named("Garden.pdf", "%PDF-1.5\n\xff\x00"), named("tla2tools.jar", "PK\x03\x04\x14"), named("nohup.out", ""),
			},
			want: []string{"README.md", "Garden.pdf", "tla2tools.jar", "nohup.out"},
		},
		{
			name: "beside a trace that is a module",
			files: files{
				named("counterexample1.json", `{"name": "ApalacheIR", "modules": []}`), apalache,
				named("detailed.log", "10:00:01 INFO the checker starts\n"),
			},
			want: []string{"counterexample1.json", "detailed.log"},
		},
		{name: "beside a log", files: files{log, readme}, want: []string{"README.md"}},
		{name: "a liveness graph beside a trace", files: files{liveness, trace}, want: []string{liveness.Name}},
		{name: "a liveness graph beside a graph", files: files{file(t, "token.dot"), liveness}, want: []string{liveness.Name}},
		{name: "a liveness graph without states", files: files{trace, named("a_liveness.dot", graphHead)}, want: []string{"a_liveness.dot"}},
		{
			name:  "a configuration that looks like damaged JSON",
			files: files{trace, named("MC.cfg", `{"a",`)},
			want:  []string{"MC.cfg"},
		},
		{
			name: "a log that only the given fields make one",
			files: files{
				recorded.Fields{Process: "who"}.File(), named("a.json", `{"who": "n1", "x": 1}`),
				named("cut.json", `{"who": "n`), readme,
			},
			want: []string{"README.md"},
		},

		{name: "no second trace", files: files{trace, file(t, "token.out")}},
		{name: "no damaged trace", files: files{trace, named("t.json", `{"vars": ["x"], "states": [{"x": `)}},
		{name: "no trace that is cut before it shows its kind", files: files{trace, named("t.json", `{"#me`)}},
		{name: "no damaged graph", files: files{trace, named("Garden.dot", graphHead)}},
		{name: "no log that is cut in its first line", files: files{log, named("n2.log", `{"process": "n2", "ev`)}},
		{name: "no log that its name shows to be one", files: files{log, named("n2.ndjson", `ent": "vote"}`)}},
		{name: "no log that cannot be unpacked", files: files{log, named("n2.log.gz", "\x1f\x8b\x08")}},

		{name: "without a run, all but the likeliest", files: files{readme, named("a.out", "Killed"), named("run.txt", "check")}, want: []string{"README.md", "run.txt"}},
		{name: "an output is likelier than a module", files: files{module, named("a.out", "Killed"), readme}, want: []string{"README.md"}},
		{name: "a liveness graph is likelier than a module", files: files{module, liveness}},
		{name: "a module is likelier than a text", files: files{module, named("run.txt", "check")}, want: []string{"run.txt"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := sideFilesOf(t, c.files); !slices.Equal(got, c.want) {
				t.Errorf("the side files are %q, want %q", got, c.want)
			}
		})
	}
}
