using System.Globalization;
using NetworkBackend.Files;

namespace NetworkBackend.Api.Files;

/// <summary>Why a file is not taken.</summary>
internal static class FileProblems
{
    public static Problem Empty { get; } = new(422, "file.empty", "The file is empty. With curl, `--data-binary @report.pdf` sends it.");

    public static Problem UnknownKind { get; } = new(
        422, "file.unknown_kind", $"Send a file whose `name` ends in {string.Join(", ", FileKind.All.Select(it => it.Ending))}. Save others as PDF first.");

    public static Problem OtherKind { get; } = new(
        422, "file.other_kind", "The file is damaged, or is not what the ending of its `name` says. Open it, and save it again as PDF.");

    public static Problem TooLarge { get; } = new(
        413, "file.too_large",
        string.Create(CultureInfo.InvariantCulture, $"Send at most {FileIntake.Largest / (1024 * 1024)} MiB. Smaller pictures make a PDF smaller."));

    public static Problem Range { get; } = new(
        416, "file.range", "The file ends before the part in `Range`. `Content-Range` has its size. Leave `Range` out for the whole file.");

    public static Problem Changed { get; } = new(
        412, "file.changed", "The file has another version than the one in `If-Match`. Download it again from the beginning.");

    public static Problem ProblemForFault(FileFault fault) => fault switch
    {
        FileFault.Empty => Empty,
        FileFault.UnknownKind => UnknownKind,
        FileFault.OtherKind => OtherKind,
        FileFault.Busy => GatewayProblems.Overloaded,
        _ => TooLarge,
    };
}
