package vocabulary

// supplyHeadings are the headings of tables of consumables, accessories and components.
var supplyHeadings = indexHeadings(map[string]string{
	"title":        `item, item name, product, consumable, consumable name, accessory name, component name, artikel, bezeichnung`,
	"quantity":     `qty, quantity, stock, in stock, on hand, total, remaining, avail, menge, anzahl, stückzahl, bestand, quantité`,
	"minimum":      `min, min amount, min amt, min qty, minimum, minimum quantity, reorder level, reorder point, mindestmenge, meldebestand`,
	"price":        `purchase cost, purchase price, unit cost, unit price, cost, stückpreis, einzelpreis, prix`,
	"supplier":     `vendor, fournisseur`,
	"order_number": `purchase order, po number`,
})
