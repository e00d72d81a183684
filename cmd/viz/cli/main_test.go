//go:build long

package cli

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
)

func TestErrors(t *testing.T) {
	wantUsageErrors(t, map[string]string{
		"ls":                          `viz has no command "ls": did you mean list?`,
		"lst":                         `viz has no command "lst": did you mean list?`,
		"run":                         `viz has no command "run": viz --help lists them`,
		"nonsense":                    `viz has no command "nonsense": viz --help lists them`,
		"claims nope":                 `there is no report "nope": viz list prints them`,
		"claims hdds-17458 b":         `leave out "b"`,
		"help nonsense":               `viz has no command "nonsense"`,
		"completion powr":             `viz completion has no command "powr": viz completion --help lists them`,
		"completion bas":              `viz completion has no command "bas": did you mean bash?`,
		"--frob":                      "unknown flag: --frob: viz --help lists the flags",
		"step --frob":                 "unknown flag: --frob: viz step --help lists the flags",
		"step -p":                     "flag needs an argument: 'p' in -p",
		"--base ftp://x list":         "it must begin with http:// or https:// and a host",
		"--base http:/x list":         "it must begin with http:// or https:// and a host",
		"--base http://:80 list":      "it must begin with http:// or https:// and a host",
		"--base https://*.x.org list": "its host must be one name or address",
		"--base https://[a-z]/ list":  "it must be a URL like",
		"--base http://x/?y list":     "it must be host and path only",
		"--base http://x/{y}/ list":   "its path must be",
		"--base http://x/a//b list":   "its path must be",
		"--base http://x/a/../b list": "its path must be",
		"--base http://%zz list":      "it must be a URL like",
		"--trusted-proxy 10.0.0.1/33": "it must be the address of a proxy, or its network",
		"serve --trusted-proxy nginx": "it must be the address of a proxy, or its network",
		"version 1":                   `version takes no "1"`,
		"serve here":                  `serve takes no "here"`,
		"completion bash x":           `completion bash takes no "x": leave it out`,
		"serve --sockets x":           `--sockets takes a whole number, not "x"`,
		"check --max-memory x":        `--max-memory takes a number, not "x"`,
		"check --timeout 5":           `--timeout takes a time like 30s or 24h, not "5"`,
		"mutants --threads -1":        "--threads is a number from 0 to 1024, not -1",
		"step /l/x":                   `the short link "x" cannot be one: copy all of it`,
		"list nope":                   `there is no report "nope": viz list prints them`,
		"list hdds-17458 b":           `leave out "b"`,
	})
}

func TestStepErrors(t *testing.T) {
	wantUsageErrors(t, map[string]string{
		"step":                                                     "step needs a report or a link",
		"step hdds-17485":                                          `there is no report "hdds-17485": did you mean hdds-17458?`,
		"step hdds-17458 --setup nope":                             `has no setup "nope": viz list hdds-17458 prints them`,
		"step hdds-17458 --setup pached":                           `has no setup "pached": did you mean patched?`,
		"step hdds-17458 -p reprot":                                `has no preset "reprot": did you mean report?`,
		"step hdds-17458 --set om9=wait":                           `has no switch or setting "om9"`,
		"step hdds-17458 --set om1=nope":                           `om1 has no choice "nope": it is one of shipped, `,
		"step hdds-17458 --set om1":                                `--set needs a key and its choice, as in om1=wait, not "om1"`,
		"step hdds-17458 --set om3=wait":                           "there is no om3 with oms=2: set oms=3",
		"step hdds-17458 -p nope":                                  `has no preset "nope": viz list hdds-17458 prints them`,
		"step hdds-17458 a1 flsh:om1":                              `has no event "flsh:om1": did you mean flush:om1 or`,
		"step hdds-17458 a1.a9 s1":                                 `has no event "a9": did you mean a1 or a2 or a3?`,
		"step hdds-17458 1a":                                       `has no event "1a": viz list`,
		"step hdds-17458 " + strings.Repeat("a1.", 2001):           "the run has 2001 events",
		"step hdds-17458 -p report " + strings.Repeat("a1.", 1974): "the run has 2001 events",
		"step hdds-17458 " + strings.Repeat("in1-2.", 1996):        "the link has 120",
	})
}

func TestLongestSchedule(t *testing.T) {
	mustRun(t, exitOK, "step", "hdds-17458", "--set", "pause=on", strings.Repeat("p1.u1.", 1000))
}

func TestHelp(t *testing.T) {
	for _, args := range [][]string{{"--help"}, {"help"}, {"help", "step"}, {"step", "--help"}, {"completion"}, {"completion", "zsh"}} {
		if out := mustRun(t, exitOK, args...); !strings.Contains(out, "viz") {
			t.Errorf("viz %q prints %q, want a text that names viz", args, out)
		}
	}
}

func TestHelpShowsNoValueForASwitch(t *testing.T) {
	var visit func(*cobra.Command)
	visit = func(cmd *cobra.Command) {
		out := mustRun(t, exitOK, append(strings.Fields(cmd.CommandPath())[1:], "--help")...)
		for _, flag := range []string{"--help ", "--json "} {
			if !strings.Contains(out, flag) {
				t.Errorf("the help of %s lacks %q", cmd.CommandPath(), flag)
			}
		}
		for _, noise := range []string{"[=true|false]", "(default false)"} {
			if strings.Contains(out, noise) {
				t.Errorf("the help of %s has %q, want it left out", cmd.CommandPath(), noise)
			}
		}
		for _, sub := range cmd.Commands() {
			visit(sub)
		}
	}
	visit(rootCommand(new(app.Program)))
}

func TestFlagsAnywhere(t *testing.T) {
	want := mustRun(t, exitViolated, "step", "hdds-17458", "--preset", "report", "--json", "--base", "http://x/")
	for _, args := range []string{
		"--json --base http://x step hdds-17458 -p report",
		"-p report --json step --base=http://x/ hdds-17458",
		"step --json -p report --base http://x hdds-17458",
	} {
		if got := mustRun(t, exitViolated, strings.Fields(args)...); got != want {
			t.Errorf("viz %s printed\n%s, not\n%s", args, got, want)
		}
	}
}

func TestVersion(t *testing.T) {
	if out := mustRun(t, exitOK, "version"); !strings.HasPrefix(out, "viz ") || !strings.HasSuffix(out, ", "+runtime.Version()+"\n") {
		t.Errorf("version prints %q, want viz at the start and %s at the end", out, runtime.Version())
	} else if flag := mustRun(t, exitOK, "--version"); flag != out {
		t.Errorf("--version prints %q, want %q as from version", flag, out)
	}
	for _, args := range [][]string{{"-v"}, {"--version", "list"}, {"nothing", "--version"}} {
		if out := mustRun(t, exitOK, args...); out != mustRun(t, exitOK, "version") {
			t.Errorf("viz %s prints %q, want the same as viz version", args, out)
		}
	}
	var v struct {
		Version, Revision, Go string
		Dirty                 bool
	}
	decodeJSONLine(t, mustRun(t, exitOK, "version", "--json"), &v)
	if v.Version == "" || v.Go != runtime.Version() {
		t.Errorf("version --json prints %+v, want a version and the Go version %s", v, runtime.Version())
	}
	for _, c := range []struct {
		build app.BuildInfo
		want  string
	}{
		{app.BuildInfo{Version: "v1.2.0"}, "v1.2.0"},
		{app.BuildInfo{Version: "(devel)", Revision: "0123abc", Dirty: true}, "(devel), revision 0123abc, dirty"},
	} {
		if got := fmt.Sprint(c.build); got != c.want {
			t.Errorf("a build is called %q, not %q", got, c.want)
		}
	}
}
