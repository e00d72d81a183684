package page

// Earlier marks a result that this server has not found itself.
const Earlier = "from an earlier search"
