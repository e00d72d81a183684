package notes

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/render/diagram"
	"interleave/engine/story"
)

// Story returns the notes on a model as a stories/walk.txt, with the output of its commands.
func Story(s *engine.Scenario, stops []Stop) (string, error) {
	walk := story.Story{Name: "walk", Title: s.Title}
	for i, stop := range stops {
		if stop.Problem != "" {
			return "", fmt.Errorf("note %d is at a step that this model does not have: move it to another one", i+1)
		}
		blocks := commandsToReach(stop, stops[:i])
		state := stop.State
		drawn := diagram.New(s, engine.Replay(state.Setup.Machine(), state.Schedule[:state.Step]), state.Step, state.Step)
		if cells := stop.Cells(drawn.Scene); cells != nil {
			blocks = append(blocks, story.Block{Command: "show", Args: strings.Join(cells, " ")})
		}
		header := fmt.Sprintf("## %s\n{{chapter note-%d unchecked}}", titleSigns.ReplaceAllString(stop.PlainTitle(), `\$0`), i+1)
		blocks[0].Text = strings.TrimSpace(header + "\n\n" + escapeForStory(stop.Text))
		walk.Blocks = append(walk.Blocks, blocks...)
	}
	scenes, err := s.Play(walk)
	for i, played := range scenes {
		walk.Blocks[i].Want = played.Output
	}
	return walk.Format(), err
}

// commandsToReach returns the commands that lead from the last of the earlier stops to a stop.
func commandsToReach(stop Stop, earlier []Stop) []story.Block {
	state := stop.State
	from := 0
	var blocks []story.Block
	if last := len(earlier) - 1; last >= 0 && earlier[last].IsOn(state) && earlier[last].State.Step < state.Step {
		from = earlier[last].State.Step
	} else {
		var words []string
		for _, a := range state.Setup.Against(state.Scenario.Default()) {
			words = append(words, a.Key+"="+a.Choice)
		}
		blocks = append(blocks, story.Block{Command: "setup", Args: strings.Join(words, " ")})
	}
	if from < state.Step {
		blocks = append(blocks, story.Block{Command: "run", Args: state.Scenario.Codes(state.Schedule[from:state.Step])})
	}
	return blocks
}

// storySigns mean something in Markdown or in a story: anywhere, or at the start of a line.
var (
	storySigns = regexp.MustCompile("[\\\\`*_\\[\\]{}&#~!|]")
	lineStart  = regexp.MustCompile(`^(\d*)([-+=?.)])`)
)

// titleSigns are escaped in the title of a chapter.
var titleSigns = regexp.MustCompile(storySigns.String() + "|[<>]")

// storyCode matches text that has a special meaning in a story even inside Markdown code.
var storyCode = regexp.MustCompile(`(?m)[<>]|\{\{|\[\[|^[-?!~#]|\n\n\n`)

// escapeForStory returns the text of a note as Markdown that has no marks, terms or commands.
func escapeForStory(text string) string {
	plain := func(text string) string {
		return strings.NewReplacer("<", "&lt;", ">", "&gt;", `\\`, "&#92;").Replace(storySigns.ReplaceAllString(text, `\$0`))
	}
	code := func(text string) string {
		if storyCode.MatchString("x" + text) { // it is never at the start of a line
			return plain(text)
		}
		return "`" + text + "`"
	}
	var all []string
	for _, block := range Blocks(text) {
		if block.IsCode && !storyCode.MatchString(block.Text) {
			all = append(all, strings.Join(block.Fenced(), "\n"))
			continue
		}
		lines := slices.DeleteFunc(block.Lines(plain, code), func(line string) bool { return line == "" })
		for i := range lines {
			lines[i] = lineStart.ReplaceAllString(lines[i], `$1\$2`)
		}
		all = append(all, strings.Join(lines, "\\\n"))
	}
	return strings.Join(all, "\n\n")
}
