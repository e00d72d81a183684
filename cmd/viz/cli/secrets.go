package cli

import "strings"

// hideSecrets removes from a message the password or token of each URL among the arguments. An
// error about an argument quotes it, perhaps cut short.
func hideSecrets(message string, args []string) string {
	for _, arg := range args {
		_, rest, _ := strings.Cut(arg, "://")
		at := strings.LastIndex(rest, "@")
		if at <= 0 {
			continue
		}
		message = strings.ReplaceAll(message, "://"+rest[:at+1], "://xxxxx@")
		for n := at; n > 0; n-- {
			message = strings.ReplaceAll(message, "://"+rest[:n]+`"`, `://xxxxx"`)
		}
	}
	return message
}
