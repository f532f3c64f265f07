package readiness

import (
	"slices"

	"holdfast/app/node/cluster"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
)

// deviceGap returns a gap that is fixed on a device. The codes of gaps are part of the API, so they never change.
func deviceGap(code string, device *observed, problem, fix i18n.Text) ReadinessGap {
	return ReadinessGap{Code: code, Problem: problem, Fix: fix, key: code + " " + device.id.String()}
}

// recordGap returns a gap that is fixed in a record.
func recordGap(code string, about *site.Ref, problem, fix i18n.Text) ReadinessGap {
	return ReadinessGap{Code: code, Problem: problem, Fix: fix, Record: about, key: code + " " + about.ID}
}

var reconnectFix = i18n.T(
	"readiness.reconnectFix",
	"Start Holdfast on that device, turn off “Work offline” and let it sync. If it is no longer in use, revoke it under Administration → Devices.",
)

func noReportGap(device *observed) ReadinessGap {
	problem := i18n.T("readiness.noReport", "{{.device}} has not reported its readiness yet.", "device", device.label)
	return deviceGap("no_report", device, problem, reconnectFix)
}

func silentGap(device *observed) ReadinessGap {
	problem := i18n.T("readiness.silent", "{{.device}} is not reporting, so its present state is unknown.", "device", device.label)
	gap := deviceGap("silent", device, problem, reconnectFix)
	gap.Since = device.At
	return gap
}

// outdatedGap is for a device that lacks edits. isTentative says that some of the edits on this device are not committed.
func outdatedGap(device *observed, row *ResponderDevice, isTentative bool) ReadinessGap {
	var parts []i18n.Text
	for _, part := range []struct {
		state string
		name  i18n.Text
	}{
		{row.Plan, i18n.T("readiness.partPlan", "plan")}, {row.Runbooks, i18n.T("readiness.partRunbooks", "runbooks")},
		{row.Files, i18n.T("readiness.partFiles", "files")}, {row.Contacts, i18n.T("readiness.partContacts", "contacts")},
	} {
		if part.state == stateFailed {
			parts = append(parts, part.name)
		}
	}
	problem := i18n.T("readiness.outdated", "{{.device}} is out of date: {{.parts}}.", "device", device.label, "parts", i18n.And(parts...))
	if isTentative {
		return deviceGap("outdated", device, problem, i18n.T(
			"readiness.unsyncedFix", "The plan has edits that are not synced yet. Let both that device and this one sync.",
		))
	}
	return deviceGap("outdated", device, problem, reconnectFix)
}

func differentGap(device *observed) ReadinessGap {
	return deviceGap("different", device,
		i18n.T("readiness.different", "{{.device}} holds another version of the plan, which may be newer.", "device", device.label),
		i18n.T("readiness.differentFix", "Let both that device and this one sync."),
	)
}

func missingFilesGap(device *observed, count int) ReadinessGap {
	return deviceGap("missing_files", device,
		i18n.N(
			"readiness.missingFiles", count, "{{.device}} lacks {{.count}} file of the plan.",
			"{{.device}} lacks {{.count}} files of the plan.", "device", device.label,
		),
		i18n.T(
			"readiness.missingFilesFix",
			"Open the plan's files on that device while it is online. To keep them there, choose “All” under Settings → Attached files.",
		),
	)
}

// contactGap is for a device that others have not reached. The empty result means that they have not tried recently.
func contactGap(to *observed, result cluster.ProbeResult, sources []string, address string) ReadinessGap {
	from := i18n.And(i18n.Each(i18n.Verbatim, sources)...)
	problem := i18n.T("readiness.unreachable", "{{.device}} cannot be reached directly from {{.from}}.", "device", to.label, "from", from)
	switch result {
	case "":
		return deviceGap("untested", to,
			i18n.T(
				"readiness.untested", "The direct connection to {{.device}} has not been tested from {{.from}}.", "device", to.label,
				"from", from,
			),
			i18n.T("readiness.untestedFix", "Select “Check now” while these devices are online."),
		)
	case cluster.NoAddress:
		return deviceGap("no_address", to, problem, i18n.T(
			"readiness.noAddressFix",
			"Its address is not known there. Under Administration → Devices, add its site to those devices, and let all of them sync.",
		))
	case cluster.Refused:
		return deviceGap("refused", to, problem, i18n.T(
			"readiness.refusedFix", "It refuses the connection. Turn off “Work offline” there, check the clocks, and let it sync.",
		))
	}
	return deviceGap("unreachable", to, problem, i18n.T(
		"readiness.unreachableFix",
		"Nothing answers at {{.address}}. If Holdfast is running there, the port is blocked: allow incoming TCP connections to it in that device's firewall and in the network.",
		"address", address,
	))
}

func noDeviceGap(person *site.Ref) ReadinessGap {
	gap := recordGap("no_device", person,
		i18n.T("readiness.noDevice", "{{.person}} has no device with Holdfast.", "person", person.Title),
		i18n.T("readiness.noDeviceFix", "Invite a laptop for this person under Administration → Invitations, or give the duty to somebody else."),
	)
	gap.Record = nil
	return gap
}

func vacantRoleGap(role *site.Ref) ReadinessGap {
	return recordGap("vacant_role", role,
		i18n.T("readiness.vacantRole", "Nobody holds the role “{{.role}}”.", "role", role.Title),
		i18n.T("readiness.vacantRoleFix", "Enter a role holder, or a hotline if the role is external."),
	)
}

func noRespondersGap(plan *site.Ref) ReadinessGap {
	return recordGap("no_responders", plan,
		i18n.T("readiness.noResponders", "The plan has no responders."),
		i18n.T("readiness.noRespondersFix", "Give the plan a lead role or its steps emergency roles, and enter their holders."),
	)
}

func missingRunbooksGap(plan *site.Ref, paths []string) ReadinessGap {
	return recordGap("missing_runbook", plan,
		i18n.T(
			"readiness.missingRunbooks", "The plan's steps name runbooks that are not published: {{.paths}}.",
			"paths", i18n.And(i18n.Each(i18n.Verbatim, paths)...),
		),
		i18n.T("readiness.missingRunbooksFix", "Publish them, or choose other runbooks in those steps."),
	)
}

func failedChannelGap(channel *site.Ref, failure i18n.Text, isTest bool) ReadinessGap {
	problem := i18n.T("readiness.channelFailed", "A page did not arrive. {{.failure}}.", "failure", failure)
	if isTest {
		problem = i18n.T("readiness.channelTestFailed", "Pages may not arrive. {{.failure}}.", "failure", failure)
	}
	return recordGap("channel_failed", channel, problem,
		i18n.T("readiness.channelFailedFix", "Correct the channel's settings or the person's number, and select “Send test message”."),
	)
}

// unprovenChannelGap is for a channel without a delivery that counts. wasReset says that a recent change or failed test voids earlier ones.
func unprovenChannelGap(channel *site.Ref, wasReset bool) ReadinessGap {
	problem := i18n.T(
		"readiness.channelUnproven", "The channel “{{.channel}}” has no known delivery in the last 30 days.", "channel", channel.Title,
	)
	if wasReset {
		problem = i18n.T(
			"readiness.channelReset",
			"The channel “{{.channel}}” has no known delivery since its connection settings or secret were saved, or a test failed.",
			"channel", channel.Title,
		)
	}
	return recordGap("channel_unproven", channel, problem,
		i18n.T("readiness.channelUnprovenFix", "Open the channel and select “Send test message”."),
	)
}

func outdatedSenderGap(sender *observed) ReadinessGap {
	return deviceGap("outdated", sender,
		i18n.T("readiness.outdatedSender", "{{.device}} lacks the channel's current settings or secret.", "device", sender.label),
		i18n.T("readiness.outdatedSenderFix", "Let both that device and this one sync. If that does not help, enter the secret again."),
	)
}

// noReadySenderGap is for a channel each of whose emergency senders has a gap. It names those causes and their fixes. If all senders are
// silent, it is as old as the last one's silence.
func noReadySenderGap(channel *site.Ref, causes []ReadinessGap) ReadinessGap {
	problems := []i18n.Text{i18n.T(
		"readiness.noReadySender", "No emergency sender of the channel “{{.channel}}” is known to be ready.", "channel", channel.Title,
	)}
	var fixes []i18n.Text
	for _, cause := range causes {
		problems = append(problems, cause.Problem)
		if !slices.ContainsFunc(fixes, func(fix i18n.Text) bool { return fix.String() == cause.Fix.String() }) {
			fixes = append(fixes, cause.Fix)
		}
	}
	fixes = append(fixes, i18n.T("readiness.noReadySenderFix", "You can also open the channel and add another emergency sender."))
	gap := recordGap("no_ready_sender", channel, i18n.Join(" ", problems...), i18n.Join(" ", fixes...))
	if !slices.ContainsFunc(causes, func(cause ReadinessGap) bool { return cause.Since.IsZero() }) {
		gap.Since = slices.MaxFunc(causes, func(a, b ReadinessGap) int { return a.Since.Compare(b.Since) }).Since
	}
	return gap
}

func noSenderGap(channel *site.Ref) ReadinessGap {
	return recordGap("no_sender", channel,
		i18n.T("readiness.noSender", "No paging channel has an emergency sender, so nobody is paged while the sync nodes are down."),
		i18n.T("readiness.noSenderFix", "Open a channel and choose a laptop as its emergency sender."),
	)
}

func noChannelGap() ReadinessGap {
	return ReadinessGap{
		Code: "no_channel", key: "no_channel", Problem: i18n.T("readiness.noChannel", "There is no paging channel."),
		Fix: i18n.T("readiness.noChannelFix", "Create a notification channel under Integrations, and send a test message."),
	}
}
