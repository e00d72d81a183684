// Package board makes the middle of the step page: the nodes with the buttons of their events, their menus and their
// patch switches, and the titles of two compared runs. Package diagram draws the values inside the nodes.
//
// Begin with [OfModel]. events.go lists what can happen next, and slots.go decides where each button stands.
package board
