using System.Globalization;
using System.Text;
using NetworkBackend.Formats.PdfAndOfficeText;

namespace NetworkBackend.Api.Files.Reading;

/// <summary>
/// The tasks of the process that <see cref="FileTextReader"/> starts. Each reads a file from the standard input, and
/// writes its result to the standard output.
/// </summary>
internal static class FileTextChildProcess
{
    /// <summary>The first argument. The media type and the length follow.</summary>
    public const string Name = "--text-of-file";

    /// <summary>The first argument of the other task. The length follows.</summary>
    public const string AuthorRemovalName = "--file-without-authors";

    private const string Pdf = "application/pdf";

    /// <summary>
    /// Writes the text as it goes, so that what was read before a failure counts. Returns the exit code: 0 if
    /// everything was read.
    /// </summary>
    public static int ExtractStandardInputToOutput(string mediaType, string length)
    {
        try
        {
            var file = ReadStandardInput(length);
            using StreamWriter text = new(Console.OpenStandardOutput(), new UTF8Encoding(false));
            return WriteTextAndReportComplete(mediaType, file, text) ? 0 : 1;
        }
        catch (Exception)
        {
            return 1; // any failure of a damaged file; the server says that the text was not read
        }
    }

    /// <summary>Returns the exit code: 0 if the whole file was written.</summary>
    public static int CopyStandardInputWithoutAuthors(string length)
    {
        try
        {
            using MemoryStream file = new(ReadStandardInput(length), writable: false);
            using var output = Console.OpenStandardOutput();
            OfficeAuthors.Remove(file).WriteTo(output);
            return 0;
        }
        catch (Exception)
        {
            return 1; // any failure of a damaged file; the server refuses it
        }
    }

    /// <summary>
    /// Writes the text of a file as <see cref="FileTextOutput"/>; false if readers can see more than was written.
    /// </summary>
    internal static bool WriteTextAndReportComplete(string mediaType, byte[] file, TextWriter text)
    {
        FileTextOutput output = new(text);
        if (mediaType == Pdf)
        {
            PdfTextExtractor.WriteText(file, output);
        }
        else
        {
            OfficeTextExtractor.WriteText(new MemoryStream(file, writable: false), output);
        }

        return output.IsComplete;
    }

    private static byte[] ReadStandardInput(string length)
    {
        var file = new byte[long.Parse(length, CultureInfo.InvariantCulture)];
        using var input = Console.OpenStandardInput();
        input.ReadExactly(file);
        return file;
    }
}
