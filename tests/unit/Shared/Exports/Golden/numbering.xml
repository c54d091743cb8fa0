<w:numbering xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">
  <w:abstractNum w:abstractNumId="0">
    <w:multiLevelType w:val="hybridMultilevel" />
    <w:lvl w:ilvl="0">
      <w:start w:val="1" />
      <w:numFmt w:val="bullet" />
      <w:pStyle w:val="ListBullet" />
      <w:lvlText w:val="•" />
      <w:lvlJc w:val="left" />
      <w:pPr>
        <w:ind w:left="425" w:hanging="425" />
      </w:pPr>
    </w:lvl>
    <w:lvl w:ilvl="1">
      <w:start w:val="1" />
      <w:numFmt w:val="bullet" />
      <w:lvlText w:val="–" />
      <w:lvlJc w:val="left" />
      <w:pPr>
        <w:ind w:left="850" w:hanging="425" />
      </w:pPr>
    </w:lvl>
    <w:lvl w:ilvl="2">
      <w:start w:val="1" />
      <w:numFmt w:val="bullet" />
      <w:lvlText w:val="•" />
      <w:lvlJc w:val="left" />
      <w:pPr>
        <w:ind w:left="1275" w:hanging="425" />
      </w:pPr>
    </w:lvl>
    <w:lvl w:ilvl="3">
      <w:start w:val="1" />
      <w:numFmt w:val="bullet" />
      <w:lvlText w:val="–" />
      <w:lvlJc w:val="left" />
      <w:pPr>
        <w:ind w:left="1700" w:hanging="425" />
      </w:pPr>
    </w:lvl>
    <w:lvl w:ilvl="4">
      <w:start w:val="1" />
      <w:numFmt w:val="bullet" />
      <w:lvlText w:val="•" />
      <w:lvlJc w:val="left" />
      <w:pPr>
        <w:ind w:left="2125" w:hanging="425" />
      </w:pPr>
    </w:lvl>
    <w:lvl w:ilvl="5">
      <w:start w:val="1" />
      <w:numFmt w:val="bullet" />
      <w:lvlText w:val="–" />
      <w:lvlJc w:val="left" />
      <w:pPr>
        <w:ind w:left="2550" w:hanging="425" />
      </w:pPr>
    </w:lvl>
    <w:lvl w:ilvl="6">
      <w:start w:val="1" />
      <w:numFmt w:val="bullet" />
      <w:lvlText w:val="•" />
      <w:lvlJc w:val="left" />
      <w:pPr>
        <w:ind w:left="2975" w:hanging="425" />
      </w:pPr>
    </w:lvl>
    <w:lvl w:ilvl="7">
      <w:start w:val="1" />
      <w:numFmt w:val="bullet" />
      <w:lvlText w:val="–" />
      <w:lvlJc w:val="left" />
      <w:pPr>
        <w:ind w:left="3400" w:hanging="425" />
      </w:pPr>
    </w:lvl>
    <w:lvl w:ilvl="8">
      <w:start w:val="1" />
      <w:numFmt w:val="bullet" />
      <w:lvlText w:val="•" />
      <w:lvlJc w:val="left" />
      <w:pPr>
        <w:ind w:left="3825" w:hanging="425" />
      </w:pPr>
    </w:lvl>
  </w:abstractNum>
  <w:abstractNum w:abstractNumId="1">
    <w:multiLevelType w:val="hybridMultilevel" />
    <w:lvl w:ilvl="0">
      <w:start w:val="1" />
      <w:numFmt w:val="decimal" />
      <w:pStyle w:val="ListNumber" />
      <w:lvlText w:val="%1." />
      <w:lvlJc w:val="left" />
      <w:pPr>
        <w:ind w:left="425" w:hanging="425" />
      </w:pPr>
    </w:lvl>
    <w:lvl w:ilvl="1">
      <w:start w:val="1" />
      <w:numFmt w:val="decimal" />
      <w:lvlText w:val="%2." />
      <w:lvlJc w:val="left" />
      <w:pPr>
        <w:ind w:left="850" w:hanging="425" />
      </w:pPr>
    </w:lvl>
    <w:lvl w:ilvl="2">
      <w:start w:val="1" />
      <w:numFmt w:val="decimal" />
      <w:lvlText w:val="%3." />
      <w:lvlJc w:val="left" />
      <w:pPr>
        <w:ind w:left="1275" w:hanging="425" />
      </w:pPr>
    </w:lvl>
    <w:lvl w:ilvl="3">
      <w:start w:val="1" />
      <w:numFmt w:val="decimal" />
      <w:lvlText w:val="%4." />
      <w:lvlJc w:val="left" />
      <w:pPr>
        <w:ind w:left="1700" w:hanging="425" />
      </w:pPr>
    </w:lvl>
    <w:lvl w:ilvl="4">
      <w:start w:val="1" />
      <w:numFmt w:val="decimal" />
      <w:lvlText w:val="%5." />
      <w:lvlJc w:val="left" />
      <w:pPr>
        <w:ind w:left="2125" w:hanging="425" />
      </w:pPr>
    </w:lvl>
    <w:lvl w:ilvl="5">
      <w:start w:val="1" />
      <w:numFmt w:val="decimal" />
      <w:lvlText w:val="%6." />
      <w:lvlJc w:val="left" />
      <w:pPr>
        <w:ind w:left="2550" w:hanging="425" />
      </w:pPr>
    </w:lvl>
    <w:lvl w:ilvl="6">
      <w:start w:val="1" />
      <w:numFmt w:val="decimal" />
      <w:lvlText w:val="%7." />
      <w:lvlJc w:val="left" />
      <w:pPr>
        <w:ind w:left="2975" w:hanging="425" />
      </w:pPr>
    </w:lvl>
    <w:lvl w:ilvl="7">
      <w:start w:val="1" />
      <w:numFmt w:val="decimal" />
      <w:lvlText w:val="%8." />
      <w:lvlJc w:val="left" />
      <w:pPr>
        <w:ind w:left="3400" w:hanging="425" />
      </w:pPr>
    </w:lvl>
    <w:lvl w:ilvl="8">
      <w:start w:val="1" />
      <w:numFmt w:val="decimal" />
      <w:lvlText w:val="%9." />
      <w:lvlJc w:val="left" />
      <w:pPr>
        <w:ind w:left="3825" w:hanging="425" />
      </w:pPr>
    </w:lvl>
  </w:abstractNum>
  <w:num w:numId="1">
    <w:abstractNumId w:val="0" />
  </w:num>
  <w:num w:numId="2">
    <w:abstractNumId w:val="1" />
  </w:num>
  <w:num w:numId="3">
    <w:abstractNumId w:val="1" />
    <w:lvlOverride w:ilvl="0">
      <w:startOverride w:val="1" />
    </w:lvlOverride>
  </w:num>
  <w:num w:numId="4">
    <w:abstractNumId w:val="0" />
    <w:lvlOverride w:ilvl="1">
      <w:startOverride w:val="1" />
    </w:lvlOverride>
  </w:num>
  <w:num w:numId="5">
    <w:abstractNumId w:val="1" />
    <w:lvlOverride w:ilvl="2">
      <w:startOverride w:val="1" />
    </w:lvlOverride>
  </w:num>
  <w:num w:numId="6">
    <w:abstractNumId w:val="0" />
    <w:lvlOverride w:ilvl="0">
      <w:startOverride w:val="1" />
    </w:lvlOverride>
  </w:num>
  <w:num w:numId="7">
    <w:abstractNumId w:val="1" />
    <w:lvlOverride w:ilvl="0">
      <w:startOverride w:val="5" />
    </w:lvlOverride>
  </w:num>
  <w:num w:numId="8">
    <w:abstractNumId w:val="0" />
    <w:lvlOverride w:ilvl="0">
      <w:startOverride w:val="1" />
    </w:lvlOverride>
  </w:num>
  <w:num w:numId="9">
    <w:abstractNumId w:val="0" />
    <w:lvlOverride w:ilvl="0">
      <w:startOverride w:val="1" />
    </w:lvlOverride>
  </w:num>
</w:numbering>
