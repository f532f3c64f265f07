package money

import (
	"cmp"
	"slices"
	"strings"
)

// Currencies are the two currencies of an organisation. They are the same until it changes its base currency.
type Currencies struct {
	Base     string // of totals, and of new amounts unless their author chooses another
	Original string // of the stored amounts that name none
}

// Resolve returns the code that a stored currency stands for.
func (c Currencies) Resolve(stored string) string { return cmp.Or(Code(stored), c.Original) }

// Amount returns a stored amount with its resolved currency.
func (c Currencies) Amount(hundredths int64, stored string) Amount {
	return Amount{hundredths, c.Resolve(stored)}
}

// IsImplied reports whether a new amount has a currency without naming it.
func (c Currencies) IsImplied(code string) bool { return code == c.Base && code == c.Original }

// The codes of ISO 4217 by their number of decimals, with those that were replaced recently enough to occur in an inventory.
var (
	noDecimals    = strings.Fields(`BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX VND VUV XAF XOF XPF`)
	threeDecimals = strings.Fields(`BHD IQD JOD KWD LYD OMR TND`)
	twoDecimals   = strings.Fields(`
		AED AFN ALL AMD ANG AOA ARS AUD AWG AZN BAM BBD BDT BGN BMD BND BOB BRL BSD BTN BWP BYN BZD CAD CDF CHF CNY COP CRC CUP CVE CZK
		DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS GIP GMD GTQ GYD HKD HNL HRK HTG HUF IDR ILS INR IRR JMD KES KGS KHR KPW KYD KZT
		LAK LBP LKR LRD LSL MAD MDL MGA MKD MMK MNT MOP MRU MUR MVR MWK MXN MYR MZN NAD NGN NIO NOK NPR NZD PAB PEN PGK PHP PKR PLN QAR
		RON RSD RUB SAR SBD SCR SDG SEK SGD SHP SLE SOS SRD SSP STN SYP SZL THB TJS TMT TOP TRY TTD TWD TZS UAH USD UYU UZS VES WST XCD
		XCG YER ZAR ZMW ZWG`)
)

// symbols maps signs and names in upper case to the currencies that they can mean, the most common first.
var symbols = map[string]string{
	"$": "USD CAD AUD NZD SGD HKD TWD MXN ARS CLP COP", "¥": "JPY CNY", "￥": "JPY CNY", "KR": "SEK NOK DKK ISK", "RS": "INR PKR LKR NPR",
	"€": "EUR", "EURO": "EUR", "EUROS": "EUR", "£": "GBP", "FR": "CHF", "SFR": "CHF", "円": "JPY", "YEN": "JPY", "JP¥": "JPY", "元": "CNY",
	"CN¥": "CNY", "RMB": "CNY", "US$": "USD", "C$": "CAD", "CA$": "CAD", "A$": "AUD", "AU$": "AUD", "NZ$": "NZD", "S$": "SGD", "HK$": "HKD",
	"NT$": "TWD", "MX$": "MXN", "R$": "BRL", "₹": "INR", "₩": "KRW", "₽": "RUB", "₺": "TRY", "TL": "TRY", "₪": "ILS", "₫": "VND", "₴": "UAH",
	"₦": "NGN", "₱": "PHP", "฿": "THB", "ZŁ": "PLN", "KČ": "CZK", "FT": "HUF", "LEI": "RON", "R": "ZAR", "RM": "MYR", "RP": "IDR",
	"KD": "KWD", "BD": "BHD", "U$D": "USD", "U$S": "USD",
}

// IsCode reports whether a text is the code of a currency, in upper case.
func IsCode(text string) bool { return Decimals(text) != 2 || slices.Contains(twoDecimals, text) }

// Decimals returns the number of decimals with which a currency is written, and 2 for an unknown one.
func Decimals(code string) int {
	switch {
	case slices.Contains(noDecimals, code):
		return 0
	case slices.Contains(threeDecimals, code):
		return 3
	}
	return 2
}

// Meanings returns the currencies that a code, sign or name can stand for, the most common first, or none.
func Meanings(symbol string) []string {
	if symbol = Code(symbol); IsCode(symbol) {
		return []string{symbol}
	}
	return strings.Fields(symbols[symbol])
}

// Code returns the code of a currency as somebody typed it, such as EUR for "eur" or "€". An unknown or ambiguous text is only put in
// upper case, and counts as a currency of its own.
func Code(typed string) string {
	typed = strings.ToUpper(strings.TrimSpace(typed))
	if code := symbols[typed]; len(code) == len("EUR") {
		return code
	}
	return typed
}
