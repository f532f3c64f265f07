//go:build desktop

package desktop

import "github.com/wailsapp/wails/v2/pkg/options/windows"

// windowsMessages returns the WebView2 messages that Wails shows on Windows before the interface has loaded.
func windowsMessages(language string) *windows.Messages {
	m := windows.DefaultMessages()
	if language == "de" {
		const lacking = "Holdfast zeigt sein Fenster mit Microsoft WebView2, das auf diesem Computer fehlt oder zu alt ist. "
		const orBrowser = " Ohne es starten Sie „holdfast serve“ und öffnen die angezeigte Adresse in einem Browser."
		m.MissingRequirements = "Holdfast braucht WebView2"
		m.InstallationRequired = lacking + "OK lädt und installiert es; das dauert etwas, und man sieht nichts davon." + orBrowser
		m.UpdateRequired = m.InstallationRequired
		m.Webview2NotInstalled = lacking
		m.PressOKToInstall = "OK installiert es." + orBrowser
		m.DownloadPage = lacking + "OK öffnet die Seite, die es hat. Gebraucht wird mindestens Version "
		m.ContactAdmin = lacking + "Bitte wenden Sie sich an Ihre Administration." + orBrowser
		m.Error = "Fehler"
		m.FailedToInstall = "WebView2 ließ sich nicht installieren. Versuchen Sie es noch einmal." + orBrowser
		m.WebView2ProcessCrash = "WebView2 ist abgestürzt. Starten Sie Holdfast neu; was gespeichert war, ist nicht verloren."
		return m
	}
	const lacking = "Holdfast shows its window with Microsoft WebView2, which is missing on this computer or too old. "
	const orBrowser = " Without it, run “holdfast serve” and open the address that it prints in a browser."
	m.MissingRequirements = "Holdfast needs WebView2"
	m.InstallationRequired = lacking + "OK downloads and installs it; that takes a while and shows nothing." + orBrowser
	m.UpdateRequired = m.InstallationRequired
	m.Webview2NotInstalled = lacking
	m.PressOKToInstall = "OK installs it." + orBrowser
	m.DownloadPage = lacking + "OK opens the page that has it. It takes at least version "
	m.ContactAdmin = lacking + "Please ask your administrator." + orBrowser
	m.FailedToInstall = "WebView2 could not be installed. Please try again." + orBrowser
	m.WebView2ProcessCrash = "WebView2 crashed. Start Holdfast again; nothing that was saved is lost."
	return m
}
