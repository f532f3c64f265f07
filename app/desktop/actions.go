package desktop

// The menu actions, which are the payload of EventMenu.
const (
	actionNewTicket = "new-ticket"
	actionImport    = "import"
	actionExport    = "export"
	actionSettings  = "settings"
	actionQuit      = "quit" // handled by the program, never sent
	actionPalette   = "palette"
	actionMyWork    = "go-my-work"
	actionTickets   = "go-tickets"
	actionCatalogue = "go-catalogue"
	actionKnowledge = "go-knowledge"
	actionSync      = "go-sync"
	actionOffline   = "toggle-offline"
	actionJobs      = "go-jobs"
	actionZoomIn    = "zoom-in"
	actionZoomOut   = "zoom-out"
	actionZoomReset = "zoom-reset"
	actionKeyboard  = "keyboard-map"
	actionManual    = "go-manual"
	actionAbout     = "about"
)

// menuEntry is one line of the menu; an empty action is a separator.
type menuEntry struct {
	label    string
	action   string
	shortcut string // in Wails' notation; only keys that browsers and the interface leave free or use for the same action
}

type menuGroup struct {
	label   string
	entries []menuEntry
}

// menuGroups returns the menu bar. Copy, paste and undo are left to the page, where each text field handles them.
func menuGroups() []menuGroup {
	return []menuGroup{
		{"File", []menuEntry{
			{"New ticket", actionNewTicket, "cmdorctrl+n"},
			{},
			{"Import…", actionImport, ""},
			{"Export…", actionExport, ""},
			{},
			{"Settings", actionSettings, "cmdorctrl+,"},
			{},
			{"Quit", actionQuit, "cmdorctrl+q"},
		}},
		{"Go", []menuEntry{
			{"Search or run a command…", actionPalette, "cmdorctrl+k"},
			{},
			{"My work", actionMyWork, "cmdorctrl+1"},
			{"Today's jobs", actionJobs, ""},
			{"Tickets", actionTickets, "cmdorctrl+2"},
			{"Catalogue", actionCatalogue, "cmdorctrl+3"},
			{"Knowledge", actionKnowledge, "cmdorctrl+4"},
			{"Sync", actionSync, "cmdorctrl+5"},
		}},
		{"View", []menuEntry{ // the page itself handles Ctrl with +, - and 0
			{"Larger", actionZoomIn, ""},
			{"Smaller", actionZoomOut, ""},
			{"Usual size", actionZoomReset, ""},
		}},
		{"Sync", []menuEntry{
			{"Work offline or go back online", actionOffline, ""},
		}},
		{"Help", []menuEntry{
			{"Manual", actionManual, ""},
			{"Keyboard map", actionKeyboard, "f1"},
			{"About Holdfast", actionAbout, ""},
		}},
	}
}
