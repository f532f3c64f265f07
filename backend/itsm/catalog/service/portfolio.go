package service

import (
	"context"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/catalog"
	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/site"
)

// Portfolio lists all services by stage, with the workload of their teams.
type Portfolio struct {
	Stages []PortfolioStage `json:"stages"`
	Teams  []TeamLoad       `json:"teams"`
}

// PortfolioStage holds the services of one lifecycle stage.
type PortfolioStage struct {
	Label    string             `json:"label"`
	Services []PortfolioService `json:"services" doc:"the most valuable first"`
}

// PortfolioService is one service of the portfolio, with display values.
type PortfolioService struct {
	Service site.Ref  `json:"service"`
	Value   string    `json:"value"`
	Risk    string    `json:"risk"`
	RiskKey string    `json:"riskKey" doc:"such as high"`
	Cost    string    `json:"cost" doc:"the cost of the last 12 months"`
	Effort  int64     `json:"effort" doc:"hours per month"`
	Team    *site.Ref `json:"team,omitempty"`
}

// TeamLoad compares a team's capacity with the effort for its services, in hours per month.
type TeamLoad struct {
	Team     site.Ref `json:"team"`
	Capacity int64    `json:"capacity"`
	Live     int64    `json:"live"`
	Pipeline int64    `json:"pipeline"`
}

// GetPortfolio groups services by stage, with their value, risk and cost of the last 12 months. It also compares each team's capacity
// with the effort for its live and pipeline services.
func GetPortfolio(ctx context.Context, r *site.ReadContext, _ *site.LocaleParams, localizer site.Localizer) (Portfolio, error) {
	board := Portfolio{Teams: []TeamLoad{}}
	spent, err := reportingservice.ComputeReport(
		ctx, r, "cost", reportingservice.ReportParams{Period: "12m", By: trait.FieldService}, reportingservice.DrillDown{}, localizer,
	)
	costs, efforts := map[string]string{}, map[string]int64{}
	for _, row := range spent.Rows {
		costs[row.Key] = row.Text
	}
	for _, stage := range r.Choices(catalog.Service, catalog.FieldStage) {
		column := PortfolioStage{stage.Label, []PortfolioService{}}
		for _, value := range append(r.Choices(catalog.Service, catalog.FieldValue), site.Choice{Key: query.None}) {
			for _, service := range r.Cache.Find(catalog.Service, map[string][]string{
				catalog.FieldStage: {stage.Key}, catalog.FieldValue: {value.Key},
			}) {
				risk, effort := r.Label(service.Kind, catalog.FieldRisk, service.Text(catalog.FieldRisk)),
					service.Integer(catalog.FieldEffort)
				efforts[stage.Key+service.Ref(catalog.FieldTeam).String()] += effort
				column.Services = append(column.Services, PortfolioService{
					*r.Ref(service.ID), value.Label, risk, service.Text(catalog.FieldRisk), costs[service.ID.String()], effort,
					r.Ref(service.Ref(catalog.FieldTeam)),
				})
			}
		}
		board.Stages = append(board.Stages, column)
	}
	for _, team := range r.Cache.Find(identity.Team, nil) {
		load := TeamLoad{
			*r.Ref(team.ID), team.Integer(identity.FieldCapacity), efforts[catalog.StageLive+team.ID.String()],
			efforts[catalog.StagePipeline+team.ID.String()],
		}
		if load.Capacity+load.Live+load.Pipeline > 0 {
			board.Teams = append(board.Teams, load)
		}
	}
	return board, err
}
