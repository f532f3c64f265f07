package api

import "holdfast/backend/web"

// genericRouteClasses says who may call the routes that belong to no ITSM area.
var genericRouteClasses = web.RouteClasses{
	web.LocalOnly: {
		"disable-backup-schedule", "get-backup-schedule", "list-backups", "put-backup-schedule", "run-scheduled-backup",
		"announce-bundle-file", "bundle-chunk", "bundle-part", "cancel-bundle-job", "choose-pin", "diagnostics", "dismiss-team-removal",
		"doctor", "forget-bundle", "found-site", "get-bundle-job", "give-up-changes", "join-site", "lock-computer",
		"make-backup", "make-recovery-key", "note-activity", "put-file-policy", "read-bundle", "remove-pin", "secrets-written",
		"sign-in-command", "sign-in-locally", "sync-pause", "sync-resume", "team-removals", "unlock", "unwritten-secrets",
		"waiting-bundles", "write-bundle", "sync-connection", "put-sync-proxy", "test-sync-connection",
		"encrypt-folder", "encryption-default", "open-sample", "discard-sample",
	},
	web.ForBrowser: {
		"automation-review", "confirm-automation", "list-background-jobs", "run-background-job",
		"edit-roles", "role-matrix", "replace-config-item", web.BatchOperation, "accept-double-work", "list-double-work",
		"list-duplicates", "dismiss-duplicate", "preview-merge", "merge-records", "undo-merge", "list-merges",
		"list-uses", "list-vacancies", "retire-record", "list-device-credentials",
		"conflict-file-content", "fetch-conflict-file", "list-settled-conflicts", "settle-conflicts",
		"attach", "begin-upload", "cancel-upload", "config-diff", "config-form", "config-log", "config-rehearsal", "config-removals",
		"config-shape", "config-status", "create-invite", "device-people", "discard-config", "drafts", "edit-mark", "events",
		"export-history", "fetch-attachment", "get-config-file", "get-file-policy", "get-person", "get-prefs", "get-site", "get-team",
		"history", "issue-sign-in-code", "keep-draft", "let-device-in", "list-approvals", "list-attachments", "list-conflicts",
		"list-invites", "list-macros", "list-mentions", "list-people", "list-runbooks", "list-sites", "list-tasks", "list-teams", "manual",
		"local-sign-in", "manual-page", "manual-picture", "me", "merge-config", "meta", "move-task", "note-opened", "numbered", "opened",
		"preview-markdown", "promote-member", "publish-config", "put-config-file", "put-prefs", "read-holidays", "ready-replies",
		"reassign-approval", "record-paper", "remove-content", "remove-device-person", "remove-link", "remove-member", "rename-device",
		"restriction-options", "retry-change", "revert-config", "runbook-paper", "say-presence", "set-device-may-admit",
		"set-device-sites", "set-member-address", "settle", "setup", "shut-out-device", "starter-news", "status", "sync-care",
		"sync-delays", "sync-devices", "sync-members", "sync-renumbered", "sync-status", "sync-waiting", "take-starter-news",
		"team-readers", "undo-changes", "upload-bytes", "vote", "withdraw-invite",
	},
	web.ForUnscopedToken: {"change-records"},
	web.ForToken: {
		"add-link", "attachment-content", "change-record", "create-record", "export-records", "get-board", "get-calendar", "get-record",
		"list-kinds", "list-links", "list-records", "record-history", "search",
	},
}
