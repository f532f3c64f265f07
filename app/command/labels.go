package command

import (
	"cmp"
	"context"
	"net/http"
	"strings"

	"holdfast/app/api"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/site"
)

// kindLabels names record types in output for people. An unknown type is shown by its key.
type kindLabels map[string]site.KindView

// fetchKindLabels fetches the labels of all record types, except for JSON and CSV output. A failure is ignored, because it must not
// hide the command's result.
func fetchKindLabels(ctx context.Context, e *environment, conn *client) kindLabels {
	var all site.KindList
	if e.asJSON || e.asCSV || conn.call(ctx, http.MethodGet, "/kinds", nil, &all) != nil {
		return nil
	}
	labels := kindLabels{}
	for i := range all.Kinds {
		labels[all.Kinds[i].Name] = all.Kinds[i].KindView
	}
	return labels
}

// singular returns the display name of a record type, or its key if the type is unknown.
func (k kindLabels) singular(kind string) i18n.Text { return labelOrKey(k[kind].Label, kind) }

// plural returns the plural display name of a record type, or its key if the type is unknown.
func (k kindLabels) plural(kind string) i18n.Text {
	if kind == imports.ImportRunbook {
		return i18n.T("command.runbooks", "Runbooks")
	}
	return labelOrKey(k[kind].Plural, kind)
}

// labelOrKey returns label as a translatable term, or the untranslated key if label is empty.
func labelOrKey(label, key string) i18n.Text {
	if label == "" {
		return i18n.Verbatim(key)
	}
	return i18n.Term(label)
}

// roleLabel names a device's role.
func roleLabel(role string) i18n.Text {
	switch role {
	case "desktop":
		return i18n.T("command.roleDesktop", "desktop")
	case "node":
		return i18n.T("command.roleNode", "node")
	}
	return i18n.Verbatim(role)
}

// checkLabel names what one of the doctor's checks examines.
func checkLabel(name string) i18n.Text {
	switch name {
	case "data":
		return i18n.T("command.checkData", "Stored data")
	case "damage":
		return i18n.T("command.checkDamage", "Damage")
	case "clock":
		return i18n.T("command.checkClock", "Clock")
	case "folder":
		return i18n.T("command.checkFolder", "Data folder")
	case "rebuilt":
		return i18n.T("command.checkDatabase", "Database")
	case "purge":
		return i18n.T("jobs.purge", "Removing erased data from the disk")
	case "disk":
		return i18n.T("command.checkDisk", "Disk space")
	}
	if strings.HasPrefix(name, "configuration") {
		return i18n.T("command.checkConfiguration", "Configuration")
	}
	return i18n.Verbatim(name)
}

func checkResultLabel(passed bool) i18n.Text {
	if passed {
		return i18n.T("command.checkPassed", "OK")
	}
	return i18n.T("command.checkFailed", "Failed")
}

// spaceLabels names a space in output for people.
type spaceLabels func(space string) i18n.Text

// newSpaceLabels returns labels that look up the team of a restricted space. If that fails, the label has no team, because the failure must
// not hide the command's result.
func newSpaceLabels(ctx context.Context, conn *client) spaceLabels {
	return func(name string) i18n.Text {
		var team api.RecordDetail
		space := record.Space(name)
		if space.IsRestricted() && conn.call(ctx, http.MethodGet, "/records/"+space.Team().String(), nil, &team) != nil {
			return site.SpaceLabel(space, "")
		}
		return site.SpaceLabel(space, team.Title)
	}
}

// displayNumber returns a record's number, or its provisional number if it has none yet.
func displayNumber(number *string, provisional string) string {
	return *cmp.Or(number, &provisional)
}
