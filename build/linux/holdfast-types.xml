<?xml version="1.0" encoding="UTF-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <!-- Known by its first line alone: git's bundles have the same ending. -->
  <mime-type type="application/x-holdfast-bundle">
    <comment>Holdfast bundle</comment>
    <comment xml:lang="de">Holdfast-Bündel</comment>
    <icon name="holdfast"/>
    <magic priority="60">
      <match type="string" offset="0" value="holdfast bundle "/>
    </magic>
  </mime-type>
</mime-info>
