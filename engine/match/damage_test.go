//go:build long

package match_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/engine/match"
	"interleave/engine/symptom"
)

var logsOfBugs = []string{"17458-report/*", "17458-report/om?.log", "17579-report/om*", "16832-report/om*", "16804-report/*", "16810-a/*"}

// TestDamageNeverGivesNoSign cuts the packed logs of each bug, or flips one of their bits. An idle
// node lies beside them, so that there is an answer.
func TestDamageNeverGivesNoSign(t *testing.T) {
	for i, pattern := range logsOfBugs {
		random := rand.New(rand.NewPCG(7, uint64(i)))
		files := realLogs(t, pattern)
		names := slices.Sorted(maps.Keys(files))
		archives := map[string]string{"all.tar.gz": gzipped(tarred(files)), "all.zip": zipped(files)}
		for round := range 6 * *seeds {
			given := map[string]string{}
			name := []string{"all.tar.gz", "all.zip", names[random.IntN(len(names))]}[round%3]
			content, isArchive := archives[name]
			if !isArchive {
				given = maps.Clone(files)
				delete(given, name)
				content = gzipped(files[name])
				name = strings.TrimSuffix(name, ".gz") + ".gz"
			}
			given[name] = content[:random.IntN(len(content))]
			if round%2 == 0 {
				given[name] = flipBit(content, random.IntN(8*len(content)))
			}
			given[strings.TrimRight(names[0][:2], "1")+"4.log"] = "2026-12-26 06:04:40,000 INFO a.B: idle\n"
			if d := match.Diagnosis(mustReadFolder(t, pattern, given)); d.Answer == symptom.NoSign {
				t.Errorf("%s, round %d, %s: damaged logs give %+v, want another answer than %s", pattern, round, name, d, symptom.NoSign)
			}
		}
	}
}

// TestInterleavingKeepsTheAnswer mixes the lines of the nodes under their prefixes, also inside an
// entry. A further process throws exceptions all the time.
func TestInterleavingKeepsTheAnswer(t *testing.T) {
	const noise = "2026-12-26 06:04:40,000 ERROR s3.Gateway: failed\nKEY_NOT_FOUND a.OMException: Key not found\n"
	summarize := func(l *match.Lines) string {
		d := match.Diagnosis(l)
		text := grounds(d) + d.Reason
		for _, s := range d.Lines {
			text += fmt.Sprint(" ", s.Cause != "", strings.Contains(s.Cause, "KEY_NOT_FOUND"))
		}
		return text
	}
	for i, pattern := range append(slices.Clone(logsOfBugs), "17458-two-snapshots/*") {
		random := rand.New(rand.NewPCG(8, uint64(i)))
		files := realLogs(t, pattern)
		want := summarize(linesOf(t, reportOf(pattern), files))
		texts := map[string]string{"s3g": strings.Repeat(noise, 40)}
		for _, name := range slices.Sorted(maps.Keys(files)) {
			texts[name[:strings.IndexAny(name, "-.")]] += files[name]
		}
		for _, form := range []string{
			"%s-1  | %s",
			"%s_1 | 2026-12-26T06:00:00.000000001Z %s",
			"[pod/%s/main] %s",
			"Dec 26 06:00:00 %s java[7]: %s",
			`{"host":{"name":"%s"},"log":%s}`,
		} {
			for range *seeds {
				if got := summarize(mustReadFolder(t, pattern, with(nil, "all.txt", interleave(random, form, texts)))); got != want {
					t.Errorf("%s as %s:\n got %s\nwant %s", pattern, form, got, want)
				}
			}
		}
	}
}

// interleave returns the lines of all nodes in a random order that keeps that of each node.
func interleave(random *rand.Rand, form string, texts map[string]string) string {
	var turns []string
	for _, node := range slices.Sorted(maps.Keys(texts)) {
		turns = append(turns, slices.Repeat([]string{node}, strings.Count(texts[node], "\n"))...)
	}
	random.Shuffle(len(turns), func(i, j int) { turns[i], turns[j] = turns[j], turns[i] })
	var b strings.Builder
	rest := maps.Clone(texts)
	for _, node := range turns {
		var line string
		line, rest[node], _ = strings.Cut(rest[node], "\n")
		if form[0] == '{' {
			line = quoteJSON(line)
		}
		fmt.Fprintf(&b, form+"\n", node, line)
	}
	return b.String()
}

// TestCutLogsNeverGiveNoSign cuts both logs of one OM at each pair of lines, with and without a
// healthy third OM.
func TestCutLogsNeverGiveNoSign(t *testing.T) {
	beginnings := func(text string) []string {
		all := []string{""}
		for line := range strings.Lines(text) {
			all = append(all, all[len(all)-1]+line)
		}
		return all
	}
	two := realLogs(t, "17458-report/*")
	three := healthyOMs(t, "om3")
	maps.Copy(three, two)
	for _, files := range []map[string]string{two, three} {
		for _, om := range []string{"om1", "om2"} {
			for i, log := range beginnings(files[om+".log"]) {
				for j, audit := range beginnings(files[om+"-audit.log"]) {
					if d := match.Diagnosis(mustReadFolder(t, "17458", with(files, om+".log", log, om+"-audit.log", audit))); d.Answer == symptom.NoSign {
						t.Errorf("%d files, %s cut after %d and %d lines: got no sign of the bug (%s), want another answer",
							len(files), om, i, j, d.Reason)
					}
				}
			}
		}
	}
}
