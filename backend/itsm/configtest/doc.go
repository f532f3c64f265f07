// Package configtest holds the tests that load configurations with the real ITSM areas. They are kept apart from package config, whose own
// tests would otherwise make Go compile the whole program a second time.
package configtest
