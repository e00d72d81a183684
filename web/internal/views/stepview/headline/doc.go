// Package headline makes the large sentence above the diagram, the verdict under it, and the buttons beside both, such
// as "Now with the patch". Package narrative supplies most of the words.
//
// Begin with [New], which alone decides what the headline says. run.go has the usual case.
package headline
