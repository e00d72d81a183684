// Package question makes the form "Can this happen?" in the side panel, and its answer above the diagram.
//
// Begin with [New]. Package stepview runs the search, and passes its result to [Query.FillAnswer].
package question
