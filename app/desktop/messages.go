//go:build desktop

package desktop

import (
	"github.com/wailsapp/wails/v2/pkg/options/windows"

	"holdfast/backend/core/i18n"
)

// windowsMessages returns the WebView2 messages that Wails shows on Windows before the interface has loaded.
func windowsMessages(locale i18n.Locale) *windows.Messages {
	sentences := func(texts ...i18n.Text) string { return locale.Text(i18n.Join(" ", texts...)) }
	missing := i18n.T("desktop.webViewMissing", "Holdfast needs Microsoft WebView2, which is missing or out of date on this computer.")
	browser := i18n.T(
		"desktop.webViewAlternative", "To work without WebView2, run “holdfast serve” and open the address that it prints in a browser.",
	)
	m := windows.DefaultMessages()
	m.MissingRequirements = sentences(i18n.T("desktop.webViewTitle", "Holdfast needs WebView2"))
	m.InstallationRequired = sentences(
		missing, i18n.T("desktop.webViewDownload", "Select OK to download and install it. This takes a while and shows no progress."),
		browser,
	)
	m.UpdateRequired = m.InstallationRequired
	// Wails appends to this message and to DownloadPage, so both end in a space.
	m.Webview2NotInstalled = sentences(missing) + " "
	m.DownloadPage = sentences(missing, i18n.T("desktop.webViewDownloadPage", "Select OK to open the download page. Minimum version:")) +
		" "
	m.PressOKToInstall = sentences(i18n.T("desktop.webViewInstall", "Select OK to install it."), browser)
	m.ContactAdmin = sentences(missing, i18n.T("desktop.webViewContactAdmin", "Please contact your administrator."), browser)
	m.Error = sentences(i18n.T("desktop.errorTitle", "Error"))
	m.FailedToInstall = sentences(i18n.T("desktop.webViewInstallFailed", "WebView2 could not be installed. Please try again."), browser)
	m.WebView2ProcessCrash = sentences(i18n.T("desktop.webViewCrashed", "WebView2 crashed. Restart Holdfast. No saved data is lost."))
	return m
}
