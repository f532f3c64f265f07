// Package scenario contains only end-to-end tests. They build the real program, run processes of it on this computer, and check what
// users rely on: work is synced, survives crashes and power cuts, can be imported, and failures are explained. Everything that a test
// starts lives in its own temporary folder and is killed when the test ends. Set HOLDFAST_BINARY to test an existing program instead of
// building one.
package scenario
