// Package topbar makes the bar at the top of the step page: the menu of runs, Settings, Share and More.
//
// Begin with [OfModel]. settings.go arranges the menu Settings, and share.go fills the menu Share.
package topbar
