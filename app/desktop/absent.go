//go:build !desktop

package desktop

import (
	"context"

	"holdfast/backend/core/i18n"
)

// Available reports whether this program was built with a window.
func Available() bool { return false }

// ShowError always fails in a build without a window. Its users read the printed output.
func ShowError(string) error {
	return noWindow("desktop.Tell", i18n.T("desktop.notBuiltIn", "This build of Holdfast has no desktop window."), nil)
}

// AllowForeground does nothing in a build without a window.
func AllowForeground() {}

// Run always fails with code NoWindow: this program was built without a window.
func Run(_ context.Context, o Options) error {
	if err := o.validate(); err != nil {
		return err
	}
	return noWindow("desktop.Run", i18n.T("desktop.notBuiltIn", "This build of Holdfast has no desktop window."), nil)
}
