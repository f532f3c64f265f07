package service

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/form"
	"holdfast/backend/site"
)

// FormCost is a price as amounts, which a client formats in its reader's language.
type FormCost struct {
	Once     int64  `json:"once" doc:"the one-off amount, in hundredths"`
	Monthly  int64  `json:"monthly" doc:"the monthly amount, in hundredths"`
	Currency string `json:"currency"`
}

// AnswerPrice is the price of one answer of a request.
type AnswerPrice struct {
	Text string   `json:"text" doc:"the price as the description has it, in brackets at the end of the answer"`
	Cost FormCost `json:"cost"`
}

// CostOf returns the amounts of a price, or nil if it is zero.
func CostOf(currency string, price form.Price) *FormCost {
	if price == (form.Price{}) {
		return nil
	}
	return &FormCost{Once: price.Once, Monthly: price.Monthly, Currency: currency}
}

// RequestCost returns the total price of a request that was submitted through a form and the prices of its answers, or nil if it has none.
// Both are also nil once the description or the form has changed, because they could then contradict the prices in the description.
func RequestCost(v *site.Services, state *record.State) (total *FormCost, prices []AnswerPrice) {
	submission := v.Desk.FormOf(state)
	if submission == nil || !submission.IsDescribedBy(state.Shown(trait.FieldDescription).AsText()) {
		return nil, nil
	}
	for _, price := range submission.Prices {
		prices = append(prices, AnswerPrice{Text: submission.FormatPrice(price), Cost: *CostOf(submission.Currency(), price)})
	}
	return CostOf(submission.Currency(), submission.Price), prices
}
