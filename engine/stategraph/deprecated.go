package stategraph

import "errors"

// ErrUnlabelled was the error about a graph whose edges have no names.
//
// Deprecated: Read accepts such a graph, and sets [Graph.Unlabelled].
var ErrUnlabelled = errors.New("this state graph does not say which events lead on: run TLC again with -dump dot,actionlabels FILE")
