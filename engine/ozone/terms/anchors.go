package terms

import _ "embed"

//go:embed anchors.txt
var anchors string

// Anchors lists the places of the terms' classes in Ozone's and Ratis' source,
// in the format of package anchor.
func Anchors() string { return anchors }
