package main

import (
	"go/ast"
	"slices"
	"testing"
)

// judging are the functions and methods of package analysis that judge a run by themselves.
var judging = []string{"Extend", "Why", "Continue"}

// mayJudge lists who else may call one of them, and why.
var mayJudge = map[string]string{
	"web/internal/replays/extendedruns.go Extend":            "it caches the extended runs behind results",
	"web/internal/replays/replays.go Extend":                 "it calls the function of package faults, which judges nothing",
	"engine/continuation/bound.go Extend":                    "it only tests whether another bound changes a replica",
	"engine/continuation/followup.go Extend":                 "it only tests whether a follow-up helps, and the page that it links to prints the verdict",
	"engine/enginetest/ending.go Why":                        "the lint calls each function of a scenario",
	"engine/verdict/patch/replay.go Continue":                "it only builds a link to where a run comes to rest",
	"engine/verdict/patch/runs.go Continue":                  "it only builds a link to where a run comes to rest",
	"engine/verdict/patch/runs.go Extend":                    "it only chooses among counterexamples",
	"engine/report/checktable/upgrade.go Extend":             "it compares the replicas at the end, and a result would replay each version too",
	"web/internal/views/reportview/check_table.go Extend":    "it only builds a link to where a run fails",
	"engine/report/fix/run.go Continue":                      "its exported function gets a trace without a setup",
	"engine/reorder/reorder.go Extend":                       "it tests another order, and a result would also start a search",
	"engine/reorder/matters.go Extend":                       "it only decides whether to offer a link, and prints no verdict",
	"engine/reorder/strips.go Extend":                        "it is the source of the results of a strip",
	"web/internal/views/stepview/related/branches.go Extend": "it words only what has happened, and a result would also start a search",
}

// No output may judge a run by itself. TestOutputsAgree of package cli compares what they print.
func TestOutputsOnlyPrintTheVerdict(t *testing.T) {
	used := map[string]bool{}
	check := func(file, folder string, source *ast.File) {
		importsAnalysis := slices.ContainsFunc(source.Imports, func(i *ast.ImportSpec) bool {
			return importPath(i) == "interleave/engine/analysis"
		})
		if !importsAnalysis && !within(folder, "web") && !within(folder, "cmd") && !within(folder, "engine/export") {
			return
		}
		ast.Inspect(source, func(n ast.Node) bool {
			if name := calledName(n); slices.Contains(judging, name) {
				used[file+" "+name] = true
				if mayJudge[file+" "+name] == "" {
					t.Errorf("%s calls %s: print a verdict.Verdict instead", file, name)
				}
			}
			return true
		})
	}
	for _, folder := range []string{"cmd", "engine", "web"} {
		eachSource(t, folder, 0, check)
	}
	for call := range mayJudge {
		if !used[call] {
			t.Errorf("nothing needs the exception for %s", call)
		}
	}
}

// calledName returns the name behind the dot of a call, or "".
func calledName(n ast.Node) string {
	call, ok := n.(*ast.CallExpr)
	if !ok {
		return ""
	}
	if selector, ok := call.Fun.(*ast.SelectorExpr); ok {
		return selector.Sel.Name
	}
	return ""
}
