// Package unlabelled has a clause of the warning about a state graph without labels. Package recorded writes the
// warning, and package engine words it for pages.
package unlabelled

// NamedByChanges is left out of the warning where a variable or a trace names the steps.
const NamedByChanges = ", so each event is named by what it changes"
