// Package commands turns one address into another, as the forms of the step page ask at the route /go. It draws
// nothing.
//
// Begin with [Execute], which lists the commands. [Applier.Apply] has the rule of the button Apply.
package commands
