package fileformat

import "holdfast/backend/core/i18n"

// Explanations that several files share.
var (
	labelText       = i18n.T("fileformat.label", "The name that people see.")
	keyText         = i18n.T("fileformat.key", "The identifier that records store. Never change it.")
	hintText        = i18n.T("fileformat.hint", "A one-line hint for people who choose or enter it.")
	tagsText        = i18n.T("fileformat.tags", "The tags to add.")
	statusText      = i18n.T("fileformat.status", "The key of the status to set.")
	valuesText      = i18n.T("fileformat.values", "The values to set, by field name.")
	usageText       = i18n.T("fileformat.usage", "Says when to use it.")
	calendarText    = i18n.T("fileformat.calendar", "The key of the calendar whose business hours count. Default: 24/7.")
	kindsText       = i18n.T("fileformat.kinds", "The record types that it applies to. Default: incidents and requests.")
	zoneText        = i18n.T("fileformat.zone", "The time zone, such as Europe/Berlin.")
	currencyText    = i18n.T("fileformat.currency", "The currency, such as EUR.")
	teamText        = i18n.T("fileformat.team", "The name of the team that the records are restricted to.")
	hoursText       = i18n.T("fileformat.hours", "The opening hours, such as 08:00-18:00. Without any, the day is closed.")
	permissionsText = i18n.T(
		"fileformat.permissions",
		"The permissions, such as ticket.edit, ticket.* for a whole area, or * for all. The Roles tab lists them.",
	)
	fieldConditionText  = i18n.T("fileformat.fieldCondition", "Only if each listed field has one of the given values.")
	answerConditionText = i18n.T(
		"fileformat.answerCondition",
		"Only if each listed question has one of the given answers: a choice's key, yes, or * for any answer.",
	)
	priceText        = i18n.T("fileformat.price", "The one-off price, such as 12.50.")
	monthlyText      = i18n.T("fileformat.monthly", "The price per month.")
	instructionsText = i18n.T("fileformat.instructions", "Instructions for the task.")
	daysText         = i18n.T(
		"fileformat.days", "The days: monday for a week; 15, last or first monday for a month; 12-24 for a year.",
	)
	optionsText       = i18n.T("fileformat.options", "The options of a choice.")
	lineText          = i18n.T("fileformat.line", "One line of text.")
	linesText         = i18n.T("fileformat.lines", "Several lines of text.")
	numberText        = i18n.T("fileformat.number", "A whole number.")
	dateText          = i18n.T("fileformat.date", "A date.")
	choiceText        = i18n.T("fileformat.choice", "One of the options under choices.")
	flagText          = i18n.T("fileformat.flag", "Yes or no.")
	firstResponseText = i18n.T("fileformat.firstResponse", "The time until the first reply.")
	nextUpdateText    = i18n.T("fileformat.nextUpdate", "The time until the next reply to the requester.")
	questionText      = i18n.T("fileformat.question", "The text of the question.")
)

var optionKeys = explanations{
	"key":   keyText,
	"label": labelText,
	"means": hintText,
}

var frequencyKeys = explanations{
	"=day":   i18n.T("fileformat.frequencyDay", "Daily."),
	"=week":  i18n.T("fileformat.frequencyWeek", "Weekly."),
	"=month": i18n.T("fileformat.frequencyMonth", "Monthly."),
	"=year":  i18n.T("fileformat.frequencyYear", "Yearly."),
}

var workflowKeys = explanations{
	"states":                i18n.T("fileformat.workflowStates", "The statuses, in display order."),
	"states.key":            keyText,
	"states.label":          labelText,
	"states.phase":          i18n.T("fileformat.workflowStatesPhase", "How SLAs and metrics treat the status."),
	"states.phase=open":     i18n.T("fileformat.workflowStatesPhaseOpen", "Work is in progress, and SLA time runs."),
	"states.phase=paused":   i18n.T("fileformat.workflowStatesPhasePaused", "On hold, and SLA time is paused."),
	"states.phase=resolved": i18n.T("fileformat.workflowStatesPhaseResolved", "Resolved, but not yet closed."),
	"states.phase=closed":   i18n.T("fileformat.workflowStatesPhaseClosed", "Closed or cancelled."),
	"states.initial": i18n.T(
		"fileformat.workflowStatesInitial", "New records start in this status. Exactly one status has it.",
	),
	"states.required": i18n.T(
		"fileformat.workflowStatesRequired", "The fields that must be filled in to enter the status.",
	),
	"states.closes_after_days": i18n.T(
		"fileformat.workflowStatesClosesAfterDays", "The days after which a resolved record closes automatically. Default: never.",
	),
	"states.tasks_done": i18n.T(
		"fileformat.workflowStatesTasksDone", "The tasks that must be completed first. Default: none.",
	),
	"states.tasks_done=compulsory": i18n.T("fileformat.workflowStatesTasksDoneCompulsory", "The mandatory tasks."),
	"states.tasks_done=all":        i18n.T("fileformat.workflowStatesTasksDoneAll", "All tasks."),
	"transitions":                  i18n.T("fileformat.workflowTransitions", "The allowed status changes."),
	"transitions.from":             i18n.T("fileformat.workflowTransitionsFrom", "The key of the current status."),
	"transitions.to":               i18n.T("fileformat.workflowTransitionsTo", "The key of the new status."),
	"transitions.label":            i18n.T("fileformat.workflowTransitionsLabel", "The label of the button."),
	"transitions.required": i18n.T(
		"fileformat.workflowTransitionsRequired", "The fields that must be filled in for this status change.",
	),
	"transitions.roles": i18n.T(
		"fileformat.workflowTransitionsRoles", "The roles that may make it. Default: everyone who may edit the record.",
	),
	"transitions.taken_on": i18n.T(
		"fileformat.workflowTransitionsTakenOn", "A date field. The status changes automatically when that day begins.",
	),
	"transitions.taken_after": i18n.T(
		"fileformat.workflowTransitionsTakenAfter", "A date field. The status changes automatically when that day ends.",
	),
	"transitions.when": fieldConditionText,
}

var prioritiesKeys = explanations{
	"impacts":    i18n.T("fileformat.prioritiesImpacts", "The impact levels, the most serious first."),
	"urgencies":  i18n.T("fileformat.prioritiesUrgencies", "The urgency levels, the most serious first."),
	"priorities": i18n.T("fileformat.prioritiesPriorities", "The priorities, the highest first."),
	"matrix":     i18n.T("fileformat.prioritiesMatrix", "One row for each impact, with a priority for each urgency."),
}.with("impacts.", optionKeys).with("urgencies.", optionKeys).with("priorities.", optionKeys)

var ticketDefaultsKeys = explanations{
	"impact":  i18n.T("fileformat.ticketDefaultsImpact", "The key of a new ticket's impact. Default: the lowest."),
	"urgency": i18n.T("fileformat.ticketDefaultsUrgency", "The key of a new ticket's urgency. Default: the middle one."),
}

var categoriesKeys = explanations{
	"categories":               i18n.T("fileformat.categoriesCategories", "The ticket categories."),
	"categories.key":           keyText,
	"categories.label":         labelText,
	"categories.subcategories": i18n.T("fileformat.categoriesCategoriesSubcategories", "The names of its subcategories."),
}

var choicesKeys = explanations{
	"choices": i18n.T("fileformat.choicesChoices", "The options of choice fields, by field name."),
}.with("choices.", optionKeys)

var rolesKeys = explanations{
	"roles":             i18n.T("fileformat.rolesRoles", "The roles."),
	"roles.key":         keyText,
	"roles.label":       labelText,
	"roles.description": i18n.T("fileformat.rolesRolesDescription", "Says who the role is for."),
	"roles.may":         permissionsText,
}

var exportsKeys = explanations{
	"require_permission": i18n.T(
		"fileformat.exportsRequirePermission",
		"Exports, the search for personal data and audit packs need their own permissions. Default: true.",
	),
}

var modulesKeys = explanations{
	"*": i18n.T("fileformat.modulesKey", "Whether the interface shows this module."),
}

var linkButtonKeys = explanations{
	"schemes":                 i18n.T("fileformat.linkSchemes", "What an address may begin with besides https, such as rdp."),
	"buttons":                 i18n.T("fileformat.linkButtons", "The buttons, in display order."),
	"buttons.label":           i18n.T("fileformat.linkLabel", "The text of the button."),
	"buttons.address":         i18n.T("fileformat.linkAddress", "The address, with the names of fields in braces."),
	"buttons.show_on":         i18n.T("fileformat.linkShowOn", "The pages that show the button."),
	"buttons.show_on=assets":  i18n.T("fileformat.linkOnAssets", "The page of an asset."),
	"buttons.show_on=people":  i18n.T("fileformat.linkOnPeople", "The page of a person."),
	"buttons.show_on=tickets": i18n.T("fileformat.linkOnTickets", "The page of an incident or request."),
}

var rightsKeys = explanations{
	"rights":      i18n.T("fileformat.rightsRights", "Additional permissions, one entry for each role."),
	"rights.role": i18n.T("fileformat.rightsRightsRole", "The key of a role in roles.yaml."),
	"rights.may":  permissionsText,
}

var dutiesKeys = explanations{
	"change_approval": i18n.T("fileformat.dutiesChangeApproval", "The implementer of a change cannot be its only approver."),
	"access_grants":   i18n.T("fileformat.dutiesAccessGrants", "Nobody may approve or record their own access."),
	"shared_approver": i18n.T("fileformat.dutiesSharedApprover", "One person may approve for several approver groups."),
}

var precedenceKeys = explanations{
	"order":            i18n.T("fileformat.precedenceOrder", "The sources of asset data, the most trusted first."),
	"stale_days":       i18n.T("fileformat.precedenceStaleDays", "Days after which a value loses its rank. 0 means never. Default: 30."),
	"attributes":       i18n.T("fileformat.precedenceAttributes", "Attributes with an order of their own."),
	"attributes.field": i18n.T("fileformat.precedenceAttributesField", "The asset field, such as location or own_ip_address."),
	"attributes.order": i18n.T("fileformat.precedenceAttributesOrder", "The sources that come first for this field."),
}.with("order", assetSourceKeys).with("attributes.order", assetSourceKeys)

var assetSourceKeys = explanations{
	"=agent":     i18n.T("fileformat.precedenceSourceAgent", "An inventory agent, or holdfast inventory."),
	"=discovery": i18n.T("fileformat.precedenceSourceDiscovery", "Network discovery."),
	"=google":    i18n.T("fileformat.precedenceSourceGoogle", "The devices in Google Workspace."),
	"=host":      i18n.T("fileformat.precedenceSourceHost", "The inventory of a hypervisor, database host or wireless controller."),
	"=import":    i18n.T("fileformat.precedenceSourceImport", "Imported tables."),
	"=intune":    i18n.T("fileformat.precedenceSourceIntune", "The devices in Microsoft Intune."),
}

var restrictionsKeys = explanations{
	"kinds":               i18n.T("fileformat.restrictionsKinds", "Record types whose records are restricted."),
	"kinds.kind":          i18n.T("fileformat.restrictionsKindsKind", "The record type."),
	"kinds.team":          teamText,
	"forms":               i18n.T("fileformat.restrictionsForms", "Request forms whose requests are restricted."),
	"forms.form":          i18n.T("fileformat.restrictionsFormsForm", "The key of the form, which is its file name."),
	"forms.team":          teamText,
	"categories":          i18n.T("fileformat.restrictionsCategories", "Categories whose tickets are restricted."),
	"categories.category": i18n.T("fileformat.restrictionsCategoriesCategory", "The key of the category."),
	"categories.team":     teamText,
}

var fieldKeys = explanations{
	"key":            keyText,
	"label":          labelText,
	"type":           i18n.T("fileformat.fieldType", "What the field holds."),
	"type=text":      lineText,
	"type=long_text": linesText,
	"type=number":    numberText,
	"type=money":     i18n.T("fileformat.fieldTypeMoney", "An amount of money."),
	"type=date":      dateText,
	"type=choice":    choiceText,
	"type=person":    i18n.T("fileformat.fieldTypePerson", "A person."),
	"type=record":    i18n.T("fileformat.fieldTypeRecord", "A link to a record of the type under record."),
	"type=yes_no":    flagText,
	"unit":           i18n.T("fileformat.fieldUnit", "The unit of a number, such as GB."),
	"choices":        optionsText,
	"record":         i18n.T("fileformat.fieldRecord", "The record type that the field links to, such as asset."),
	"required":       i18n.T("fileformat.fieldRequired", "New records must have a value."),
	"unique":         i18n.T("fileformat.fieldUnique", "No two records may have the same value."),
}.with("choices.", optionKeys)

var fieldsKeys = explanations{
	"kinds":  i18n.T("fileformat.fieldsKinds", "The record types that get the fields, such as incident or asset."),
	"fields": i18n.T("fileformat.fieldsFields", "The custom fields, in display order."),
	"fields.shown_when": i18n.T(
		"fileformat.fieldsFieldsShownWhen", "Shows the field only if each listed field has one of the given values.",
	),
}.with("fields.", fieldKeys)

var classKeys = explanations{
	"label":                labelText,
	"parent":               i18n.T("fileformat.classParent", "The key of the class whose attributes it inherits."),
	"icon":                 i18n.T("fileformat.classIcon", "The icon in lists."),
	"icon=access-point":    i18n.T("fileformat.classIconAccessPoint", "Wireless access point"),
	"icon=application":     i18n.T("fileformat.classIconApplication", "Application"),
	"icon=certificate":     i18n.T("fileformat.classIconCertificate", "Certificate"),
	"icon=cluster":         i18n.T("fileformat.classIconCluster", "Cluster"),
	"icon=computer":        i18n.T("fileformat.classIconComputer", "Computer"),
	"icon=database":        i18n.T("fileformat.classIconDatabase", "Database"),
	"icon=desktop":         i18n.T("fileformat.classIconDesktop", "Desktop computer"),
	"icon=device":          i18n.T("fileformat.classIconDevice", "Other device"),
	"icon=domain":          i18n.T("fileformat.classIconDomain", "Domain"),
	"icon=internet":        i18n.T("fileformat.classIconInternet", "Internet line"),
	"icon=laptop":          i18n.T("fileformat.classIconLaptop", "Laptop"),
	"icon=network":         i18n.T("fileformat.classIconNetwork", "Network device"),
	"icon=phone":           i18n.T("fileformat.classIconPhone", "Phone"),
	"icon=printer":         i18n.T("fileformat.classIconPrinter", "Printer"),
	"icon=rack":            i18n.T("fileformat.classIconRack", "Rack"),
	"icon=screen":          i18n.T("fileformat.classIconScreen", "Monitor"),
	"icon=server":          i18n.T("fileformat.classIconServer", "Server"),
	"icon=software":        i18n.T("fileformat.classIconSoftware", "Software"),
	"icon=storage":         i18n.T("fileformat.classIconStorage", "Storage system"),
	"icon=tablet":          i18n.T("fileformat.classIconTablet", "Tablet"),
	"icon=ups":             i18n.T("fileformat.classIconUps", "Uninterruptible power supply"),
	"icon=virtual-machine": i18n.T("fileformat.classIconVirtualMachine", "Virtual machine"),
	"attributes":           i18n.T("fileformat.classAttributes", "The fields that it has in addition to those of every asset."),
	"relations": i18n.T(
		"fileformat.classRelations",
		"The allowed relationships: runs_on, hosts, depends_on, needed_by, connected_to, backed_up_by, backs_up. "+
			"Default: the parent's, or all.",
	),
	"unused": i18n.T("fileformat.classUnused", "The class is no longer offered. Existing assets keep it."),
}.with("attributes.", fieldKeys)

var calendarKeys = explanations{
	"label":              labelText,
	"zone":               zoneText,
	"week":               i18n.T("fileformat.calendarWeek", "The business hours of each weekday."),
	"week.monday":        hoursText,
	"week.tuesday":       hoursText,
	"week.wednesday":     hoursText,
	"week.thursday":      hoursText,
	"week.friday":        hoursText,
	"week.saturday":      hoursText,
	"week.sunday":        hoursText,
	"exceptions":         i18n.T("fileformat.calendarExceptions", "Single dates with different hours, such as holidays."),
	"exceptions.date":    i18n.T("fileformat.calendarExceptionsDate", "The date, such as 2026-12-24."),
	"exceptions.name":    labelText,
	"exceptions.windows": hoursText,
	"closures":           i18n.T("fileformat.calendarClosures", "Closures that recur every year."),
	"closures.from":      i18n.T("fileformat.calendarClosuresFrom", "The first day as month and day, such as 12-24."),
	"closures.to":        i18n.T("fileformat.calendarClosuresTo", "The last day as month and day, such as 01-02."),
	"closures.name":      labelText,
}

var slaKeys = explanations{
	"label": labelText,
	"kind":  i18n.T("fileformat.slaKind", "The ticket type that it applies to."),
	"default": i18n.T(
		"fileformat.slaDefault", "Applies to tickets whose service names no SLA policy.",
	),
	"calendar": calendarText,
	"on_change": i18n.T(
		"fileformat.slaOnChange", "What happens to a running target when the priority or service changes. Default: retroactive.",
	),
	"sites": i18n.T("fileformat.slaSites", "The sites, by code or name, at which the policy replaces the default. It applies nowhere else."),
	"new_tickets_only": i18n.T(
		"fileformat.slaNewTicketsOnly", "Open tickets keep their targets when this policy or its calendars change. Default: false.",
	),
	"on_change=retroactive": i18n.T(
		"fileformat.slaOnChangeRetroactive", "The new target counts from the original start.",
	),
	"on_change=retroactive, ignoring pauses": i18n.T(
		"fileformat.slaOnChangeRetroactiveIgnoringPauses", "The same, and earlier pauses count as elapsed time.",
	),
	"on_change=restart": i18n.T(
		"fileformat.slaOnChangeRestart", "The new target counts from the moment of the edit.",
	),
	"promises": i18n.T(
		"fileformat.slaPromises", "The SLA targets for each priority, written as 30 minutes, 4 hours or 2 working days.",
	),
	"promises.priority": i18n.T("fileformat.slaPromisesPriority", "The key of the priority."),
	"promises.calendar": i18n.T(
		"fileformat.slaPromisesCalendar", "Another calendar for this priority, or none for 24/7.",
	),
	"promises.first_response": firstResponseText,
	"promises.next_update":    nextUpdateText,
	"promises.resolution":     i18n.T("fileformat.slaPromisesResolution", "The time until the ticket is resolved."),
}

var slaOptionsKeys = explanations{
	"keep_informed": i18n.T(
		"fileformat.slaOptionsKeepInformed",
		"Each reply starts a new next-update target, even if the requester has not written again.",
	),
	"when_reopened": i18n.T(
		"fileformat.slaOptionsWhenReopened", "What happens to the resolution target when a ticket is reopened. Default: goes on.",
	),
	"when_reopened=goes on":     i18n.T("fileformat.slaOptionsWhenReopenedGoesOn", "It resumes with the time that was left."),
	"when_reopened=begins anew": i18n.T("fileformat.slaOptionsWhenReopenedBeginsAnew", "It restarts with the full time."),
	"approval":                  i18n.T("fileformat.slaOptionsApproval", "The time allowed for an approval, such as 4 hours."),
	"approval_state": i18n.T(
		"fileformat.slaOptionsApprovalState", "The status in which a ticket awaits approval. Default: awaiting_approval.",
	),
	"steps": i18n.T(
		"fileformat.slaOptionsSteps", "The escalation thresholds. Default: 50%, 75%, 90% and 100% of the resolution target.",
	),
	"steps.clock":                i18n.T("fileformat.slaOptionsStepsClock", "The SLA target that the thresholds refer to."),
	"steps.clock=first_response": firstResponseText,
	"steps.clock=next_update":    nextUpdateText,
	"steps.clock=resolution":     i18n.T("fileformat.slaOptionsStepsClockResolution", "The time until resolution."),
	"steps.clock=approval":       i18n.T("fileformat.slaOptionsStepsClockApproval", "The time until the approval is decided."),
	"steps.clock=agreement": i18n.T(
		"fileformat.slaOptionsStepsClockAgreement", "The time agreed with a team or supplier (OLA).",
	),
	"steps.at": i18n.T(
		"fileformat.slaOptionsStepsAt", "The thresholds, such as 75%, 30 minutes before or 2 hours after.",
	),
	"agreements": i18n.T(
		"fileformat.slaOptionsAgreements", "Operational level agreements (OLAs) with teams and suppliers.",
	),
	"agreements.team": i18n.T("fileformat.slaOptionsAgreementsTeam", "The name of the team."),
	"agreements.within": i18n.T(
		"fileformat.slaOptionsAgreementsWithin", "The time that the team has to resolve or reassign a ticket, such as 4 hours.",
	),
	"agreements.calendar": calendarText,
	"agreements.priorities": i18n.T(
		"fileformat.slaOptionsAgreementsPriorities", "The keys of the priorities that it applies to. Default: all.",
	),
}

var templateKeys = explanations{
	"label":             labelText,
	"kind":              i18n.T("fileformat.templateKind", "The record type that the template creates."),
	"description":       usageText,
	"fields":            valuesText,
	"tags":              tagsText,
	"tasks":             i18n.T("fileformat.templateTasks", "The tasks to create, in order."),
	"tasks.title":       i18n.T("fileformat.templateTasksTitle", "The title of the task."),
	"tasks.description": instructionsText,
	"tasks.team": i18n.T(
		"fileformat.templateTasksTeam", "The name of the team that does it. Default: whoever the record is assigned to.",
	),
	"tasks.part":       i18n.T("fileformat.templateTasksPart", "The section that it is listed under, such as Test."),
	"tasks.compulsory": i18n.T("fileformat.templateTasksCompulsory", "Makes the task mandatory."),
}

var replyKeys = explanations{
	"label": labelText,
	"kind":  i18n.T("fileformat.replyKind", "The only record type that offers it. Default: all."),
	"text": i18n.T(
		"fileformat.replyText", "The text. It can use {caller} (the requester), {number}, {title}, {service} and {me} (the agent).",
	),
	"note":   i18n.T("fileformat.replyNote", "Makes it an internal note instead of a reply."),
	"status": statusText,
	"fields": valuesText,
	"tags":   tagsText,
}

// indicatorKeys repeats the labels of the compliance indicators, because this package may not depend on an ITSM area.
var indicatorKeys = explanations{
	"=changes_approved":   i18n.Term("Changes in the last 90 days were approved"),
	"=backups_restored":   i18n.Term("A Holdfast backup was verified in the last 7 days"),
	"=access_reviewed":    i18n.Term("Access was granted or reviewed within a year"),
	"=access_removed":     i18n.Term("Access is revoked within two days"),
	"=duties_apart":       i18n.Term("Nobody holds conflicting access rights"),
	"=assets_patched":     i18n.Term("Computers in use were patched within 30 days"),
	"=assets_placed":      i18n.Term("Assets in use have a user or a location"),
	"=licences_covered":   i18n.Term("Licences cover all installations"),
	"=services_valued":    i18n.Term("Live services have a business value rating"),
	"=services_owned":     i18n.Term("Services have an owner"),
	"=budgets_kept":       i18n.Term("Forecasts stay within their budgets"),
	"=reviews_held":       i18n.Term("Service reviews are held on time"),
	"=suppliers_reliable": i18n.Term("Suppliers meet 90% of their targets"),
	"=targets_reached":    i18n.Term("Agreed targets are met"),
	"=levels_kept":        i18n.Term("SLA targets are met"),
	"=services_available": i18n.Term("Services are available"),
	"=callers_satisfied":  i18n.Term("Requesters are satisfied"),
	"=changes_succeed":    i18n.Term("Changes are successful"),
	"=incidents_moving":   i18n.Term("Open incidents are less than 30 days old"),
	"=problems_moving":    i18n.Term("Open problems were worked on within 30 days"),
	"=articles_reviewed":  i18n.Term("Articles are reviewed on time"),
	"=plans_exercised":    i18n.Term("Continuity plans are exercised on time"),
	"=risks_decided":      i18n.Term("No risk has waited over 30 days for a decision"),
	"=risks_reviewed":     i18n.Term("Risks are reviewed on time"),
	"=controls_tested":    i18n.Term("No control test has failed or is overdue"),
	"=policies_read":      i18n.Term("Policies are published and read"),
	"=obligations_served": i18n.Term("Obligations have a control or a policy"),
	"=findings_closed":    i18n.Term("No finding is overdue"),
	"=breaches_reported":  i18n.Term("Data breaches are reported within 72 hours"),
}

var frameworkKeys = explanations{
	"label":                   labelText,
	"entries":                 i18n.T("fileformat.frameworkEntries", "The requirements, in display order."),
	"entries.number":          i18n.T("fileformat.frameworkEntriesNumber", "The number by which controls refer to it."),
	"entries.title":           i18n.T("fileformat.frameworkEntriesTitle", "The title of the requirement."),
	"entries.tier":            i18n.T("fileformat.frameworkEntriesTier", "How far Holdfast covers the requirement."),
	"entries.tier=core":       i18n.T("fileformat.frameworkEntriesTierCore", "Fully supported."),
	"entries.tier=supporting": i18n.T("fileformat.frameworkEntriesTierSupporting", "Partly supported."),
	"entries.tier=linked":     i18n.T("fileformat.frameworkEntriesTierLinked", "Mostly handled outside Holdfast."),
	"entries.tier=data":       i18n.T("fileformat.frameworkEntriesTierData", "Checked automatically."),
	"entries.tier=register":   i18n.T("fileformat.frameworkEntriesTierRegister", "Needs manual evidence."),
	"entries.tier=reference":  i18n.T("fileformat.frameworkEntriesTierReference", "Managed outside Holdfast."),
	"entries.indicator":       i18n.T("fileformat.frameworkEntriesIndicator", "The automatic check that provides its evidence."),
	"entries.kinds":           i18n.T("fileformat.frameworkEntriesKinds", "The record types that support it, such as change."),
}.with("entries.indicator", indicatorKeys)

var dashboardKeys = explanations{
	"label":        labelText,
	"roles":        i18n.T("fileformat.dashboardRoles", "The keys of the roles that see it. Default: all."),
	"period":       i18n.T("fileformat.dashboardPeriod", "The period, such as 30d (days), 12m (months) or last_month."),
	"tiles":        i18n.T("fileformat.dashboardTiles", "The tiles, in display order."),
	"tiles.figure": i18n.T("fileformat.dashboardTilesFigure", "The metric that the tile shows."),
	"tiles.by":     i18n.T("fileformat.dashboardTilesBy", "What it is grouped by, such as team or time."),
	"tiles.where":  i18n.T("fileformat.dashboardTilesWhere", "Filters, such as priority=1."),
}.with("tiles.", explanations{
	"kind":       i18n.T("fileformat.dashboardTilesKind", "The record type that is counted or summed. Default: tickets."),
	"field":      i18n.T("fileformat.dashboardTilesField", "The numeric field of a sum, average, median or percentile."),
	"date":       i18n.T("fileformat.dashboardTilesDate", "The date field to which the period applies."),
	"statistic":  i18n.T("fileformat.dashboardTilesStatistic", "For time metrics: median, mean, p90 or sum."),
	"percentile": i18n.T("fileformat.dashboardTilesPercentile", "The percentile, from 1 to 100."),
	"q":          i18n.T("fileformat.dashboardTilesSearch", "Only the records that this full-text search finds."),
	"top":        i18n.T("fileformat.dashboardTilesTop", "How many groups are shown. Default: all."),
	"compare":    i18n.T("fileformat.dashboardTilesCompare", "Compares each row with the previous period."),
	"target":     i18n.T("fileformat.dashboardTilesTarget", "The target value, such as 95 % or 4 h."),
	"with":       i18n.T("fileformat.dashboardTilesWith", "A second metric, such as resolved."),
	"period":     i18n.T("fileformat.dashboardTilesPeriod", "The tile's own period. Default: that of the dashboard."),
	"from":       i18n.T("fileformat.dashboardTilesFrom", "The first day of the tile's own date range."),
	"to":         i18n.T("fileformat.dashboardTilesTo", "The first day after the tile's own date range."),
	"title":      i18n.T("fileformat.dashboardTilesTitle", "The heading. Default: the metric and its grouping."),
	"chart":      i18n.T("fileformat.dashboardTilesChart", "The chart type. Default: auto."),
	"width":      i18n.T("fileformat.dashboardTilesWidth", "The width: 1, 2 or 3 columns. Default: 1."),

	"chart=auto":    i18n.T("fileformat.dashboardChartAuto", "The type that suits the grouping."),
	"chart=bar":     i18n.T("fileformat.dashboardChartBar", "Horizontal bars."),
	"chart=column":  i18n.T("fileformat.dashboardChartColumn", "Vertical columns."),
	"chart=stacked": i18n.T("fileformat.dashboardChartStacked", "Stacked bars or columns."),
	"chart=line":    i18n.T("fileformat.dashboardChartLine", "Lines."),
	"chart=heatmap": i18n.T("fileformat.dashboardChartHeatmap", "A table whose cells are shaded by value."),
	"chart=pivot":   i18n.T("fileformat.dashboardChartPivot", "A table with totals."),
})

var actionsKeys = explanations{
	"then":        i18n.T("fileformat.actionsThen", "The actions."),
	"then.status": statusText,
	"then.fields": valuesText,
	"then.tags":   tagsText,
	"then.reply": i18n.T(
		"fileformat.actionsThenReply",
		"A reply to the requester. It can use {caller} (the requester), {number}, {title} and {service}.",
	),
	"then.note": i18n.T("fileformat.actionsThenNote", "An internal note, with the same placeholders."),
}

var macroKeys = explanations{
	"label": labelText,
	"kinds": kindsText,
	"digit": i18n.T("fileformat.macroDigit", "The shortcut in the macro list, from 1 to 9. Default: the next free one."),
}.with("", actionsKeys)

var approversKeys = explanations{
	"days":          i18n.T("fileformat.approversDays", "The days after which anyone whose role may approve can decide alone."),
	"groups":        i18n.T("fileformat.approversGroups", "The approver groups. Each of them must approve."),
	"groups.label":  labelText,
	"groups.owner":  i18n.T("fileformat.approversGroupsOwner", "Asks the owner of the service."),
	"groups.role":   i18n.T("fileformat.approversGroupsRole", "Asks everyone who has the role with this key."),
	"groups.team":   i18n.T("fileformat.approversGroupsTeam", "Asks all members of the team with this name."),
	"groups.people": i18n.T("fileformat.approversGroupsPeople", "Asks these people, given by login, email address or name."),
	"groups.quorum": i18n.T(
		"fileformat.approversGroupsQuorum", "How many must approve: any (one, the default), all, a number or a percentage.",
	),
	"groups.advisory": i18n.T("fileformat.approversGroupsAdvisory", "The group's votes are only advice."),
	"groups.over": i18n.T(
		"fileformat.approversGroupsOver", "Asks the group only if the first year costs more than this amount.",
	),
	"groups.asset_owner": i18n.T("fileformat.approversGroupsAssetOwner", "Asks the owner of each asset that the record names."),
	"groups.colleagues":  i18n.T("fileformat.approversGroupsColleagues", "Asks all members of the record's team."),
}

var approvalsKeys = explanations{
	"groups.when": fieldConditionText,
}.with("", approversKeys)

var formKeys = explanations{
	"label":       labelText,
	"description": usageText,
	"sites":       i18n.T("fileformat.formSites", "Only for requesters at these sites, by code or name."),
	"services":    i18n.T("fileformat.formServices", "The names of the services that offer the form, or * for all."),
	"category":    i18n.T("fileformat.formCategory", "The key of the request's category."),
	"subcategory": i18n.T("fileformat.formSubcategory", "The name of the request's subcategory."),
	"title": i18n.T(
		"fileformat.formTitle", "The title of the request. A question's key in braces is replaced by its answer.",
	),
	"currency":                  currencyText,
	"price_words":               i18n.T("fileformat.formPriceWords", "The words that are shown beside prices."),
	"price_words.once":          i18n.T("fileformat.formPriceWordsOnce", "The word for a one-off price."),
	"price_words.monthly":       i18n.T("fileformat.formPriceWordsMonthly", "The word for a monthly price."),
	"questions":                 i18n.T("fileformat.formQuestions", "The questions, in the order in which they are asked."),
	"questions.key":             keyText,
	"questions.label":           questionText,
	"questions.type":            i18n.T("fileformat.formQuestionsType", "The type of the answer."),
	"questions.type=text":       lineText,
	"questions.type=long":       linesText,
	"questions.type=choice":     choiceText,
	"questions.type=number":     numberText,
	"questions.type=date":       dateText,
	"questions.type=flag":       flagText,
	"questions.type=multiple":   i18n.T("fileformat.formQuestionsTypeMultiple", "Any number of the options."),
	"questions.type=person":     i18n.T("fileformat.formQuestionsTypePerson", "A person."),
	"questions.type=asset":      i18n.T("fileformat.formQuestionsTypeAsset", "An asset."),
	"questions.type=file":       i18n.T("fileformat.formQuestionsTypeFile", "Files, which are attached to the request."),
	"questions.hint":            hintText,
	"questions.required":        i18n.T("fileformat.formQuestionsRequired", "The question must be answered."),
	"questions.choices":         optionsText,
	"questions.choices.key":     keyText,
	"questions.choices.label":   labelText,
	"questions.choices.price":   priceText,
	"questions.choices.monthly": monthlyText,
	"questions.price":           priceText,
	"questions.monthly":         monthlyText,
	"questions.min":             i18n.T("fileformat.formQuestionsMin", "The smallest allowed number."),
	"questions.max":             i18n.T("fileformat.formQuestionsMax", "The largest allowed number."),
	"questions.when":            answerConditionText,
	"approval":                  i18n.T("fileformat.formApproval", "Who approves the request. Default: it needs no approval."),
	"approval.groups.when":      answerConditionText,
	"tasks":                     i18n.T("fileformat.formTasks", "The fulfilment tasks, which are created after the approval."),
	"tasks.key":                 i18n.T("fileformat.formTasksKey", "The identifier by which other tasks refer to it."),
	"tasks.label": i18n.T(
		"fileformat.formTasksLabel", "The title of the task. A question's key in braces is replaced by its answer.",
	),
	"tasks.description": instructionsText,
	"tasks.team": i18n.T(
		"fileformat.formTasksTeam", "The name of the team that does it. Default: the request's team.",
	),
	"tasks.after": i18n.T("fileformat.formTasksAfter", "The keys of the tasks that must be completed first."),
	"tasks.when":  answerConditionText,
	"done": i18n.T(
		"fileformat.formDone", "The reply to the requester when all tasks are completed. Default: the tasks' titles.",
	),
}.with("approval.", approversKeys)

var mailKeys = explanations{
	"answer":   i18n.T("fileformat.mailAnswer", "To the requester: an agent's reply."),
	"approval": i18n.T("fileformat.mailApproval", "To an approver: an approval is waiting."),
	"assigned": i18n.T("fileformat.mailAssigned", "To an agent: a record was assigned to them."),
	"call_out": i18n.T("fileformat.mailCallOut", "To the person on call: they are being paged."),
	"clock":    i18n.T("fileformat.mailClock", "To an agent: an SLA warning."),
	"digest":   i18n.T("fileformat.mailDigest", "The summary of several notifications."),
	"footer":   i18n.T("fileformat.mailFooter", "The footer of emails."),
	"link":     i18n.T("fileformat.mailLink", "The line with the link to the portal. It replaces the button."),
	"mention":  i18n.T("fileformat.mailMention", "To an agent: they were mentioned."),
	"receipt":  i18n.T("fileformat.mailReceipt", "To the requester: the confirmation that the ticket was received."),
	"rejected": i18n.T("fileformat.mailRejected", "To the requester: the request was rejected."),
	"reply":    i18n.T("fileformat.mailReply", "To an agent: a ticket has a new reply."),
	"resolved": i18n.T("fileformat.mailResolved", "To the requester: the ticket was resolved."),
	"shifts":   i18n.T("fileformat.mailShifts", "To an agent: their on-call shifts have changed."),
	"survey":   i18n.T("fileformat.mailSurvey", "To the requester: the satisfaction survey."),
}

var majorIncidentsKeys = explanations{
	"priorities": i18n.T(
		"fileformat.majorIncidentsPriorities", "Incidents of these priorities are proposed as major incidents. Default: 1.",
	),
	"continuity_classes": i18n.T(
		"fileformat.majorIncidentsContinuityClasses",
		"So are incidents whose service has one of these continuity classes, such as critical.",
	),
	"parts": i18n.T(
		"fileformat.majorIncidentsParts", "So are incidents with at least this many child incidents. 0 turns it off. Default: 5.",
	),
	"update_minutes": i18n.T("fileformat.majorIncidentsUpdateMinutes", "The minutes between status updates. Default: 30."),
}

var booksKeys = explanations{
	"year_begins": i18n.T("fileformat.booksYearBegins", "The month in which the fiscal year begins, from 1 to 12. Default: 1."),
	"currency":    currencyText,
	"work_days": i18n.T(
		"fileformat.booksWorkDays", "The key of the calendar on whose business days notices are sent. Default: any day.",
	),
	"written_off": i18n.T(
		"fileformat.booksWrittenOff", "The depreciation period in months, by asset class. 0 means no depreciation.",
	),
}

var brandingKeys = explanations{
	"name":   i18n.T("fileformat.brandingName", "The name of your organisation. Default: the name in the letterhead."),
	"colour": i18n.T("fileformat.brandingColour", "The colour of headers, buttons and links, such as #005a9c. Default: the portal's colour."),
	"logo":   i18n.T("fileformat.brandingLogo", "The logo as a PNG or JPEG picture in Base64. The Branding page produces this value."),
}

var letterheadKeys = explanations{
	"organisation": i18n.T("fileformat.letterheadOrganisation", "The name of your organisation."),
	"lines":        i18n.T("fileformat.letterheadLines", "Further lines, such as the address. Default: the site's address."),
}

var signInKeys = explanations{
	"required": i18n.T("fileformat.signInRequired", "Computers with only one user also need a PIN. Default: false."),
	"idle_minutes": i18n.T(
		"fileformat.signInIdleMinutes", "The minutes without input after which a computer with a PIN locks. Default: 10.",
	),
	"min_length": i18n.T("fileformat.signInMinLength", "The minimum length of a new PIN or passphrase. Default: 6."),
}

var automationKeys = explanations{
	"label":         labelText,
	"kinds":         kindsText,
	"when":          i18n.T("fileformat.automationWhen", "The events that trigger the rule."),
	"when=created":  i18n.T("fileformat.automationWhenCreated", "The record is created."),
	"when=changed":  i18n.T("fileformat.automationWhenChanged", "An edit makes the conditions true."),
	"when=answered": i18n.T("fileformat.automationWhenAnswered", "The requester writes a message."),
	"when=replied":  i18n.T("fileformat.automationWhenReplied", "Someone replies to the requester."),
	"when=quiet":    i18n.T("fileformat.automationWhenQuiet", "Nobody has edited the record for the time under after."),
	"after": i18n.T(
		"fileformat.automationAfter", "For quiet: the period of inactivity, such as 4 hours or 3 working days.",
	),
	"calendar": calendarText,
	"if": i18n.T(
		"fileformat.automationIf",
		"The conditions that must all be met, by field name. One of a field's values must match; none matches an empty "+
			"field.",
	),
	"unless": i18n.T(
		"fileformat.automationUnless", "Exceptions in the same form. The rule does not run if one of them matches.",
	),
	"then.chat":         i18n.T("fileformat.automationThenChat", "The chat messages to post."),
	"then.chat.channel": i18n.T("fileformat.automationThenChatChannel", "The name of the notification channel."),
	"then.chat.text":    i18n.T("fileformat.automationThenChatText", "The message as plain text, with the same placeholders."),
}.with("", actionsKeys)

var recurringKeys = explanations{
	"label":    labelText,
	"every":    i18n.T("fileformat.recurringEvery", "How often the record is created."),
	"interval": i18n.T("fileformat.recurringInterval", "The interval: 2 with week means every other week."),
	"days":     daysText,
	"at":       i18n.T("fileformat.recurringAt", "The time of day, such as 08:00."),
	"calendar": i18n.T(
		"fileformat.recurringCalendar", "The key of the calendar that gives the business days and the time zone.",
	),
	"closed": i18n.T(
		"fileformat.recurringClosed", "What happens if the date is not a business day. Default: next open day.",
	),
	"closed=next open day": i18n.T("fileformat.recurringClosedNextOpenDay", "The record is created on the next business day."),
	"closed=open day before": i18n.T(
		"fileformat.recurringClosedOpenDayBefore", "The record is created on the previous business day.",
	),
	"closed=left out": i18n.T("fileformat.recurringClosedLeftOut", "The occurrence is skipped."),
	"from":            i18n.T("fileformat.recurringFrom", "The start date, such as 2026-12-24."),
	"kind":            i18n.T("fileformat.recurringKind", "The record type to create. Default: request."),
	"sites":           i18n.T("fileformat.recurringSites", "The codes of the sites that get a record. Default: all."),
	"fields":          valuesText,
	"tags":            tagsText,
}.with("every", frequencyKeys)

var changeRulesKeys = explanations{
	"questions": i18n.T(
		"fileformat.changeRulesQuestions", "The questions of the risk assessment. Default: the built-in ones.",
	),
	"questions.key":    keyText,
	"questions.label":  questionText,
	"questions.weight": i18n.T("fileformat.changeRulesQuestionsWeight", "How much the answer counts, from 1 to 10."),
	"questions.answers": i18n.T(
		"fileformat.changeRulesQuestionsAnswers", "Four answers, from the lowest risk to the highest.",
	),
	"conditions": i18n.T(
		"fileformat.changeRulesConditions",
		"The first matching condition raises the risk, whatever the answers are. Default: the built-in ones.",
	),
	"conditions.label": i18n.T("fileformat.changeRulesConditionsLabel", "The reason that is shown."),
	"conditions.if": i18n.T(
		"fileformat.changeRulesConditionsIf",
		"Each listed field must have one of the values. service_class is the continuity class of an affected service.",
	),
	"conditions.notice_hours": i18n.T(
		"fileformat.changeRulesConditionsNoticeHours", "Only if the change starts within this many hours of its creation.",
	),
	"conditions.risk":           i18n.T("fileformat.changeRulesConditionsRisk", "The minimum risk that the change gets."),
	"conditions.risk=low":       i18n.T("fileformat.changeRulesConditionsRiskLow", "Low risk."),
	"conditions.risk=moderate":  i18n.T("fileformat.changeRulesConditionsRiskModerate", "Moderate risk."),
	"conditions.risk=high":      i18n.T("fileformat.changeRulesConditionsRiskHigh", "High risk."),
	"conditions.risk=very_high": i18n.T("fileformat.changeRulesConditionsRiskVeryHigh", "Very high risk."),
}

var periodKeys = explanations{
	"label":      labelText,
	"blackout":   i18n.T("fileformat.periodBlackout", "Makes it a change freeze. Default: a maintenance window."),
	"calendar":   i18n.T("fileformat.periodCalendar", "The key of a calendar whose business hours are the period."),
	"times":      i18n.T("fileformat.periodTimes", "One-off periods, instead of a calendar."),
	"times.from": i18n.T("fileformat.periodTimesFrom", "The start, such as 2026-12-18 or 2026-12-18 22:00."),
	"times.to":   i18n.T("fileformat.periodTimesTo", "The last day, or the time at which it ends."),
	"every":      i18n.T("fileformat.periodEvery", "How often the period recurs, instead of a calendar."),
	"days":       daysText,
	"hours":      i18n.T("fileformat.periodHours", "The hours of a recurring period, such as 22:00-02:00. Default: the whole day."),
	"zone":       zoneText,
	"classes":    i18n.T("fileformat.periodClasses", "Only for assets of the classes with these keys."),
	"assets":     i18n.T("fileformat.periodAssets", "Only for these assets, given by asset tag, number or name."),
	"sites":      i18n.T("fileformat.periodSites", "Only for the assets of these sites, and for their changes that name no asset."),
	"services":   i18n.T("fileformat.periodServices", "Only for the assets that these services run on."),
}.with("every", frequencyKeys)

var tableMappingKeys = explanations{
	"label":    labelText,
	"headings": i18n.T("fileformat.tableMappingHeadings", "The headers of the tables that get this mapping, in any order."),
	"mapping":  i18n.T("fileformat.tableMappingMapping", "The text of a mapping file, as the import screen downloads it."),
}

var mappingKeys = explanations{
	"label":         labelText,
	"missing":       i18n.T("fileformat.mappingMissing", "The text that stands for an empty value in the log."),
	"date_format":   i18n.T("fileformat.mappingDateFormat", "The format of the dates, such as DD-MM-YYYY hh:mm."),
	"zone":          zoneText,
	"number":        i18n.T("fileformat.mappingNumber", "The column with the incident's number."),
	"step":          i18n.T("fileformat.mappingStep", "The column that counts an incident's updates."),
	"step_at":       i18n.T("fileformat.mappingStepAt", "The column with the time of the update."),
	"step_by":       i18n.T("fileformat.mappingStepBy", "The column with the author of the update."),
	"opened_at":     i18n.T("fileformat.mappingOpenedAt", "The column with the time at which the incident was opened."),
	"opened_by":     i18n.T("fileformat.mappingOpenedBy", "The column with the person who opened the incident."),
	"state":         i18n.T("fileformat.mappingState", "The column with the status."),
	"states":        i18n.T("fileformat.mappingStates", "For each status in the log, the key of the status in Holdfast."),
	"title":         i18n.T("fileformat.mappingTitle", "The columns from which the title is built."),
	"fields":        i18n.T("fileformat.mappingFields", "The columns to import into fields, in this order."),
	"fields.column": i18n.T("fileformat.mappingFieldsColumn", "The name of the column."),
	"fields.field":  i18n.T("fileformat.mappingFieldsField", "The name of the incident's field."),
	"fields.kind":   i18n.T("fileformat.mappingFieldsKind", "The record type that the column refers to."),
	"fields.values": i18n.T(
		"fileformat.mappingFieldsValues", "For each value in the log, the value in Holdfast. Other values are kept.",
	),
	"fields.listed_only": i18n.T("fileformat.mappingFieldsListedOnly", "Leaves the field empty for values that are not listed."),
	"facts":              i18n.T("fileformat.mappingFacts", "Columns that are stored unchanged, for comparison."),
}

var runbookKeys = explanations{
	"title":   labelText,
	"summary": usageText,
	"roles":   i18n.T("fileformat.runbookRoles", "The keys of the roles that carry it out."),
	"minutes": i18n.T("fileformat.runbookMinutes", "The typical duration in minutes."),
	"review":  i18n.T("fileformat.runbookReview", "The date of the next review, such as 2027-01-31."),
}

// byPattern holds the explanations of each file, by its config.FileShape.Pattern.
var byPattern = map[string]explanations{
	"workflows/incident.yaml":         workflowKeys,
	"workflows/request.yaml":          workflowKeys,
	"workflows/kinds/*.yaml":          workflowKeys,
	"priorities.yaml":                 prioritiesKeys,
	"defaults/tickets.yaml":           ticketDefaultsKeys,
	"categories.yaml":                 categoriesKeys,
	"choices.yaml":                    choicesKeys,
	"roles.yaml":                      rolesKeys,
	"access/exports.yaml":             exportsKeys,
	"interface/modules.yaml":          modulesKeys,
	"interface/link-buttons.yaml":     linkButtonKeys,
	"rights/*.yaml":                   rightsKeys,
	"access/duties.yaml":              dutiesKeys,
	"restrictions/defaults.yaml":      restrictionsKeys,
	"fields/*.yaml":                   fieldsKeys,
	"classes/*.yaml":                  classKeys,
	"inventory/precedence.yaml":       precedenceKeys,
	"calendars/*.yaml":                calendarKeys,
	"sla/*.yaml":                      slaKeys,
	"levels/*.yaml":                   slaOptionsKeys,
	"templates/*.yaml":                templateKeys,
	"templates/kinds/*.yaml":          templateKeys,
	"replies/*.yaml":                  replyKeys,
	"frameworks/*.yaml":               withTranslatedTitles(frameworkKeys),
	"dashboards/*.yaml":               dashboardKeys,
	"macros/*.yaml":                   macroKeys,
	"approvals/*.yaml":                approvalsKeys,
	"forms/*.yaml":                    formKeys,
	"continuity/major-incidents.yaml": majorIncidentsKeys,
	"finance/books.yaml":              booksKeys,
	"currency/original.yaml":          {"currency": currencyText},
	"paper/letterhead.yaml":           letterheadKeys,
	"computers/sign-in.yaml":          signInKeys,
	"automation/*.yaml":               automationKeys,
	"recurring/*.yaml":                recurringKeys,
	"changes/rules.yaml":              changeRulesKeys,
	"changes/periods/*.yaml":          periodKeys,
	"mappings/*.yaml":                 mappingKeys,
	"imports/*.yaml":                  tableMappingKeys,
	"runbooks/*.md":                   runbookKeys,
	"branding/branding.yaml":          brandingKeys,
	"mail/wording.yaml":               inEveryLanguage(mailKeys),
}
