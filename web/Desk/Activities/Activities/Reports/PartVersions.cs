using NetworkBackend.Activities;
using NetworkBackend.Versions;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Versions;

namespace NetworkBackend.Web.Desk.Activities.Reports;

/// <summary>The versions of minutes, and of questions and answers of group work.</summary>
internal sealed class PartVersions(IGrainFactory grains) : IVersionedTextKind
{
    public const string Name = "referat";

    public string PathSegment => Name;

    /// <summary>Finds a text. For the organisers' editors.</summary>
    public async Task<VersionedText?> Find(DeskRequest request, CancellationToken cancellation)
    {
        var part = MinutesPages.ParsePartIdFromUrl(request.RouteValues["del"]);
        var words = request.Context.Words;
        if (
            request.RouteId<ActivityId>() is not { } id
            || (await grains.Activity(id).GetAccess(request.By, cancellation)).Value
                is not { NotArranging: null } standing
            || (await grains.Minutes(id).GetPart(request.By, part, null, cancellation)).Value?.Part is not { } current
        )
        {
            return null;
        }

        var proceedings = grains.Minutes(id);
        return new(
            current.Title,
            request.Context.Links.Activity(id).GroupNotes(MinutesPages.FormatPartIdForUrl(part)),
            current.Version
        )
        {
            IsPublic = standing.IsReported,
            AsksAboutNames = true,
            ReportedActivity = id,
            ListVersionsBefore = async (before, limit) =>
            {
                var last = (int)Math.Min(before - 1, current.Version);
                var versions = await proceedings.ListPartVersions(
                    request.By,
                    part,
                    Math.Max(0, last - limit),
                    Math.Min(limit, last),
                    cancellation
                );
                return versions
                    .OrEmpty()
                    .Reverse()
                    .Select(version => new VersionInList(
                        version.Number,
                        new Authorship(version.At, version.Person, version.Organisation),
                        version.Redacted is not null
                    ));
            },
            ReadVersion = async number =>
                (await proceedings.GetPart(request.By, part, (int)number, cancellation)).Value is not { } earlier
                    ? null
                    : new(
                        [
                            Field.SingleLine(words.Title, "tittel", earlier.Part.Title),
                            Field.TextArea(words.Text, "tekst", earlier.Text),
                        ],
                        async (command, expected) =>
                        {
                            var written = await proceedings.WritePart(
                                command,
                                part,
                                (int)expected,
                                new(earlier.Part.Title, earlier.Text)
                                {
                                    ConfirmedFindings = ReportForm.ReadConfirmedFindings(request),
                                },
                                cancellation
                            );
                            return written.Refusal;
                        }
                    ),
        };
    }
}
