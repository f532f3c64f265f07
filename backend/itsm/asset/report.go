package asset

import (
	"encoding/json"
	"strconv"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
)

// The sources of an asset's data.
const (
	SourceAgent     = "agent"
	SourceIntune    = "intune"
	SourceGoogle    = "google"
	SourceDiscovery = "discovery"
	SourceHost      = "host"   // the inventory of its hypervisor, database server or wireless controller
	SourceImport    = "import" // a table or an export
	SourceManual    = "manual"
)

// The sections of a report that have an age of their own, like each attribute and each type of component.
const (
	SectionPorts      = "ports"
	SectionSupplies   = "supplies"
	SectionCounters   = "counters"
	SectionVolumes    = "volumes"
	SectionProperties = "properties"
	SectionComponents = "components"
)

// ComponentSection returns the name under which the age of one type of component is stored.
func ComponentSection(componentType string) string { return SectionComponents + "." + componentType }

// Report is everything that one source has reported about an asset. Its halves are stored separately, so that a daily report rewrites
// only the small one.
type Report struct {
	Description
	Readings
}

// Description is the half of a Report that rarely changes.
type Description struct {
	Keys       []string               `json:"keys,omitempty"`     // the identifiers, each as type:value
	Values     map[string]string      `json:"values,omitempty"`   // by field; see ParseValue
	Defaults   map[string]string      `json:"defaults,omitempty"` // the name and class that were assumed for a new asset
	Ports      []Port                 `json:"ports,omitempty"`
	Components map[string][]Component `json:"components,omitempty"` // by type
	Properties map[string]string      `json:"properties,omitempty"`
	Relations  []ReportedRelation     `json:"relations,omitempty"`
}

// Readings is the half of a Report that changes daily.
type Readings struct {
	Observed map[string]int64 `json:"observed,omitempty"` // when each field and section was last reported, in Unix seconds
	Supplies []Supply         `json:"supplies,omitempty"`
	Counters map[string]int64 `json:"counters,omitempty"`
	Volumes  []Volume         `json:"volumes,omitempty"`
}

// ReportedRelation is a relation that a source reports.
type ReportedRelation struct {
	Section string    `json:"section"` // the part of the inventory that lists it
	As      string    `json:"as"`
	To      record.ID `json:"to"`
	Manual  bool      `json:"manual,omitempty"` // the link existed before it was reported, so it stays when the reports end
}

// ObservedAt returns when a field or section was last reported, or the zero time.
func (r *Readings) ObservedAt(name string) time.Time {
	if seconds, found := r.Observed[name]; found {
		return time.Unix(seconds, 0).UTC()
	}
	return time.Time{}
}

// LastObserved returns when the source last reported anything.
func (r *Readings) LastObserved() (last time.Time) {
	for name := range r.Observed {
		if at := r.ObservedAt(name); at.After(last) {
			last = at
		}
	}
	return last
}

// Reports holds an asset's reports by source.
type Reports map[string]*Report

// storedHalf is a member of FieldReports or FieldReadings. They are sets, so that devices that report concurrently cause no sync
// conflict. The leader merges such reports. If a source has several members anyway, the newest counts.
type storedHalf[T any] struct {
	Source string `json:"source"`
	At     int64  `json:"at"` // when the source last saw the device, in Unix seconds
	Data   T      `json:"data"`
}

// ReportsOf decodes an asset's reports. The caller may modify them.
func ReportsOf(state *record.State) Reports {
	return ReportsIn(state.Texts(FieldReports), state.Texts(FieldReadings), nil)
}

// ReportsIn decodes members of FieldReports and FieldReadings. Readings without a description take that of their source in earlier.
func ReportsIn(descriptions, readings []string, earlier Reports) Reports {
	reports := Reports{}
	for source, half := range newestHalves[Description](descriptions) {
		reports[source] = &Report{Description: half.Data}
	}
	for source, half := range newestHalves[Readings](readings) {
		if reports[source] == nil && earlier[source] != nil {
			reports[source] = &Report{Description: earlier[source].Description}
		}
		if report := reports[source]; report != nil {
			report.Readings = half.Data
		}
	}
	return reports
}

// newestHalves returns the newest readable member of a field for each source.
func newestHalves[T any](members []string) map[string]storedHalf[T] {
	newest := map[string]storedHalf[T]{}
	for _, text := range members {
		var half storedHalf[T]
		if json.Unmarshal([]byte(text), &half) == nil && half.At >= newest[half.Source].At {
			newest[half.Source] = half
		}
	}
	return newest
}

// WithReportHalf returns members, those of FieldReports or FieldReadings, with data in place of what a source reported before.
func WithReportHalf[T Description | Readings](members []string, source string, data T, at time.Time) []string {
	encoded, _ := json.Marshal(storedHalf[T]{source, at.Unix(), data}) // these types always encode
	result := []string{string(encoded)}
	for _, text := range members {
		if SourceOfHalf(text) != source {
			result = append(result, text)
		}
	}
	return result
}

// SourceOfHalf returns the source of a member of FieldReports or FieldReadings, or "" if it is unreadable.
func SourceOfHalf(member string) string {
	var half storedHalf[struct{}]
	if json.Unmarshal([]byte(member), &half) != nil {
		return ""
	}
	return half.Source
}

// ParseValue converts a reported text to a value of a single-valued field. It returns nil if the text does not suit the field.
func ParseValue(field record.Definition, text string) record.Value {
	if text == "" || field.Rule != record.RuleRegister && field.Rule != record.RuleUnique {
		return nil
	}
	switch field.Type {
	case record.TypeText, record.TypeChoice:
		return record.Text(text)
	case record.TypeInteger:
		if number, err := strconv.ParseInt(text, 10, 64); err == nil {
			return record.Integer(number)
		}
	case record.TypeFlag:
		if flag, err := strconv.ParseBool(text); err == nil {
			return record.Flag(flag)
		}
	case record.TypeRef:
		if id, err := uuid.Parse(text); err == nil {
			return record.Ref(id)
		}
	}
	return nil
}
