package match_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"interleave/engine"
	"interleave/engine/match"
)

// cluster writes the log of a run as one would that has other names, other terms
// and indexes, and clocks that differ.
type cluster struct {
	*rand.Rand
	skew    time.Duration
	debug   bool // whether it logs DEBUG
	drop    int  // of a hundred lines
	dropped int
	lost    []int // the steps that wrote them
}

// entry is a line of the run, the step that writes it, and where it stands in the log.
type entry struct {
	engine.LogLine
	step, line int
}

// What of a line is a value of the model: numbers that are ordered, and names. A
// single letter is one where no article can stand.
var (
	ordered = regexp.MustCompile(`(t:|i:|term[ =]|Term: |[Ii]ndex[ =]|Index: |Index is |index is |== |epoch |\(|< )(-?\d+)`)
	names   = regexp.MustCompile(`\b(om[123]|s[12]|d[1-4])\b|\b[abcv](@|/|:|,|\.|$| from | with | and | in |')|(Key:)(?:data|tmp)`)
)

// text is a line with the cluster's values: names become longer, and numbers
// larger in the same order.
func (c *cluster) text(l engine.LogLine) string {
	text := ordered.ReplaceAllStringFunc(l.Text, func(s string) string {
		m := ordered.FindStringSubmatch(s)
		n, _ := strconv.Atoi(m[2])
		return m[1] + strconv.Itoa(4000+n*n*n+17*n)
	})
	text = names.ReplaceAllStringFunc(text, func(s string) string {
		if key, ok := strings.CutPrefix(s, "Key:"); ok {
			return "Key:dir-" + key
		}
		return "node-" + s
	})
	return strings.ReplaceAll(text, "…", fmt.Sprintf("%x", c.Uint32()))
}

// logs are what each component has written.
func (c *cluster) logs(t *testing.T, trace engine.Trace) (logs []match.Written, all []entry) {
	t.Helper()
	texts := map[string]*strings.Builder{}
	ahead := map[string]time.Duration{}
	lines := map[string]int{}
	var order []string
	now := time.Date(2026, 3, 1, 23, 59, 58, 0, time.UTC)
	for n, step := range trace.Steps {
		now = now.Add(time.Duration(c.IntN(900)) * time.Millisecond)
		for _, l := range step.Effects.Log {
			if l.Level == engine.Note || l.Level == engine.Debug && !c.debug {
				continue
			}
			if texts[l.Component] == nil {
				texts[l.Component] = &strings.Builder{}
				order = append(order, l.Component)
				ahead[l.Component] = time.Duration(c.Int64N(int64(c.skew) + 1))
				c.write(texts, lines, l.Component, now.Add(-time.Hour), "INFO", "StorageContainerManager", "foreign")
				if c.debug {
					c.write(texts, lines, l.Component, now.Add(-time.Hour), "DEBUG", "Foreign", "line")
				}
			}
			if c.IntN(100) < c.drop {
				c.dropped++
				c.lost = append(c.lost, n)
				continue
			}
			c.write(texts, lines, l.Component, now.Add(ahead[l.Component]), string(l.Level), l.Class, c.text(l))
			all = append(all, entry{l, n, lines[l.Component]})
			if c.IntN(4) == 0 {
				c.write(texts, lines, l.Component, now.Add(ahead[l.Component]), "WARN", "Foreign", c.text(l))
			}
			if c.IntN(4) == 0 {
				texts[l.Component].WriteString("java.io.IOException: no such thing\n\tat org.apache.Thing.do(Thing.java:1)\n")
				lines[l.Component] += 2
			}
		}
	}
	for _, component := range order {
		log, err := match.Read(texts[component].String())
		if err != nil {
			t.Fatal(err)
		}
		logs = append(logs, match.Written{Component: component, Log: log})
	}
	return logs, all
}

func (c *cluster) write(
	texts map[string]*strings.Builder, lines map[string]int, component string,
	at time.Time, level, class, text string,
) {
	lines[component]++
	stamp := at.Format("2006-01-02 15:04:05,000")
	logger := strings.ReplaceAll(class, ".", "$")
	fmt.Fprintf(texts[component], "%s [thread [%s] - 1] %s org.apache.hadoop.ozone.%s: %s\n", stamp, component, level, logger, text)
}
