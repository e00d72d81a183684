package read

import (
	"regexp"
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
)

// This file has the lines that the tools write around a trace, whatever the model. They get no notice.

// newChatter returns a function that reports whether a line begins as one of the patterns says.
func newChatter(patterns ...string) func(line string) bool {
	chatter := regexp.MustCompile(`^(?:` + strings.Join(patterns, "|") + `)`)
	return func(line string) bool { return chatter.MatchString(trace.TruncateLineForMatching(line)) }
}

var isOtherTLCChatter = newChatter(
	`@!@!@`, `Picked up \w*JAVA`, `\(Use the -nowarning`, `Loading `,
	// The parser.
	`Starting SANY`, `\*+ SANY2`, `SANY finished`, `Parsing file `, `Semantic processing of `, `Linting of `, `Labels added`,
	`Semantic errors:`, `\*\*\* Warnings: `,
	// The search.
	`Running in \S+ mode`, `Implied-temporal checking`, `Computed \d+ initial states`, `Checking .*temporal properties`, `Checkpointing `,
	`Starting recovery`, `Recovery completed`, `Starting level \d+:`, `Progress `,
	// Its statistics.
	`Estimates of the probability`, `because two distinct states`, `calculated \(optimistic\)`, `based on the actual fingerprints`,
	`The average outdegree`, `End of statistics`, `<.* of module [^>]*>(?:: [\d:]+)?$`, `\|*line \d+, col \d+ to .*: [\d:]+$`,
)

// isHarmlessWarning reports whether the text of a warning of TLC casts no doubt on the specification or the search.
var isHarmlessWarning = newChatter(
	`Please run the Java VM`, `Failed to clean up an obsolete disk file`, `The sets? .* been defined to be a symmetry set but contain`,
)

// isTLCChatter reports whether TLC writes a line about its work.
func isTLCChatter(line string) bool {
	known := [][]string{openingLines, closingLines, progressLines}
	isKnown := slices.ContainsFunc(known, func(beginnings []string) bool { return hasAnyPrefix(line, beginnings) })
	return isKnown || isHarmlessWarning(strings.TrimPrefix(line, warningStart)) || searchCounts.MatchString(trace.TruncateLineForMatching(line)) || isOtherTLCChatter(line)
}

var isQuintChatter = newChatter(
	// The verdict, which is read with the trace before it.
	`\[(?:ok|violation|failure)\]`, `❌`, `error:`, `Error `,
	`An example execution`, `Use --`, `You may increase --max`, `Trace length statistics`, `Witnesses:`, `\S+ was witnessed in `,
	// Apalache's progress, in quint verify.
	`# APALACHE`, `PASS #`, `.* [IWE]@\d\d:\d\d:\d\d\.\d+$`, `Output directory: `, `# Usage statistics is`, `# If you care about our project`,
	`# Learn how to turn statistics`, `Starting checker server`, `The Apalache server is running`, `Press Ctrl-C`, `Shutting down Apalache`,
)

// isModuleChatter reports whether a line is part of the frame that Apalache and TLC write around the states of a module.
var isModuleChatter = newChatter(`-{4}`, `={4}`, `EXTENDS `, `(?:LOCAL )?INSTANCE `, `\\\*`, `\(\*.*\*\)$`)

// isSequenceBracket reports whether a line only opens or closes the Toolbox's sequence of states.
var isSequenceBracket = newChatter(`(?:<<|>>|,)$`)
