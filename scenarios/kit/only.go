package kit

// Only returns words if the condition holds, and "" otherwise.
func Only(condition bool, words string) string {
	if condition {
		return words
	}
	return ""
}
