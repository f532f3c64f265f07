package httpapi

import (
	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/site"
)

type reportInput struct {
	Name string `path:"name" doc:"a metric, or count, sum, average, median or percentile"`
	site.LocaleParams
	reportingservice.ReportParams
	reportingservice.DrillDown
}

type reportFieldsInput struct {
	Name string `path:"name"`
	Kind string `query:"kind" doc:"for count, sum, average, median and percentile: the record kind"`
	site.LocaleParams
}
