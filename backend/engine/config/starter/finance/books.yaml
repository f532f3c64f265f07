# Straight-line depreciation from the month of purchase. The useful life of a class, in months, also applies to its subclasses.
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
