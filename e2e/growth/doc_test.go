//go:build long

// Package growth measures how the cost of each export grows with its input, and tests the limits on it.
//
// The benchmark takes some minutes. Choose a part of it by shape, format and way:
//
//	go test -tags long -run='^$' -bench='Export/log-procs/html/server' -benchtime=1x ./e2e/growth
package growth
