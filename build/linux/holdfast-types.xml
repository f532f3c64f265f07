<?xml version="1.0" encoding="UTF-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <!-- Detected by content only, because Git bundles use the same file extension. -->
  <mime-type type="application/x-holdfast-bundle">
    <comment>Holdfast offline bundle</comment>
    <comment xml:lang="de">Holdfast-Offline-Paket</comment>
    <icon name="holdfast"/>
    <magic priority="60">
      <match type="string" offset="0" value="holdfast bundle "/>
    </magic>
  </mime-type>
</mime-info>
