//go:build desktop

package desktop

import (
	"runtime"
	"strings"

	"github.com/wailsapp/wails/v2/pkg/menu"
	"github.com/wailsapp/wails/v2/pkg/menu/keys"
)

// menuBar builds the menu; choose is called with an entry's action. A shortcut that cannot be read leaves the entry
// without one (the table is checked by a test).
func menuBar(language string, choose func(action string)) *menu.Menu {
	bar := menu.NewMenu()
	if runtime.GOOS == "darwin" {
		bar.Append(menu.AppMenu())
		bar.Append(menu.EditMenu())
	}
	for _, group := range menuGroups() {
		sub := bar.AddSubmenu(menuLabel(group.label, language))
		for _, entry := range group.entries {
			if entry.action == "" {
				sub.AddSeparator()
				continue
			}
			sub.AddText(menuLabel(entry.label, language), shortcut(entry.shortcut), func(*menu.CallbackData) { choose(entry.action) })
		}
	}
	return bar
}

// shortcut parses a key combination in Wails' notation. It returns nil for an empty or invalid one.
func shortcut(text string) *keys.Accelerator {
	if text == "" {
		return nil
	}
	parsed, err := keys.Parse(text)
	if err != nil {
		return nil
	}
	return parsed
}

var germanMenu = map[string]string{
	"File": "Datei", "New ticket": "Neues Ticket", "Import…": "Importieren …", "Export…": "Exportieren …", "Settings": "Einstellungen",
	"Quit": "Beenden",
	"Go":   "Gehe zu", "Search or run a command…": "Suchen oder Befehl ausführen …", "My work": "Meine Arbeit",
	"Today's jobs": "Einsätze heute", "Tickets": "Tickets", "Catalogue": "Katalog", "Knowledge": "Wissen", "Sync": "Abgleich",
	"View": "Ansicht", "Larger": "Größer", "Smaller": "Kleiner", "Usual size": "Übliche Größe",
	"Work offline or go back online": "Offline oder wieder online arbeiten",
	"Help":                           "Hilfe", "Manual": "Handbuch", "Keyboard map": "Tastenkürzel", "About Holdfast": "Über Holdfast",
}

// menuLabel translates a label. language is a BCP 47 tag.
func menuLabel(label, language string) string {
	if base, _, _ := strings.Cut(language, "-"); base == "de" {
		return germanMenu[label]
	}
	return label
}
