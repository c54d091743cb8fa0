<w:styles xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">
  <w:docDefaults>
    <w:rPrDefault>
      <w:rPr>
        <w:rFonts w:ascii="Arial" w:hAnsi="Arial" w:eastAsia="Arial" w:cs="Arial" />
        <w:sz w:val="22" />
        <w:szCs w:val="22" />
        <w:lang w:val="nb-NO" w:eastAsia="nb-NO" w:bidi="nb-NO" />
      </w:rPr>
    </w:rPrDefault>
    <w:pPrDefault>
      <w:pPr>
        <w:spacing w:after="120" w:line="276" w:lineRule="auto" />
      </w:pPr>
    </w:pPrDefault>
  </w:docDefaults>
  <w:style w:type="paragraph" w:default="1" w:styleId="Normal">
    <w:name w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:widowControl />
    </w:pPr>
    <w:rPr>
      <w:lang w:val="nb-NO" />
    </w:rPr>
  </w:style>
  <w:style w:type="character" w:default="1" w:styleId="DefaultParagraphFont">
    <w:name w:val="Default Paragraph Font" />
    <w:uiPriority w:val="1" />
    <w:semiHidden />
  </w:style>
  <w:style w:type="numbering" w:default="1" w:styleId="NoList">
    <w:name w:val="No List" />
    <w:uiPriority w:val="99" />
    <w:semiHidden />
  </w:style>
  <w:style w:type="paragraph" w:styleId="BodyText">
    <w:name w:val="Body Text" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr></w:pPr>
    <w:rPr></w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="Title">
    <w:name w:val="Title" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:keepNext />
      <w:spacing w:before="0" w:after="240" w:line="240" w:lineRule="auto" />
    </w:pPr>
    <w:rPr>
      <w:b />
      <w:color w:val="102A43" />
      <w:sz w:val="44" />
      <w:szCs w:val="44" />
    </w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="Heading1">
    <w:name w:val="heading 1" />
    <w:basedOn w:val="Normal" />
    <w:next w:val="BodyText" />
    <w:qFormat />
    <w:pPr>
      <w:keepNext />
      <w:keepLines />
      <w:spacing w:before="360" w:after="120" w:line="252" w:lineRule="auto" />
      <w:outlineLvl w:val="0" />
    </w:pPr>
    <w:rPr>
      <w:b />
      <w:color w:val="102A43" />
      <w:sz w:val="32" />
      <w:szCs w:val="32" />
    </w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="Heading2">
    <w:name w:val="heading 2" />
    <w:basedOn w:val="Normal" />
    <w:next w:val="BodyText" />
    <w:qFormat />
    <w:pPr>
      <w:keepNext />
      <w:keepLines />
      <w:spacing w:before="280" w:after="120" w:line="252" w:lineRule="auto" />
      <w:outlineLvl w:val="1" />
    </w:pPr>
    <w:rPr>
      <w:b />
      <w:color w:val="102A43" />
      <w:sz w:val="27" />
      <w:szCs w:val="27" />
    </w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="Heading3">
    <w:name w:val="heading 3" />
    <w:basedOn w:val="Normal" />
    <w:next w:val="BodyText" />
    <w:qFormat />
    <w:pPr>
      <w:keepNext />
      <w:keepLines />
      <w:spacing w:before="240" w:after="120" w:line="252" w:lineRule="auto" />
      <w:outlineLvl w:val="2" />
    </w:pPr>
    <w:rPr>
      <w:b />
      <w:color w:val="102A43" />
      <w:sz w:val="24" />
      <w:szCs w:val="24" />
    </w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="Heading4">
    <w:name w:val="heading 4" />
    <w:basedOn w:val="Normal" />
    <w:next w:val="BodyText" />
    <w:qFormat />
    <w:pPr>
      <w:keepNext />
      <w:keepLines />
      <w:spacing w:before="200" w:after="120" w:line="252" w:lineRule="auto" />
      <w:outlineLvl w:val="3" />
    </w:pPr>
    <w:rPr>
      <w:b />
      <w:color w:val="102A43" />
      <w:sz w:val="22" />
      <w:szCs w:val="22" />
    </w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="Heading5">
    <w:name w:val="heading 5" />
    <w:basedOn w:val="Normal" />
    <w:next w:val="BodyText" />
    <w:qFormat />
    <w:pPr>
      <w:keepNext />
      <w:keepLines />
      <w:spacing w:before="200" w:after="120" w:line="252" w:lineRule="auto" />
      <w:outlineLvl w:val="4" />
    </w:pPr>
    <w:rPr>
      <w:b />
      <w:i />
      <w:color w:val="102A43" />
      <w:sz w:val="22" />
      <w:szCs w:val="22" />
    </w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="Heading6">
    <w:name w:val="heading 6" />
    <w:basedOn w:val="Normal" />
    <w:next w:val="BodyText" />
    <w:qFormat />
    <w:pPr>
      <w:keepNext />
      <w:keepLines />
      <w:spacing w:before="200" w:after="120" w:line="252" w:lineRule="auto" />
      <w:outlineLvl w:val="5" />
    </w:pPr>
    <w:rPr>
      <w:b />
      <w:i />
      <w:color w:val="102A43" />
      <w:sz w:val="22" />
      <w:szCs w:val="22" />
    </w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="Fact">
    <w:name w:val="Fact" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:spacing w:after="40" />
    </w:pPr>
    <w:rPr></w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="TOCHeading">
    <w:name w:val="TOC Heading" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:keepNext />
      <w:spacing w:before="360" w:after="120" />
    </w:pPr>
    <w:rPr>
      <w:b />
      <w:color w:val="102A43" />
      <w:sz w:val="32" />
      <w:szCs w:val="32" />
    </w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="TOC1">
    <w:name w:val="toc 1" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:spacing w:after="60" />
    </w:pPr>
    <w:rPr></w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="TOC2">
    <w:name w:val="toc 2" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:spacing w:after="60" />
      <w:ind w:left="283" />
    </w:pPr>
    <w:rPr></w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="ListBullet">
    <w:name w:val="List Bullet" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:numPr>
        <w:numId w:val="1" />
      </w:numPr>
    </w:pPr>
    <w:rPr></w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="ListNumber">
    <w:name w:val="List Number" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:numPr>
        <w:numId w:val="2" />
      </w:numPr>
    </w:pPr>
    <w:rPr></w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="ListContinue">
    <w:name w:val="List Continue" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:ind w:left="425" />
    </w:pPr>
    <w:rPr></w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="Quote">
    <w:name w:val="Quote" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:pBdr>
        <w:left w:val="single" w:sz="18" w:space="10" w:color="52606D" />
      </w:pBdr>
      <w:ind w:left="425" />
    </w:pPr>
    <w:rPr>
      <w:color w:val="1F2933" />
    </w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="CodeBlock">
    <w:name w:val="Code Block" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:keepLines />
      <w:shd w:val="clear" w:color="auto" w:fill="F5F7FA" />
    </w:pPr>
    <w:rPr>
      <w:rFonts w:ascii="Courier New" w:hAnsi="Courier New" w:cs="Courier New" />
      <w:noProof />
      <w:sz w:val="20" />
    </w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="Rule">
    <w:name w:val="Rule" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:pBdr>
        <w:bottom w:val="single" w:sz="6" w:space="1" w:color="52606D" />
      </w:pBdr>
      <w:spacing w:before="120" w:after="240" />
    </w:pPr>
    <w:rPr></w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="Footer">
    <w:name w:val="footer" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:spacing w:after="0" />
      <w:jc w:val="center" />
    </w:pPr>
    <w:rPr>
      <w:sz w:val="18" />
    </w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="TableText">
    <w:name w:val="Table Text" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:spacing w:before="40" w:after="40" w:line="252" w:lineRule="auto" />
    </w:pPr>
    <w:rPr></w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="TableHeading">
    <w:name w:val="Table Heading" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:keepNext />
      <w:spacing w:before="40" w:after="40" w:line="252" w:lineRule="auto" />
    </w:pPr>
    <w:rPr>
      <w:b />
    </w:rPr>
  </w:style>
  <w:style w:type="paragraph" w:styleId="AfterTable">
    <w:name w:val="After Table" />
    <w:basedOn w:val="Normal" />
    <w:qFormat />
    <w:pPr>
      <w:spacing w:after="0" w:line="200" w:lineRule="exact" />
    </w:pPr>
    <w:rPr>
      <w:sz w:val="8" />
    </w:rPr>
  </w:style>
  <w:style w:type="character" w:styleId="Hyperlink">
    <w:name w:val="Hyperlink" />
    <w:uiPriority w:val="99" />
    <w:rPr>
      <w:color w:val="003E7E" />
      <w:u w:val="single" />
    </w:rPr>
  </w:style>
  <w:style w:type="character" w:styleId="Code">
    <w:name w:val="Code" />
    <w:rPr>
      <w:rFonts w:ascii="Courier New" w:hAnsi="Courier New" w:cs="Courier New" />
      <w:noProof />
    </w:rPr>
  </w:style>
  <w:style w:type="table" w:default="1" w:styleId="TableNormal">
    <w:name w:val="Normal Table" />
    <w:uiPriority w:val="99" />
    <w:semiHidden />
    <w:tblPr>
      <w:tblInd w:w="0" w:type="dxa" />
      <w:tblCellMar>
        <w:top w:w="0" w:type="dxa" />
        <w:left w:w="108" w:type="dxa" />
        <w:bottom w:w="0" w:type="dxa" />
        <w:right w:w="108" w:type="dxa" />
      </w:tblCellMar>
    </w:tblPr>
  </w:style>
  <w:style w:type="table" w:styleId="ResponseTable">
    <w:name w:val="Response Table" />
    <w:basedOn w:val="TableNormal" />
    <w:tblPr>
      <w:tblBorders>
        <w:top w:val="single" w:sz="4" w:space="0" w:color="52606D" />
        <w:left w:val="single" w:sz="4" w:space="0" w:color="52606D" />
        <w:bottom w:val="single" w:sz="4" w:space="0" w:color="52606D" />
        <w:right w:val="single" w:sz="4" w:space="0" w:color="52606D" />
        <w:insideH w:val="single" w:sz="4" w:space="0" w:color="52606D" />
        <w:insideV w:val="single" w:sz="4" w:space="0" w:color="52606D" />
      </w:tblBorders>
    </w:tblPr>
    <w:tblStylePr w:type="firstRow">
      <w:rPr>
        <w:b />
      </w:rPr>
      <w:tcPr>
        <w:shd w:val="clear" w:color="auto" w:fill="E4E7EB" />
      </w:tcPr>
    </w:tblStylePr>
  </w:style>
</w:styles>
