// Package compat holds this program to what earlier releases promised: programs
// keep working, and data keeps opening.
//
// The files names_…_test.go name everything that the packages for others export, with
// the types of commit 15eedb1. They compile as long as that promise holds. A script has
// written them once. A name that is moved keeps an alias, and a changed one a wrapper.
package compat

// is fails to compile unless a value has the type T, which a literal around it takes back.
func is[T any](v T) T { return v }

// zero returns the zero value of T.
func zero[T any]() (v T) { return v }

// equal fails to compile for a type that a model's state could not have.
func equal[T comparable](a, b T) bool { return a == b }
