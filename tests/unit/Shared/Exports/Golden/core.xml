<cp:coreProperties xmlns:cp="http://schemas.openxmlformats.org/package/2006/metadata/core-properties" xmlns:dc="http://purl.org/dc/elements/1.1/" xmlns:dcterms="http://purl.org/dc/terms/" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
  <dc:title>Felles høringssvar: Ny lov om psykisk helse</dc:title>
  <dc:creator>KBT</dc:creator>
  <dc:language>nb-NO</dc:language>
  <cp:lastModifiedBy>KBT</cp:lastModifiedBy>
  <dcterms:created xsi:type="dcterms:W3CDTF">2027-01-14T23:30:00Z</dcterms:created>
  <dcterms:modified xsi:type="dcterms:W3CDTF">2027-01-14T23:30:00Z</dcterms:modified>
</cp:coreProperties>
