//go:build !linux

package pages

func adviseHugePages(_, _ uintptr) {}
