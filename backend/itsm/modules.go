package itsm

import (
	"strings"

	"holdfast/backend/engine/config"
)

// modules are the parts of the product that an organisation can switch off. The service desk is not among them.
var modules = []config.Module{
	{
		Key: "assets", IsBasic: true,
		Kinds: strings.Fields("asset asset_model stocktake supply receipt"),
		Pages: strings.Fields("manage-assets check-out-assets take-stock assets stock"),
	},
	{
		Key: "knowledge", IsBasic: true,
		Kinds: strings.Fields("article"),
		Pages: strings.Fields("knowledge-articles import-documents knowledge"),
	},
	{
		Key: "continuity", IsBasic: true,
		Kinds: strings.Fields("bia plan plan_step plan_role continuity_event major_incident outage staff_alert"),
		Pages: strings.Fields("continuity-plans drills major-incidents outage-readiness staff-alerts continuity"),
	},
	// Time entries are visits too, and stay on the pages of tickets.
	{
		Key:   "field_service",
		Kinds: strings.Fields("visit"),
		Pages: strings.Fields("field-visits dispatch"),
	},
	{
		Key:   "problems",
		Kinds: strings.Fields("problem"),
		Pages: strings.Fields("manage-problems"),
	},
	{
		Key:   "changes",
		Kinds: strings.Fields("change meeting release"),
		Pages: strings.Fields("plan-a-change plan-a-release cab-meetings changes"),
	},
	{
		Key:   "monitoring",
		Kinds: strings.Fields("alert alert_source alert_rule check check_history rota rota_cover"),
		Pages: strings.Fields("alerts-and-on-call monitoring on-call"),
	},
	{
		Key:   "maintenance",
		Kinds: strings.Fields("maintenance_plan inspection inspection_item"),
		Pages: strings.Fields("plan-maintenance maintenance"),
	},
	{
		Key:   "discovery",
		Kinds: strings.Fields("discovery_range discovery_scan discovery_finding"),
		Pages: strings.Fields("discovery"),
	},
	{
		Key:   "contracts",
		Kinds: strings.Fields("contract licence supplier"),
		Pages: strings.Fields("contracts-and-licences contracts"),
	},
	{
		Key:   "service_reviews",
		Kinds: strings.Fields("customer service_review service_target improvement measurement"),
		Pages: strings.Fields("service-report"),
	},
	{
		Key:   "finance",
		Kinds: strings.Fields("budget expense exchange_rate labour_rate month_close cost_statement"),
		Pages: strings.Fields("close-a-month finance"),
	},
	{
		Key: "governance",
		Kinds: strings.Fields(`
			risk risk_alternative control evidence access_right access access_review audit finding policy obligation processing
			data_breach retention_rule privacy_request privacy_task soa soa_entry
		`),
		Pages: strings.Fields("risks-and-controls personal-data governance"),
	},
}
