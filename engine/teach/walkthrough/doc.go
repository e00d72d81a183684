// Package walkthrough reads the walkthrough of a scenario: a story, stories/walk.txt, that is told chapter
// by chapter. The model fills in what the text says of a state, and decides which answer is right.
//
// # Chapters
//
// The file begins with a line "# Title". A chapter shows the state after its last command, and the
// diagram animates the steps between chapters. Each must play a step or let the reader act. A chapter's title is
// plain text, in which a backslash escapes the sign after it.
//
//	## A commit stores data and index
//	{{chapter commit}}
//
//	A [[backend commit]] puts the writes of {{m1}} on disk.
//	{{claims 13766-02}}
//
//	> run to 5
//
//	> show m1/disk-index
//
// A chapter starts where the previous one ended, and "run" continues from there. "show" highlights
// the places that display its cells, on every replica. Without it, nothing is dimmed.
//
// The steps from the previous chapter are its lead-in. The text appears when they have played. Only a first paragraph
// that sets the scene is shown at once: one that others follow, and that has no {{at …}} or {{cell …}}.
//
// {{chapter NAME}} gives the chapter's name in links. These options may follow it:
//
//   - summary: it ends the main part, with four lines: **Failure:** (or **Harm:**), **Cause:**,
//     **Fix:** and **In general:**. It leads to the walkthrough's tasks. Without those, it leads to the first
//     challenge that has a Solution, and then to the first one in the setup "patched".
//   - maintainers: it is for people who work on the code, and must follow a summary.
//   - unchecked: its numbers and values are not checked. Saved notes use this; only a draft may.
//   - was 2 moved: old links to chapter 2 and to the chapter "moved" lead here, and say that the
//     walkthrough has changed. Write it last. With the digests of that chapter before and after its turn,
//     moved=5f0c,7a1b, they open at the same state instead, if this chapter plays it.
//
// # Text
//
// The text is Markdown. It may mention only numbers and values from the diagram, the cells of
// "show", or the titles of versions. Each of these marks stands on one line:
//
//   - {{m1}} is a component, and {{cell m1/revision}} the value of a cell.
//   - {{prose Kafka 0.10}} is text whose numbers are not checked.
//   - {{run preset patched at 12: words}} links to the state after some commands, with "; " between them. It opens
//     in Run, with a way back.
//   - [[WAL]] and [[member|members]] are terms of the glossary, the second with other display text.
//   - {{claims …}} lists the claims that the chapter shows. Either all chapters have some, or none.
//   - {{introduces WAL, m2}} leaves parts of the diagram out until this chapter or, below a question,
//     until that is answered. Give titles or keys of places, labels of marks without their number, or
//     keys of components. A later chapter may reintroduce a part from the first.
//   - {{omits Revision}}, in the first chapter, lists the places and components that the main part leaves out.
//   - {{draws WAL, Revision, m2}} lists all places that this chapter and the following ones draw, in order. If it has keys
//     of components, it also lists all of those. It may name places that only the patched version has.
//     Keep the order that Run has, so that no two places swap between chapters. A narrow card of which only single
//     values remain is drawn as a strip above the others.
//   - {{lesson 2}}, in the first chapter, is the position in the course. Walkthroughs without one come last.
//     {{lesson 2 | linearizability}} also names the topic for the list of walkthroughs.
//   - {{elsewhere Question | Answer}}, in the summary, asks about another system. The answer is folded.
//     Both are Markdown without marks, and nothing checks them.
//   - {{strips report 15 | Label}} links to all timings of that step of a preset, with a way back.
//
// # Pointing
//
// By default "show" outlines its places, and each name of a place in the text points at that place.
// In a walkthrough that has a line {{outlines …}}, the author chooses both:
//
//   - {{outlines m1 WAL, m2 Revision}} outlines these places, before or after the reader's turn,
//     depending on where it stands. "show" then only keeps its places from being dimmed.
//   - {{at m1/disk-*: its disk}} points at cells, {{at m1 WAL: its log}} at a place, and
//     {{at WAL: the logs}} at that place of all nodes. {{m1}} points at its node.
//   - The timeline has no race window until a text has the words "race window".
//
// # Two runs
//
//	{{versus Unpatched | Patched | under patched}}
//
// This draws the chapter's run above another one, after the reader's turn, and plays them in step.
// It has their labels, and the commands that lead from the chapter's last state to the other run,
// with "; " between them. Only the nodes and places whose cells the chapter then shows are drawn.
// In a summary, the cell that is red in an unpatched upper run is green in the lower run, if that run has the
// patch on some node and does not fail.
//
// # Questions
//
// A line that begins with "?" asks a question, with the choices below it. After "=" comes the value
// that a choice stands for, and after "|" why it is wrong. The chapter first shows the state before the
// question's command. The right answer is what the next command that looks at a state prints.
//
//	? What does {{m2}} do with entry 2?
//	- It skips that entry, too. = absent
//	- It writes the missing key. = written | Only the index decides.
//
//	> run to 13
//
//	This text appears once the reader has answered.
//
//	> show m2/memory-b
//
// # Moves
//
// A line that begins with "!" hands the next command to the reader. If that continues the run, its
// first event becomes a button on its node, labelled with its Brief. If it changes a version, the
// reader flips the patch switch. The text below the command appears after the move.
//
//	! Switch on the patch of {{m2}}.
//
//	> under m2=patched
//
// A chapter has at most one move and one question. With both, write the "!" line first: the reader
// guesses, and then moves to find out.
//
// A line that begins with "~" stands next to a move, and declares a [Detour]: the label of another
// order, its events, and a sentence on the result. The reader is asked which order fails, and both
// labels become buttons, in the file's order. This counts as a question.
//
//	! {{m2}} commits first
//	~ {{m2}} writes entry 2 first | w2.c2 | The disk gets index {{cell m2/disk-index}} together with key b.
//
// Give both orders the same faults, and stop at visibly different states in which the sentence is
// true. An order is rejected if it fails, or makes a failure inevitable.
//
// If "under" changes several components, the reader flips each switch, and the model says whether that
// is enough. "~ d2 | A sentence." explains the result of flipping only d2.
//
// # Experiments
//
// An experiment is a grid of runs, which continue from the chapter's last state. It stands above the last command,
// and takes the place of a question and a move.
//
//	{{experiment When does m2 commit?}}
//	{{column early | before the write | c2.w2.x2.r2}}
//	{{row old | Unpatched | shipped}}
//	{{try old early point | 12 | ✕ loses key b | m2/disk-b=absent | m2 has lost key b | The index is ahead.}}
//
// A column has a key, a label, events and optionally settings. Events before " / " do not play, and those that
// cannot happen in a row are left out. A row has a key, a label and versions.
//
// A cell has its row and column, the step at which it rests, its result, values, a headline and an explanation.
// That step counts from the start of the whole run: the chapter's steps, and then each event of the column, even one
// that is left out. If the chapter stands at step 8 and the column has four events, write 12 to rest after the last.
// The model must agree with the values, and with the mark: ✕ if the run fails, and otherwise ✓, or ○ for a neutral result.
// "Show me" leads through the cells that are a "point".
//
// A later experiment with the same question adds rows, columns and cells to this one, whose results it shows. It
// leaves out the columns in which it has nothing to try.
//
// A line {{rule A flush leaves the cache as it is.}} below {{experiment …}} is for the worksheet only. If the first
// experiment has rules, the worksheet has just the first chapter, and each grid below its rules.
//
// # Keeping links
//
//   - A link identifies an answer by a hash of its text: answer=7c72. If you reword it, write
//     {{was 7c72}} after the new text. Otherwise old links keep their state, and say that the question has changed.
//   - If you remove the question of the chapter NAME, "was NAME-answered" leads its answers to another chapter.
//   - A link from "Share" has a digest of the state, d=5f0c, and says so if its chapter shows another
//     one. A link without a digest can say so only if you rename the chapter.
//   - Shared notes refer to places by key. When you rename a place, set its Key to the old title in
//     lower case, with hyphens.
//
// # The primer
//
// stories/primer.txt has the same format, and comes before all walkthroughs. The names of its chapters
// begin with "primer-". A chapter with the option "overview" shows Ozone's components instead of the diagram.
//
// # A lecture
//
// stories/lectures/NAME.txt, in any scenario, is a lecture: chapters of several walkthroughs between chapters of its
// own. It has a title, and then its chapters and its bugs in their running order. It has no commands,
// and ends with the task of the scenario that has its last chapter.
//
//	{{bug hdds-17458 | is-back timing summary}}
//	Ozone keeps files in [[bucket|buckets]].
//
// This teaches three chapters of a walkthrough. Choose them so that none needs a chapter that is left out. The text
// below the line is optional, and replaces their first paragraph, which usually introduces the system.
//
//	## Does waiting help?
//	{{chapter waiting}}
//	{{beside hdds-17458 is-back | A caption. | Its second paragraph.}}
//	{{beside hdds-17579 not-found}}
//
//	? Which replicas converge by themselves?
//	- Those with the bucket = hdds-17458 | Both have finished the entry.
//	- Those with the key = hdds-17579
//
//	This text appears once the reader has answered.
//
// A chapter of the lecture's own has the option "overview", or draws the last diagrams of chapters that the lecture
// teaches, side by side. It may ask in which of those the replicas converge if the system is left alone. The models
// decide that, and the answer shows the captions and the end of each tail.
//
// A lecture is listed only if all its chapters play, and its text has no command, no misplaced title, and no mark or term
// that cannot be filled in. Otherwise its pages and the log of "serve --dev" name the line. enginetest.Lectures also
// checks its numbers. A link to a chapter that the lecture has dropped opens that chapter in its walkthrough.
package walkthrough
