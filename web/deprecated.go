package web

// StepRoutes returns the route of a step page, such as /s/hdds-17458, and the routes below it
// that only the engine of a static site can answer.
//
// Deprecated: RenderStaticTraces lists the routes of opened files too.
func StepRoutes(root string) []string {
	routes := []string{root}
	for _, name := range []string{"go", "challenge", "export", "embed", "shorten", "why", "check", "match"} {
		routes = append(routes, root+"/"+name)
	}
	return routes
}
