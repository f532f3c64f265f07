package config

import (
	"cmp"
	"strings"

	"holdfast/backend/core/money"
)

// FileOriginalCurrency names the currency of the amounts that are stored without one, once that is no longer the base currency.
const FileOriginalCurrency = "currency/original.yaml"

// originalCurrencyShape describes FileOriginalCurrency.
func originalCurrencyShape() Shape {
	return Object("", Required("currency", Text("the currency, such as EUR")))
}

// LoadCurrencies sets the configuration's currencies from the base currency, which may be empty, and FileOriginalCurrency.
func (l *Loader) LoadCurrencies(base string) {
	var content struct {
		Currency string `yaml:"currency"`
	}
	l.loadEach(FileOriginalCurrency, func(file string) {
		if d := l.Read(file, &content); d != nil {
			l.Collect(d)
		}
	})
	base, original := money.Code(base), money.Code(content.Currency)
	l.config.Currencies = money.Currencies{Base: cmp.Or(base, original), Original: cmp.Or(original, base)}
	l.config.NamesOriginalCurrency = original != ""
}

// denominate keeps the amounts of rules and request forms that name no currency in the original one. A form shows it once that is no
// longer the base currency.
func (l *Loader) denominate() {
	currencies := l.config.Currencies
	for i := range l.config.Automation {
		l.config.Automation[i].Currency = currencies.Original
	}
	for i := range l.config.Forms {
		if form := &l.config.Forms[i]; form.Currency == "" && currencies.Base != currencies.Original {
			form.Currency = currencies.Original
		}
	}
}

// LocalizeCurrency puts the books and the example prices of a starter configuration in a currency.
func LocalizeCurrency(starter Tree, code string) {
	for file, text := range starter {
		starter[file] = strings.Replace(text, "\ncurrency: EUR\n", "\ncurrency: "+code+"\n", 1)
	}
}
