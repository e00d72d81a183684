// Package story reads and writes the text of stories.
package story

import (
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"interleave/engine/quote"
)

// Story is a text file of narration, commands and their expected output. It serves as a scenario's
// documentation, test and walkthrough at once:
//
//	# Title
//
//	Narration, any paragraphs of Markdown.
//
//	? A question to answer before the command is carried out.
//	- An answer that is offered.
//	- Another one.
//
//	> preset report to 15
//	a line that the command prints
//	another one
//
// [interleave/engine.Scenario.Play] lists the commands.
type Story struct {
	Name   string // of the file, without .txt
	Title  string
	Blocks []Block
}

// Block is one part of a story: narration, a command, and the output that the command must print.
// Only the command is required.
type Block struct {
	Text    string   // paragraphs of Markdown, an empty line between them
	Ask     string   // one line: what a reader is asked to predict
	Offers  []string // the suggested answers to Ask, one line each; it may be empty
	Command string   // "preset"
	Args    string   // "report to 15"
	Line    int      // of the command in the file, from 1
	Want    string   // the expected output, which has no empty lines
}

// ReadAll parses the text files of a folder, which may be nil, and returns the stories sorted by file name.
func ReadAll(folder fs.FS) ([]Story, error) {
	if folder == nil {
		return nil, nil
	}
	files, err := fs.Glob(folder, "*.txt")
	if err != nil {
		return nil, err
	}
	slices.Sort(files)
	var stories []Story
	for _, file := range files {
		text, err := fs.ReadFile(folder, file)
		if err != nil {
			return nil, err
		}
		story, err := Parse(strings.TrimSuffix(file, ".txt"), string(text))
		if err != nil {
			return nil, err
		}
		stories = append(stories, story)
	}
	return stories, nil
}

// Parse parses text in the format that [Story] describes. name is the file's name without
// ".txt", and an error gives it with the line. White space at the end of a line is ignored, as is a
// CR.
func Parse(name, text string) (Story, error) {
	p := parser{story: Story{Name: name}}
	for i, line := range strings.Split(text, "\n") {
		p.line = i + 1
		if err := p.parseLine(strings.TrimRight(line, " \t\r")); err != nil {
			return Story{}, err
		}
	}
	return p.story, p.checkComplete()
}

// A parser holds the state of [Parse].
type parser struct {
	story    Story
	line     int
	block    Block    // the block being read, which the next command ends
	text     []string // the lines of its narration
	inOutput bool     // the parser is reading the expected output of the last command
}

func (p *parser) errorf(format string, args ...any) error {
	return fmt.Errorf("%s.txt:%d: %s", p.story.Name, p.line, fmt.Sprintf(format, args...))
}

func (p *parser) parseLine(line string) error {
	offer, offers := strings.CutPrefix(line, "- ")
	switch ask, asks := strings.CutPrefix(line, "? "); {
	case p.story.Title == "":
		return p.parseTitle(line)
	case strings.HasPrefix(line, ">") && p.inOutput:
		return p.errorf("an empty line must come before a command")
	case strings.HasPrefix(line, ">"):
		return p.parseCommand(line[1:])
	case p.inOutput && line != "":
		last := &p.story.Blocks[len(p.story.Blocks)-1]
		last.Want = strings.TrimPrefix(last.Want+"\n"+line, "\n")
	case p.inOutput:
		p.inOutput = false
	case p.block.Ask != "" && offers:
		p.block.Offers = append(p.block.Offers, offer)
	case p.block.Ask != "" && line != "":
		return p.errorf("a command must follow the question")
	case asks:
		p.block.Ask = strings.TrimSpace(ask)
	default:
		p.addNarration(line)
	}
	return nil
}

func (p *parser) parseTitle(line string) error {
	title, ok := strings.CutPrefix(line, "# ")
	if line != "" && !ok {
		return p.errorf(`a story begins with "# " and its title`)
	}
	p.story.Title = strings.TrimSpace(title)
	return nil
}

// addNarration appends a line of narration. Consecutive empty lines count as one.
func (p *parser) addNarration(line string) {
	if line == "" && (len(p.text) == 0 || p.text[len(p.text)-1] == "") {
		return
	}
	p.text = append(p.text, line)
}

func (p *parser) parseCommand(line string) error {
	words := strings.Fields(line)
	if len(words) == 0 {
		return p.errorf("a command is missing: %s", DescribeCommands())
	}
	if !IsCommand(words[0]) {
		return p.errorf("there is no command %s: %s", quote.Input(words[0]), DescribeCommands())
	}
	p.block.Text = strings.TrimSuffix(strings.Join(p.text, "\n"), "\n")
	p.block.Command = words[0]
	p.block.Args = strings.Join(words[1:], " ")
	p.block.Line = p.line
	p.story.Blocks = append(p.story.Blocks, p.block)
	p.block = Block{}
	p.text = nil
	p.inOutput = true
	return nil
}

// checkComplete returns an error if the story lacks a title or a command, or ends in narration.
func (p *parser) checkComplete() error {
	switch {
	case p.story.Title == "":
		return p.errorf(`a story begins with "# " and its title`)
	case len(p.text) > 0 || p.block.Ask != "":
		return p.errorf("a command must follow the narration")
	case len(p.story.Blocks) == 0:
		return p.errorf("the story has no command")
	}
	return nil
}

// Format returns the canonical text of the story, which [Parse] parses to an equal story.
func (s Story) Format() string {
	var b strings.Builder
	fmt.Fprintf(&b, "# %s\n", s.Title)
	for _, block := range s.Blocks {
		if block.Text != "" {
			fmt.Fprintf(&b, "\n%s\n", block.Text)
		}
		if block.Ask != "" {
			fmt.Fprintf(&b, "\n? %s\n", block.Ask)
			for _, o := range block.Offers {
				fmt.Fprintf(&b, "- %s\n", o)
			}
		}
		fmt.Fprintf(&b, "\n> %s\n", block.Call())
		if block.Want != "" {
			fmt.Fprintln(&b, block.Want)
		}
	}
	return b.String()
}

// Call returns the command line, such as "preset report to 15".
func (b Block) Call() string { return strings.TrimSuffix(b.Command+" "+b.Args, " ") }
