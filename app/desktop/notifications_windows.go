//go:build desktop

package desktop

import (
	"os"
	"path/filepath"

	"git.sr.ht/~jackmordaunt/go-toast/v2/wintoast"
)

// The name and COM class under which Windows knows the sender of Holdfast's notifications.
const (
	toastSender = "Holdfast"
	toastClass  = "{6F1D5B0E-3C7A-4E52-9B84-2A6D0C9E71F3}"
)

// notify shows a system notification through COM alone. Wails' notifications must not be used here: after any error from COM, they paste
// the text into a PowerShell script, which evaluates it.
func (a *adapter) notify(title, body string) error {
	a.notifications.Lock()
	defer a.notifications.Unlock()
	if !a.notifications.ready {
		picture := filepath.Join(os.TempDir(), "holdfast-notification.png")
		_ = os.WriteFile(picture, icon, 0o600) // without it, the notification has no icon
		if err := wintoast.SetAppData(wintoast.AppData{AppID: toastSender, GUID: toastClass, IconPath: picture}); err != nil {
			return err
		}
		a.notifications.ready = true
	}
	return wintoast.Push(toastSender, toastXML(title, body))
}

// closeNotifications does nothing, because Windows keeps no connection for notifications.
func (a *adapter) closeNotifications() {}
