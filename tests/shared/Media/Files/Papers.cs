using System.Globalization;
using System.IO.Compression;
using System.Net;
using System.Text;

namespace NetworkBackend.Tests.Files;

/// <summary>Files as centres have them.</summary>
internal static class Papers
{
    /// <summary>A line that stands for a picture over the whole page, as a scanner makes it.</summary>
    public const string Scan = "(scan)";

    /// <summary>A PDF with a page for each text, in the letters of Western Europe.</summary>
    public static byte[] Pdf(params string[] pages) => PdfWith("", "", pages);

    /// <param name="information">The entries of the document information, such as <c>/Author (Kari)</c>.</param>
    /// <param name="annotation">
    /// The entries of an annotation on the first page; empty for none. A field is also in the form.
    /// </param>
    /// <param name="pages">The text of each page.</param>
    public static byte[] PdfWith(string information, string annotation, params string[] pages)
    {
        var form = annotation.Contains("/FT", StringComparison.Ordinal) ? "/AcroForm << /Fields [5 0 R] >>" : "";
        List<string> objects =
        [
            $"<< /Type /Catalog /Pages 2 0 R {form} >>",
            $"<< /Type /Pages /Count {pages.Length} /Kids [{string.Join(' ', pages.Select((_, i) => $"{7 + (2 * i)} 0 R"))}] >>",
            "<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica /Encoding /WinAnsiEncoding >>",
            $"<< {information} >>",
            $"<< /Type /Annot /Rect [60 600 500 620] {annotation} >>",
            "<< /Type /XObject /Subtype /Image /Width 2 /Height 2 /ColorSpace /DeviceGray /BitsPerComponent 8 /Length 4 >>\nstream\nabcd\nendstream",
        ];
        foreach (var (number, text) in pages.Index())
        {
            var lines = string.Concat(
                text.Split('\n')
                    .Where(it => it != Scan)
                    .Select(it => $"({it.Replace("(", "\\(").Replace(")", "\\)")}) Tj T*\n")
            );
            var drawn =
                $"{(text.Contains(Scan, StringComparison.Ordinal) ? "q 595 0 0 842 0 0 cm /I Do Q " : "")}BT /F1 12 Tf 16 TL 50 780 Td\n{lines}ET";
            objects.Add(
                "<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Resources << /Font << /F1 3 0 R >> /XObject << /I 6 0 R >> >> "
                    + $"/Contents {objects.Count + 2} 0 R {(number == 0 && annotation.Length > 0 ? "/Annots [5 0 R]" : "")} >>"
            );
            objects.Add($"<< /Length {drawn.Length} >>\nstream\n{drawn}\nendstream");
        }

        StringBuilder file = new("%PDF-1.4\n");
        List<int> places = [];
        foreach (var (number, pdfObject) in objects.Index())
        {
            places.Add(file.Length);
            file.Append(CultureInfo.InvariantCulture, $"{number + 1} 0 obj\n{pdfObject}\nendobj\n");
        }

        var table = file.Length;
        file.Append(CultureInfo.InvariantCulture, $"xref\n0 {objects.Count + 1}\n0000000000 65535 f \n");
        places.ForEach(it => file.Append(CultureInfo.InvariantCulture, $"{it:0000000000} 00000 n \n"));
        file.Append(
            CultureInfo.InvariantCulture,
            $"trailer\n<< /Size {objects.Count + 1} /Root 1 0 R /Info 4 0 R >>\nstartxref\n{table}\n%%EOF\n"
        );
        return Encoding.Latin1.GetBytes(file.ToString());
    }

    /// <summary>A Word document with a paragraph for each text.</summary>
    public static byte[] Word(params string[] paragraphs)
    {
        var body = string.Concat(
            paragraphs.Select(it => $"<w:p><w:r><w:t>{WebUtility.HtmlEncode(it)}</w:t></w:r></w:p>")
        );
        return Zip(
            "word/document.xml",
            $"""
            <w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"><w:body>{body}</w:body></w:document>
            """
        );
    }

    /// <summary>A Word document whose properties name its author.</summary>
    public static byte[] WordBy(string author, string text) =>
        Zip(
            ("docProps/core.xml", $"<coreProperties><creator>{author}</creator></coreProperties>"),
            ("word/document.xml", $"<document><p><t>{text}</t></p></document>")
        );

    /// <summary>The content of all files in an archive, one after the other.</summary>
    public static string Unzip(byte[] file)
    {
        using ZipArchive archive = new(new MemoryStream(file));
        StringBuilder content = new();
        foreach (var entry in archive.Entries)
        {
            using StreamReader reader = new(entry.Open());
            content.Append(reader.ReadToEnd());
        }

        return content.ToString();
    }

    /// <summary>An archive with one file.</summary>
    public static byte[] Zip(string name, string content) => Zip((name, content));

    /// <summary>An archive with these files.</summary>
    public static byte[] Zip(params (string Name, string Content)[] parts)
    {
        using MemoryStream stream = new();
        using (ZipArchive archive = new(stream, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var (name, content) in parts)
            {
                using StreamWriter writer = new(archive.CreateEntry(name).Open());
                writer.Write(content);
            }
        }

        return stream.ToArray();
    }
}
