package page

// Earlier labels a search result that is stored with the report, and that this server has not found itself.
const Earlier = "from an earlier search"
