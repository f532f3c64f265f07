//go:build !windows && !darwin

package systemproxy

// readSettings returns no proxies, because these systems configure them in the environment.
func readSettings() settings { return settings{} }
