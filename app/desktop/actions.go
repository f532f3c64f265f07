package desktop

import "holdfast/backend/core/i18n"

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
	label    i18n.Text
	action   string
	shortcut string // in Wails' notation; only keys that browsers and the interface leave free or use for the same action
}

type menuGroup struct {
	label   i18n.Text
	entries []menuEntry
}

// menuGroups returns the menu bar. Copy, paste and undo are left to the page, where each text field handles them.
func menuGroups() []menuGroup {
	return []menuGroup{
		{i18n.T("desktop.menuFile", "File"), []menuEntry{
			{i18n.T("desktop.menuNewTicket", "New ticket"), actionNewTicket, "cmdorctrl+n"},
			{},
			{i18n.T("desktop.menuImport", "Import…"), actionImport, ""},
			{i18n.T("desktop.menuExport", "Export…"), actionExport, ""},
			{},
			{i18n.T("desktop.menuSettings", "Settings"), actionSettings, "cmdorctrl+,"},
			{},
			{i18n.T("desktop.menuQuit", "Quit"), actionQuit, "cmdorctrl+q"},
		}},
		{i18n.T("desktop.menuGo", "Go"), []menuEntry{
			{i18n.T("desktop.menuPalette", "Search or run a command…"), actionPalette, "cmdorctrl+k"},
			{},
			{i18n.T("desktop.menuMyWork", "My work"), actionMyWork, "cmdorctrl+1"},
			{i18n.T("desktop.menuFieldVisits", "Field visits"), actionJobs, ""},
			{i18n.T("desktop.menuTickets", "Tickets"), actionTickets, "cmdorctrl+2"},
			{i18n.T("desktop.menuCatalogue", "Service catalogue"), actionCatalogue, "cmdorctrl+3"},
			{i18n.T("desktop.menuKnowledge", "Knowledge base"), actionKnowledge, "cmdorctrl+4"},
			{i18n.T("desktop.menuSync", "Sync"), actionSync, "cmdorctrl+5"},
		}},
		{i18n.T("desktop.menuView", "View"), []menuEntry{ // the page itself handles Ctrl with +, - and 0
			{i18n.T("desktop.menuZoomIn", "Zoom in"), actionZoomIn, ""},
			{i18n.T("desktop.menuZoomOut", "Zoom out"), actionZoomOut, ""},
			{i18n.T("desktop.menuZoomReset", "Actual size"), actionZoomReset, ""},
		}},
		{i18n.T("desktop.menuSync", "Sync"), []menuEntry{
			{i18n.T("desktop.menuOffline", "Work offline or go back online"), actionOffline, ""},
		}},
		{i18n.T("desktop.menuHelp", "Help"), []menuEntry{
			{i18n.T("desktop.menuManual", "Manual"), actionManual, ""},
			{i18n.T("desktop.menuShortcuts", "Keyboard shortcuts"), actionKeyboard, "f1"},
			{i18n.T("desktop.menuAbout", "About Holdfast"), actionAbout, ""},
		}},
	}
}
