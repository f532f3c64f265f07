package configsync

import (
	"regexp"
	"strings"

	"holdfast/backend/core/i18n"
)

var (
	editMessage   = regexp.MustCompile(`^Edit (\S+\.(?:ya?ml|md))$`)
	revertMessage = regexp.MustCompile(`^(?:Revert|Take back) ([0-9a-f]{7,})$`)
	mergeMessage  = regexp.MustCompile(`^Merge ([0-9a-f]{7,})$`)
)

// commitMessageText makes the commit messages that this or an earlier release generates translatable. The repository holds them in English,
// because all devices share it. A message that a person wrote stays as it is.
func commitMessageText(message string) i18n.Text {
	line := strings.TrimSpace(message)
	switch line {
	case "Begin with the starter configuration":
		return i18n.T("configsync.commitStarter", "Begin with the starter configuration")
	case automaticMergeMessage, "Merge with what was published meanwhile":
		return i18n.T("configsync.commitMergePublished", "Merge with the latest published version")
	case movedFilesMessage:
		return i18n.T("configsync.commitMoveFiles", "Move all rules to automation/ and all dashboards to dashboards/")
	case "Recover the draft":
		return i18n.T("configsync.commitRecover", "Recover the draft")
	case "Change the configuration":
		return i18n.T("configsync.commitChange", "Change the configuration")
	}
	if match := editMessage.FindStringSubmatch(line); match != nil {
		return i18n.T("configsync.commitEdit", "Edit {{.file}}", "file", match[1])
	}
	if match := revertMessage.FindStringSubmatch(line); match != nil {
		return i18n.T("configsync.commitRevert", "Revert {{.version}}", "version", match[1])
	}
	if match := mergeMessage.FindStringSubmatch(line); match != nil {
		return i18n.T("configsync.commitMerge", "Merge {{.version}}", "version", match[1])
	}
	return i18n.Verbatim(message)
}
