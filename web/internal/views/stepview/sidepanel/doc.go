// Package sidepanel makes the panel beside the diagram: the boxes "Unpatched" and "Patched", and tabs such as Story and
// Code.
//
// Begin with [NewEndings] for the boxes, and with [ModelTabs] for the tabs. Each tab has a file of its own.
package sidepanel
