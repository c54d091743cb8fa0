<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">
  <w:body>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Title" />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">Felles høringssvar: Ny lov om psykisk helse</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Fact" />
      </w:pPr>
      <w:r>
        <w:rPr>
          <w:b />
        </w:rPr>
        <w:t xml:space="preserve">Avsender: </w:t>
      </w:r>
      <w:r>
        <w:t xml:space="preserve">KBT</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Fact" />
      </w:pPr>
      <w:r>
        <w:rPr>
          <w:b />
        </w:rPr>
        <w:t xml:space="preserve">Til: </w:t>
      </w:r>
      <w:r>
        <w:t xml:space="preserve">Helse- og omsorgsdepartementet</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Fact" />
      </w:pPr>
      <w:r>
        <w:rPr>
          <w:b />
        </w:rPr>
        <w:t xml:space="preserve">Deres referanse: </w:t>
      </w:r>
      <w:r>
        <w:t xml:space="preserve">23/1234-5</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Fact" />
      </w:pPr>
      <w:r>
        <w:rPr>
          <w:b />
        </w:rPr>
        <w:t xml:space="preserve">Dato: </w:t>
      </w:r>
      <w:r>
        <w:t xml:space="preserve">15. januar 2027</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Fact" />
      </w:pPr>
      <w:r>
        <w:rPr>
          <w:b />
        </w:rPr>
        <w:t xml:space="preserve">Signert av: </w:t>
      </w:r>
      <w:r>
        <w:t xml:space="preserve">KBT, VÅRRES regionalt brukerstyrt senter, Sagatun Recovery (med unntak for delene 2 og 3) og ROM-Agder (med unntak for del 2)</w:t>
      </w:r>
    </w:p>
    <w:sdt>
      <w:sdtPr>
        <w:docPartObj>
          <w:docPartGallery w:val="Table of Contents" />
          <w:docPartUnique />
        </w:docPartObj>
      </w:sdtPr>
      <w:sdtContent>
        <w:p>
          <w:pPr>
            <w:pStyle w:val="TOCHeading" />
          </w:pPr>
          <w:r>
            <w:t xml:space="preserve">Innhold</w:t>
          </w:r>
        </w:p>
        <w:p>
          <w:pPr>
            <w:pStyle w:val="TOC1" />
          </w:pPr>
          <w:r>
            <w:fldChar w:fldCharType="begin" />
          </w:r>
          <w:r>
            <w:instrText xml:space="preserve"> TOC \o "1-2" \n \h \z \u </w:instrText>
          </w:r>
          <w:r>
            <w:fldChar w:fldCharType="separate" />
          </w:r>
          <w:hyperlink w:history="true" w:anchor="_section_1">
            <w:r>
              <w:t xml:space="preserve">1. Tjenestene</w:t>
            </w:r>
          </w:hyperlink>
        </w:p>
        <w:p>
          <w:pPr>
            <w:pStyle w:val="TOC2" />
          </w:pPr>
          <w:hyperlink w:history="true" w:anchor="_section_1_1">
            <w:r>
              <w:t xml:space="preserve">Hva som mangler</w:t>
            </w:r>
          </w:hyperlink>
        </w:p>
        <w:p>
          <w:pPr>
            <w:pStyle w:val="TOC1" />
          </w:pPr>
          <w:hyperlink w:history="true" w:anchor="_section_2">
            <w:r>
              <w:t xml:space="preserve">2. Tvang &amp; samtykke</w:t>
            </w:r>
          </w:hyperlink>
        </w:p>
        <w:p>
          <w:pPr>
            <w:pStyle w:val="TOC1" />
          </w:pPr>
          <w:hyperlink w:history="true" w:anchor="_section_3">
            <w:r>
              <w:t xml:space="preserve">3. Tomt</w:t>
            </w:r>
          </w:hyperlink>
        </w:p>
        <w:p>
          <w:pPr>
            <w:pStyle w:val="TOC1" />
          </w:pPr>
          <w:hyperlink w:history="true" w:anchor="_signatories">
            <w:r>
              <w:t xml:space="preserve">Hvem som står bak</w:t>
            </w:r>
          </w:hyperlink>
        </w:p>
        <w:p>
          <w:pPr>
            <w:pStyle w:val="TOC1" />
          </w:pPr>
          <w:hyperlink w:history="true" w:anchor="_exceptions">
            <w:r>
              <w:t xml:space="preserve">Unntak</w:t>
            </w:r>
          </w:hyperlink>
        </w:p>
        <w:p>
          <w:pPr>
            <w:pStyle w:val="TOC2" />
          </w:pPr>
          <w:hyperlink w:history="true" w:anchor="_exceptions_0">
            <w:r>
              <w:t xml:space="preserve">Unntak fra Sagatun Recovery</w:t>
            </w:r>
          </w:hyperlink>
        </w:p>
        <w:p>
          <w:pPr>
            <w:pStyle w:val="TOC2" />
          </w:pPr>
          <w:hyperlink w:history="true" w:anchor="_exceptions_1">
            <w:r>
              <w:t xml:space="preserve">Unntak fra ROM-Agder</w:t>
            </w:r>
          </w:hyperlink>
        </w:p>
        <w:p>
          <w:pPr>
            <w:pStyle w:val="TOC1" />
          </w:pPr>
          <w:hyperlink w:history="true" w:anchor="_dissent">
            <w:r>
              <w:t xml:space="preserve">Dissens</w:t>
            </w:r>
          </w:hyperlink>
        </w:p>
        <w:p>
          <w:pPr>
            <w:pStyle w:val="TOC2" />
          </w:pPr>
          <w:hyperlink w:history="true" w:anchor="_dissent_0">
            <w:r>
              <w:t xml:space="preserve">Dissens fra BIKUBEN Regionalt Brukerstyrt Senter Nord-Norge</w:t>
            </w:r>
          </w:hyperlink>
        </w:p>
        <w:p>
          <w:pPr>
            <w:pStyle w:val="TOC1" />
          </w:pPr>
          <w:hyperlink w:history="true" w:anchor="_others">
            <w:r>
              <w:t xml:space="preserve">Uten standpunkt</w:t>
            </w:r>
          </w:hyperlink>
          <w:r>
            <w:fldChar w:fldCharType="end" />
          </w:r>
        </w:p>
      </w:sdtContent>
    </w:sdt>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Heading1" />
      </w:pPr>
      <w:bookmarkStart w:name="_section_1" w:id="1" />
      <w:r>
        <w:t xml:space="preserve">1. Tjenestene</w:t>
      </w:r>
      <w:bookmarkEnd w:id="1" />
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="BodyText" />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">Vi støtter at </w:t>
      </w:r>
      <w:r>
        <w:rPr>
          <w:b />
        </w:rPr>
        <w:t xml:space="preserve">brukerstyrte sentre</w:t>
      </w:r>
      <w:r>
        <w:t xml:space="preserve"> nevnes i loven, men savner </w:t>
      </w:r>
      <w:r>
        <w:rPr>
          <w:i />
        </w:rPr>
        <w:t xml:space="preserve">forpliktelse</w:t>
      </w:r>
      <w:r>
        <w:t xml:space="preserve">. Se </w:t>
      </w:r>
      <w:hyperlink w:history="true" r:id="link1" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships">
        <w:r>
          <w:rPr>
            <w:rStyle w:val="Hyperlink" />
          </w:rPr>
          <w:t xml:space="preserve">høringsnotatet</w:t>
        </w:r>
      </w:hyperlink>
      <w:r>
        <w:t xml:space="preserve"> og </w:t>
      </w:r>
      <w:hyperlink w:history="true" r:id="link2" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships">
        <w:r>
          <w:rPr>
            <w:rStyle w:val="Hyperlink" />
          </w:rPr>
          <w:t xml:space="preserve">post@example.org</w:t>
        </w:r>
      </w:hyperlink>
      <w:r>
        <w:t xml:space="preserve">.</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Heading2" />
      </w:pPr>
      <w:bookmarkStart w:name="_section_1_1" w:id="2" />
      <w:r>
        <w:t xml:space="preserve">Hva som mangler</w:t>
      </w:r>
      <w:bookmarkEnd w:id="2" />
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="ListNumber" />
        <w:numPr>
          <w:ilvl w:val="0" />
          <w:numId w:val="3" />
        </w:numPr>
        <w:ind w:left="425" w:hanging="425" />
        <w:contextualSpacing />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">Finansiering over flere år, slik at sentrene kan planlegge.</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="ListNumber" />
        <w:numPr>
          <w:ilvl w:val="0" />
          <w:numId w:val="3" />
        </w:numPr>
        <w:ind w:left="425" w:hanging="425" />
        <w:contextualSpacing />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">Medvirkning på alle nivåer:</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="ListBullet" />
        <w:numPr>
          <w:ilvl w:val="1" />
          <w:numId w:val="4" />
        </w:numPr>
        <w:ind w:left="850" w:hanging="425" />
        <w:contextualSpacing />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">i utforming</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="ListBullet" />
        <w:numPr>
          <w:ilvl w:val="1" />
          <w:numId w:val="4" />
        </w:numPr>
        <w:ind w:left="850" w:hanging="425" />
        <w:contextualSpacing />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">i styring</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="ListNumber" />
        <w:numPr>
          <w:ilvl w:val="2" />
          <w:numId w:val="5" />
        </w:numPr>
        <w:ind w:left="1275" w:hanging="425" />
        <w:contextualSpacing />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">i styrene</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="ListNumber" />
        <w:numPr>
          <w:ilvl w:val="2" />
          <w:numId w:val="5" />
        </w:numPr>
        <w:ind w:left="1275" w:hanging="425" />
        <w:contextualSpacing />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">i rådene</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="ListNumber" />
        <w:numPr>
          <w:ilvl w:val="0" />
          <w:numId w:val="3" />
        </w:numPr>
        <w:ind w:left="425" w:hanging="425" />
        <w:contextualSpacing />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">Evaluering.</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Heading3" />
      </w:pPr>
      <w:bookmarkStart w:name="_section_1_2" w:id="3" />
      <w:r>
        <w:t xml:space="preserve">Om tallene</w:t>
      </w:r>
      <w:bookmarkEnd w:id="3" />
    </w:p>
    <w:tbl>
      <w:tblPr>
        <w:tblStyle w:val="ResponseTable" />
        <w:tblW w:w="9072" w:type="dxa" />
        <w:tblLayout w:type="fixed" />
        <w:tblLook w:val="0020" w:firstRow="true" w:lastRow="false" w:firstColumn="false" w:lastColumn="false" w:noHBand="true" w:noVBand="true" />
      </w:tblPr>
      <w:tblGrid>
        <w:gridCol w:w="3024" />
        <w:gridCol w:w="3024" />
        <w:gridCol w:w="3024" />
      </w:tblGrid>
      <w:tr>
        <w:trPr>
          <w:cantSplit />
          <w:tblHeader />
        </w:trPr>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="3024" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableHeading" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">Tiltak</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="3024" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableHeading" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">Kroner</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="3024" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableHeading" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">Merknad</w:t>
            </w:r>
          </w:p>
        </w:tc>
      </w:tr>
      <w:tr>
        <w:trPr>
          <w:cantSplit />
        </w:trPr>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="3024" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">Sentre</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="3024" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">20 000 000</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="3024" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:rPr>
                <w:i />
              </w:rPr>
              <w:t xml:space="preserve">årlig</w:t>
            </w:r>
          </w:p>
        </w:tc>
      </w:tr>
      <w:tr>
        <w:trPr>
          <w:cantSplit />
        </w:trPr>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="3024" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">Likepersoner</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="3024" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">5 000 000</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="3024" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:rPr>
                <w:rStyle w:val="Code" />
              </w:rPr>
              <w:t xml:space="preserve">post 72</w:t>
            </w:r>
            <w:r>
              <w:t xml:space="preserve"> | ny</w:t>
            </w:r>
          </w:p>
        </w:tc>
      </w:tr>
    </w:tbl>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="AfterTable" />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve" />
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Quote" />
        <w:pBdr>
          <w:left w:val="single" w:color="52606D" w:sz="18" w:space="10" />
        </w:pBdr>
        <w:ind w:left="425" />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">Ingenting om oss uten oss.</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="ListBullet" />
        <w:numPr>
          <w:ilvl w:val="0" />
          <w:numId w:val="6" />
        </w:numPr>
        <w:pBdr>
          <w:left w:val="single" w:color="52606D" w:sz="18" w:space="10" />
        </w:pBdr>
        <w:ind w:left="850" w:hanging="425" />
        <w:contextualSpacing />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">sagt av mange</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="BodyText" />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">Første linje</w:t>
      </w:r>
      <w:r>
        <w:br />
      </w:r>
      <w:r>
        <w:t xml:space="preserve">neste linje, H</w:t>
      </w:r>
      <w:r>
        <w:rPr>
          <w:vertAlign w:val="subscript" />
        </w:rPr>
        <w:t xml:space="preserve">2</w:t>
      </w:r>
      <w:r>
        <w:t xml:space="preserve">O, x</w:t>
      </w:r>
      <w:r>
        <w:rPr>
          <w:vertAlign w:val="superscript" />
        </w:rPr>
        <w:t xml:space="preserve">2</w:t>
      </w:r>
      <w:r>
        <w:t xml:space="preserve">, </w:t>
      </w:r>
      <w:r>
        <w:rPr>
          <w:strike />
        </w:rPr>
        <w:t xml:space="preserve">strøket</w:t>
      </w:r>
      <w:r>
        <w:t xml:space="preserve">, </w:t>
      </w:r>
      <w:r>
        <w:rPr>
          <w:u w:val="single" />
        </w:rPr>
        <w:t xml:space="preserve">nytt</w:t>
      </w:r>
      <w:r>
        <w:t xml:space="preserve"> og </w:t>
      </w:r>
      <w:r>
        <w:rPr>
          <w:highlight w:val="yellow" />
        </w:rPr>
        <w:t xml:space="preserve">merket</w:t>
      </w:r>
      <w:r>
        <w:t xml:space="preserve">.</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Rule" />
      </w:pPr>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="BodyText" />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">Folk rundt et bord</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="CodeBlock" />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">if (a &lt; b) { æøå }</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="ListNumber" />
        <w:numPr>
          <w:ilvl w:val="0" />
          <w:numId w:val="7" />
        </w:numPr>
        <w:ind w:left="425" w:hanging="425" />
        <w:contextualSpacing />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">fem</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="ListNumber" />
        <w:numPr>
          <w:ilvl w:val="0" />
          <w:numId w:val="7" />
        </w:numPr>
        <w:ind w:left="425" w:hanging="425" />
        <w:contextualSpacing />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">seks</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="ListBullet" />
        <w:numPr>
          <w:ilvl w:val="0" />
          <w:numId w:val="8" />
        </w:numPr>
        <w:ind w:left="425" w:hanging="425" />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">en</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="ListBullet" />
        <w:numPr>
          <w:ilvl w:val="0" />
          <w:numId w:val="8" />
        </w:numPr>
        <w:ind w:left="425" w:hanging="425" />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">to, med avsnitt</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="ListContinue" />
        <w:ind w:left="425" />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">og ett til</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Heading1" />
      </w:pPr>
      <w:bookmarkStart w:name="_section_2" w:id="4" />
      <w:r>
        <w:t xml:space="preserve">2. Tvang &amp; samtykke</w:t>
      </w:r>
      <w:bookmarkEnd w:id="4" />
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="BodyText" />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">Kort tekst.</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="BodyText" />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">Til slutt en vei inn: </w:t>
      </w:r>
      <w:hyperlink w:history="true" r:id="link3" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships">
        <w:r>
          <w:rPr>
            <w:rStyle w:val="Hyperlink" />
          </w:rPr>
          <w:t xml:space="preserve">rådet</w:t>
        </w:r>
      </w:hyperlink>
      <w:r>
        <w:t xml:space="preserve">.</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Heading1" />
      </w:pPr>
      <w:bookmarkStart w:name="_section_3" w:id="5" />
      <w:r>
        <w:t xml:space="preserve">3. Tomt</w:t>
      </w:r>
      <w:bookmarkEnd w:id="5" />
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Heading1" />
      </w:pPr>
      <w:bookmarkStart w:name="_signatories" w:id="6" />
      <w:r>
        <w:t xml:space="preserve">Hvem som står bak</w:t>
      </w:r>
      <w:bookmarkEnd w:id="6" />
    </w:p>
    <w:tbl>
      <w:tblPr>
        <w:tblStyle w:val="ResponseTable" />
        <w:tblW w:w="9071" w:type="dxa" />
        <w:tblLayout w:type="fixed" />
        <w:tblLook w:val="0020" w:firstRow="true" w:lastRow="false" w:firstColumn="true" w:lastColumn="false" w:noHBand="true" w:noVBand="true" />
        <w:tblCaption w:val="Hvem som står bak" />
      </w:tblPr>
      <w:tblGrid>
        <w:gridCol w:w="3628" />
        <w:gridCol w:w="2903" />
        <w:gridCol w:w="2540" />
      </w:tblGrid>
      <w:tr>
        <w:trPr>
          <w:cantSplit />
          <w:tblHeader />
        </w:trPr>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="3628" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableHeading" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">Organisasjon</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="2903" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableHeading" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">Standpunkt</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="2540" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableHeading" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">Dato</w:t>
            </w:r>
          </w:p>
        </w:tc>
      </w:tr>
      <w:tr>
        <w:trPr>
          <w:cantSplit />
        </w:trPr>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="3628" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">KBT</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="2903" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">Signerer</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="2540" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">12. januar 2027</w:t>
            </w:r>
          </w:p>
        </w:tc>
      </w:tr>
      <w:tr>
        <w:trPr>
          <w:cantSplit />
        </w:trPr>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="3628" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">VÅRRES regionalt brukerstyrt senter</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="2903" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">Signerer</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="2540" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">12. januar 2027</w:t>
            </w:r>
          </w:p>
        </w:tc>
      </w:tr>
      <w:tr>
        <w:trPr>
          <w:cantSplit />
        </w:trPr>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="3628" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">Sagatun Recovery</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="2903" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">Signerer med unntak for delene 2 og 3</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="2540" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">12. januar 2027</w:t>
            </w:r>
          </w:p>
        </w:tc>
      </w:tr>
      <w:tr>
        <w:trPr>
          <w:cantSplit />
        </w:trPr>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="3628" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">ROM-Agder</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="2903" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">Signerer med unntak for del 2</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="2540" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">12. januar 2027</w:t>
            </w:r>
          </w:p>
        </w:tc>
      </w:tr>
    </w:tbl>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="AfterTable" />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve" />
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Heading1" />
      </w:pPr>
      <w:bookmarkStart w:name="_exceptions" w:id="7" />
      <w:r>
        <w:t xml:space="preserve">Unntak</w:t>
      </w:r>
      <w:bookmarkEnd w:id="7" />
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Heading2" />
      </w:pPr>
      <w:bookmarkStart w:name="_exceptions_0" w:id="8" />
      <w:r>
        <w:t xml:space="preserve">Unntak fra Sagatun Recovery</w:t>
      </w:r>
      <w:bookmarkEnd w:id="8" />
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="BodyText" />
      </w:pPr>
      <w:r>
        <w:rPr>
          <w:b />
        </w:rPr>
        <w:t xml:space="preserve">Sagatun Recovery</w:t>
      </w:r>
      <w:r>
        <w:t xml:space="preserve"> (12. januar 2027): Signerer med unntak for delene 2 og 3. Med egne ord:</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Quote" />
        <w:pBdr>
          <w:left w:val="single" w:color="52606D" w:sz="18" w:space="10" />
        </w:pBdr>
        <w:ind w:left="425" />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">Del 2 går for langt.</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="ListBullet" />
        <w:numPr>
          <w:ilvl w:val="0" />
          <w:numId w:val="9" />
        </w:numPr>
        <w:pBdr>
          <w:left w:val="single" w:color="52606D" w:sz="18" w:space="10" />
        </w:pBdr>
        <w:ind w:left="850" w:hanging="425" />
        <w:contextualSpacing />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">for mye</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="ListBullet" />
        <w:numPr>
          <w:ilvl w:val="0" />
          <w:numId w:val="9" />
        </w:numPr>
        <w:pBdr>
          <w:left w:val="single" w:color="52606D" w:sz="18" w:space="10" />
        </w:pBdr>
        <w:ind w:left="850" w:hanging="425" />
        <w:contextualSpacing />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">for fort</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Heading2" />
      </w:pPr>
      <w:bookmarkStart w:name="_exceptions_1" w:id="9" />
      <w:r>
        <w:t xml:space="preserve">Unntak fra ROM-Agder</w:t>
      </w:r>
      <w:bookmarkEnd w:id="9" />
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="BodyText" />
      </w:pPr>
      <w:r>
        <w:rPr>
          <w:b />
        </w:rPr>
        <w:t xml:space="preserve">ROM-Agder</w:t>
      </w:r>
      <w:r>
        <w:t xml:space="preserve"> (12. januar 2027): Signerer med unntak for del 2. Uten nærmere begrunnelse.</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Heading1" />
      </w:pPr>
      <w:bookmarkStart w:name="_dissent" w:id="10" />
      <w:r>
        <w:t xml:space="preserve">Dissens</w:t>
      </w:r>
      <w:bookmarkEnd w:id="10" />
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Heading2" />
      </w:pPr>
      <w:bookmarkStart w:name="_dissent_0" w:id="11" />
      <w:r>
        <w:t xml:space="preserve">Dissens fra BIKUBEN Regionalt Brukerstyrt Senter Nord-Norge</w:t>
      </w:r>
      <w:bookmarkEnd w:id="11" />
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="BodyText" />
      </w:pPr>
      <w:r>
        <w:rPr>
          <w:b />
        </w:rPr>
        <w:t xml:space="preserve">BIKUBEN Regionalt Brukerstyrt Senter Nord-Norge</w:t>
      </w:r>
      <w:r>
        <w:t xml:space="preserve"> (12. januar 2027): Tar dissens. Med egne ord:</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Quote" />
        <w:pBdr>
          <w:left w:val="single" w:color="52606D" w:sz="18" w:space="10" />
        </w:pBdr>
        <w:ind w:left="425" />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">Vi er uenige i </w:t>
      </w:r>
      <w:r>
        <w:rPr>
          <w:b />
        </w:rPr>
        <w:t xml:space="preserve">del 2</w:t>
      </w:r>
      <w:r>
        <w:t xml:space="preserve">.</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Heading3" />
        <w:pBdr>
          <w:left w:val="single" w:color="52606D" w:sz="18" w:space="10" />
        </w:pBdr>
        <w:ind w:left="425" />
      </w:pPr>
      <w:bookmarkStart w:name="_dissent_0_1" w:id="12" />
      <w:r>
        <w:t xml:space="preserve">Signatories</w:t>
      </w:r>
      <w:bookmarkEnd w:id="12" />
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Quote" />
        <w:pBdr>
          <w:left w:val="single" w:color="52606D" w:sz="18" w:space="10" />
        </w:pBdr>
        <w:ind w:left="425" />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve">Tvang skal </w:t>
      </w:r>
      <w:r>
        <w:rPr>
          <w:i />
        </w:rPr>
        <w:t xml:space="preserve">ikke</w:t>
      </w:r>
      <w:r>
        <w:t xml:space="preserve"> utvides. </w:t>
      </w:r>
      <w:r>
        <w:rPr>
          <w:b />
        </w:rPr>
        <w:t xml:space="preserve">Aldri</w:t>
      </w:r>
      <w:r>
        <w:t xml:space="preserve">.</w:t>
      </w:r>
    </w:p>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="Heading1" />
      </w:pPr>
      <w:bookmarkStart w:name="_others" w:id="13" />
      <w:r>
        <w:t xml:space="preserve">Uten standpunkt</w:t>
      </w:r>
      <w:bookmarkEnd w:id="13" />
    </w:p>
    <w:tbl>
      <w:tblPr>
        <w:tblStyle w:val="ResponseTable" />
        <w:tblW w:w="9071" w:type="dxa" />
        <w:tblLayout w:type="fixed" />
        <w:tblLook w:val="0020" w:firstRow="true" w:lastRow="false" w:firstColumn="true" w:lastColumn="false" w:noHBand="true" w:noVBand="true" />
        <w:tblCaption w:val="Uten standpunkt" />
      </w:tblPr>
      <w:tblGrid>
        <w:gridCol w:w="3628" />
        <w:gridCol w:w="2903" />
        <w:gridCol w:w="2540" />
      </w:tblGrid>
      <w:tr>
        <w:trPr>
          <w:cantSplit />
          <w:tblHeader />
        </w:trPr>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="3628" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableHeading" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">Organisasjon</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="2903" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableHeading" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">Standpunkt</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="2540" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableHeading" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">Dato</w:t>
            </w:r>
          </w:p>
        </w:tc>
      </w:tr>
      <w:tr>
        <w:trPr>
          <w:cantSplit />
        </w:trPr>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="3628" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">Havang Brukerstyrt Senter</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="2903" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">Avstår</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="2540" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">12. januar 2027</w:t>
            </w:r>
          </w:p>
        </w:tc>
      </w:tr>
      <w:tr>
        <w:trPr>
          <w:cantSplit />
        </w:trPr>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="3628" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">Stabburshella</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="2903" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">Ingen merknader</w:t>
            </w:r>
          </w:p>
        </w:tc>
        <w:tc>
          <w:tcPr>
            <w:tcW w:w="2540" w:type="dxa" />
          </w:tcPr>
          <w:p>
            <w:pPr>
              <w:pStyle w:val="TableText" />
            </w:pPr>
            <w:r>
              <w:t xml:space="preserve">12. januar 2027</w:t>
            </w:r>
          </w:p>
        </w:tc>
      </w:tr>
    </w:tbl>
    <w:p>
      <w:pPr>
        <w:pStyle w:val="AfterTable" />
      </w:pPr>
      <w:r>
        <w:t xml:space="preserve" />
      </w:r>
    </w:p>
    <w:sectPr>
      <w:footerReference w:type="default" r:id="footer" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships" />
      <w:pgSz w:w="11906" w:h="16838" />
      <w:pgMar w:top="1417" w:right="1417" w:bottom="1417" w:left="1417" w:header="708" w:footer="708" w:gutter="0" />
    </w:sectPr>
  </w:body>
</w:document>
