# Lineare Abschreibung ab dem Kaufmonat. Die Nutzungsdauer einer Klasse in Monaten gilt auch für ihre Unterklassen.
year_begins: 1
currency: EUR
work_days: office
written_off:
  computer: 36
  tablet: 36
  phone: 36
  screen: 60
  printer: 60
  server: 60
  network_device: 60
  access_point: 60
  storage: 60
  ups: 60
  rack: 120
  software: 36
