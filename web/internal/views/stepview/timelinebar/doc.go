// Package timelinebar makes the bar at the bottom of the step page: Back, Next, Play, the timeline and Reorder. Package
// timeline draws the lanes, and package steprun decides where Next leads.
//
// Begin with [New]. move.go and strips.go show an event while the reader moves it.
package timelinebar
