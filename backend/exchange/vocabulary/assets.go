package vocabulary

import (
	"slices"
	"strings"
)

// assetHeadings maps the headings of asset tables to fields.
var assetHeadings = indexHeadings(map[string]string{
	CreatedAt: `created, created at, date created, date de création, erstellt, erstellt am`,
	ChangedAt: `updated, updated at, last update, last updated, last inventory, dernière modification, geändert, letzte änderung`,
	"name": `name, item name, asset name, device name, computer name, hostname, host name, device, computer,
		asset, nom, nom de l'appareil, rechner, rechnername, gerätename`,
	"class":  `class, category, type, asset type, device type, asset category, item type, ci type, ci class, catégorie`,
	"status": `status, state, checkout type, asset status, statut, état`,
	"asset_tag": `asset tag, tag, asset number, asset no, asset id, inventory number, inventory no,
		inventory tag, numéro d'inventaire, inventarnummer`,
	"serial":       `serial number, device serial number, serial, serial no, s/n, sn, service tag, numéro de série, seriennummer`,
	"manufacturer": `manufacturer, brand, make, vendor, fabricant, marque, hersteller`,
	"model":        `model, model name, product, modèle, modell`,
	"location":     `location, checked out to location, default location, place, room, floor, building, site, gebäude, etage, lieu, standort, ort, raum`,
	"user": `user, assigned to, checked out to, used by, assigned user, holder, utilisateur,
		checked out to username, checked out to first name, checked out to last name, checked out to email`,
	"supplier":     `supplier, reseller, fournisseur, lieferant`,
	"order_number": `order number, purchase order, po number, invoice number, numéro de commande, bestellnummer`,
	"purchased_at": `purchase date, purchased, purchased on, bought, bought on, date of purchase, date d'achat, kaufdatum`,
	"price":        `price, purchase cost, purchase price, cost, value, valeur, prix, kaufpreis, einzelpreis, anschaffungswert`,
	"warranty_until": `warranty until, warranty, warranty end, warranty expires, warranty months, warranty expiration, garantie,
		informations financières et administratives - durée de garantie, financial and administrative information - warranty duration`,
	"notes":           `notes, asset notes, comment, comments, remarks, commentaires, bemerkung, bemerkungen`,
	"owner":           `owner, responsible, responsable`,
	"own_memory":      `memory, ram, components memory, arbeitsspeicher`,
	"own_processor":   `processor, cpu, components processor, processeur, prozessor`,
	"own_ip_address":  `ip, ip address, adresse ip`,
	"own_mac_address": `mac, mac address, adresse mac`,

	"own_operating_system": `operating system, os, operating system name, système d'exploitation, betriebssystem`,
})

// preferredHeadings outrank other columns for the same field. For example, the location that a device is checked out to is its actual
// location.
var preferredHeadings = []string{
	"checkout type", "checked out to location", "item name", "remaining", "avail", "opened for", "on behalf of",
}

// IsPreferred reports whether a column outranks others that map to the same field.
func IsPreferred(heading string) bool {
	plain := Normalise(heading)
	return slices.Contains(preferredHeadings, plain) || strings.HasSuffix(plain, "requested for")
}

// IsFallback reports whether a column is used only when the others for the same field are empty.
func IsFallback(kind, heading string) bool {
	switch Normalise(heading) {
	case "default location", "severity", "user id", "service tag":
		return true
	case "name":
		return kind == "person" || kind == "incident" || kind == "request"
	}
	return false
}

// IsAssetState reports whether a word is a status that assets have.
func IsAssetState(word string) bool { return assetStates[Normalise(word)] != "" }

// assetStates maps words to asset states.
var assetStates = indexSynonyms(map[string]string{
	"ordered": `ordered, on order, in transit, bestellt, commandé, planned`,
	"in_stock": `in stock, stock, returned, storage, unassigned, ready to deploy, deployable, available, pending, spare,
		in store, auf lager, lager, bereit zum herausgeben, einsatzbereit, ausstehend, ausstehende, verfügbar, en stock, disponible,
		unused, not in use, not assigned, idle, inventory, staged, reserved, ready, free, warehouse, unallocated, unissued`,
	"in_use": `in use, installed, issued, allocated, deployed, active, assigned, user, location, asset, checked out,
		production, operational, in betrieb, im einsatz, herausgegeben, aktiv, actif, en service, en production, utilisé, in service, online,
		running, working, live, loaned, on loan, borrowed`,
	"in_repair": `in repair, out for repair, out for diagnostics, pending diagnostics, repair, broken, faulty, damaged,
		defective, maintenance, in reparatur, reparatur, defekt, en réparation, en panne, needs repair, need repair, for repair,
		needs maintenance, pending repair, awaiting repair, repairing, not working, out of order, failed, rma`,
	"retired": `retired, archived, undeployable, broken - not fixable, lost/stolen, lost, stolen, missing, decommissioned,
		out of service, ausgemustert, archiviert, nicht herausgebbar, außer betrieb, verloren, retiré, hors service, obsolete,
		inactive, end of life, eol, written off, decommissioning, pending disposal, awaiting disposal, for disposal, to be disposed`,
	"disposed": `disposed, disposed of, scrapped, sold, recycled, donated, entsorgt, verkauft, verschrottet, mis au rebut, recyclé,
		vendu, destroyed, discarded, scrap`,
})

// classes maps words to the built-in asset classes.
var classes = indexSynonyms(map[string]string{
	"computer": `computers, rechner, ordinateur, ordinateurs`,
	"laptop": `laptop, laptops, notebook, notebooks, portable, portables, macbook, ordinateur portable, laptop computer,
		laptop pc, notebook computer, notebook pc, chromebook, ultrabook`,
	"desktop": `desktop, desktops, pc, pcs, workstation, workstations, tower, mini tower, all in one, arbeitsplatzrechner,
		desktop-pc, desktop computer, thin client, imac`,
	"tablet":  `tablet, tablets, ipad, tablette, tablet pc, tablet computer`,
	"screen":  `screen, screens, monitor, monitors, display, displays, monitore, bildschirme, écran, écrans, moniteur`,
	"printer": `printer, printers, scanner, multifunction, mfp, drucker, imprimante, imprimantes, copier, plotter`,
	"phone": `phone, phones, smartphone, smartphones, mobile phone, mobile phones, cell phone, voip phones, handy,
		handys, mobiltelefon, telefone, téléphone, téléphones, mobile, mobile device, iphone`,
	"server": `server, servers, rack server, rack mount chassis, blade, hypervisor, serveur, serveurs`,
	"virtual_machine": `virtual machine, virtual machines, vm, vms, machine virtuelle, vmware, virtualbox, hyper-v,
		virtual server`,
	"network_device": `network, networking, network device, network devices, network equipment, switch, switches, router,
		routers, firewall, firewalls, netzwerk, netzwerkgeräte, réseau, matériel réseau, load balancer, modem`,
	"access_point": `access point, access points, wifi, wlan, accesspoint, ap, wap`,
	"storage":      `storage, nas, san, speicher, stockage`,
	"ups":          `ups, usv, onduleur`,
	"application":  `application, applications, anwendungen`,
	"software":     `software, licences, licenses`,
	"other": `other, others, misc, miscellaneous, accessories, accessory, sonstiges, sonstige, zubehör, andere, autre,
		autres, divers`,
})
