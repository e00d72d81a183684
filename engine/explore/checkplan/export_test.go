package checkplan

// Subsets lets tests ask for more nodes than any report has.
var Subsets = subsets
