// Package controls has the buttons and menus that several parts of the step page use, and the text on an event's button.
//
// Begin with [Button].
package controls
