// Package headline makes the large sentence above the diagram, the verdict under it, and the buttons beside both, such
// as "Now with the patch". Package commentary supplies most of the words.
//
// Begin with [New], which chooses a headline by the kind of page. run.go has the usual case. Its sentence, which tells
// either the event or the outcome, is chosen by Commentary.Headline in engine/render/commentary/headline.go.
package headline
