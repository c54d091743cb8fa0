using NetworkBackend.Consultations;
using NetworkBackend.Versions;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Versions;

namespace NetworkBackend.Web.Desk.Responses.Sections;

/// <summary>The versions of a section of a joint response.</summary>
internal sealed class SectionVersions(IGrainFactory grains) : IVersionedTextKind
{
    public const string Name = "svar";

    public string PathSegment => Name;

    /// <summary>Finds a section. For the lead and for those who write it.</summary>
    public async Task<VersionedText?> Find(DeskRequest request, CancellationToken cancellation)
    {
        if (
            request.RouteId<ConsultationId>() is not { } id
            || !int.TryParse(request.RouteValues["del"], out var number)
        )
        {
            return null;
        }

        var consultation = grains.Consultation(id);
        var response = (await consultation.GetResponse(request.By, cancellation)).Value;
        if (response?.Sections.Concat(response.Deleted).FirstOrDefault(one => one.Number == number) is not { } section)
        {
            return null;
        }

        if (!response.OwnSections.Contains(number))
        {
            return null;
        }

        return new(section.Title, request.Context.Links.Response(id).Section(number), section.Version)
        {
            // While the parties answer, a correction goes through the form that says who must answer again.
            IsEditable = response.WritableSections.Contains(number) && !response.IsAsking,
            ListVersionsBefore = async (before, limit) =>
            {
                var last = (int)Math.Min(before - 1, section.Version);
                var versions = await consultation.ListSectionVersions(
                    request.By,
                    number,
                    Math.Max(0, last - limit),
                    Math.Min(limit, last),
                    cancellation
                );
                return versions
                    .OrEmpty()
                    .Reverse()
                    .Select(one => new VersionInList(
                        one.Number,
                        new Authorship(one.At, one.Person, one.Organisation),
                        one.IsErased
                    ));
            },
            ReadVersion = Read,
        };

        async Task<EarlierText?> Read(long version)
        {
            var found = await consultation.GetSectionAtVersion(request.By, number, (int)version, cancellation);
            if (found.Value is not { } earlier || IsErased(earlier))
            {
                return null;
            }

            return new(
                [
                    Field.SingleLine(request.Context.Words.Title, "tittel", earlier.Section.Title),
                    Field.TextArea(request.Context.Words.Text, "tekst", earlier.Text),
                ],
                async (command, expected) =>
                {
                    var written = await consultation.WriteSection(
                        command,
                        number,
                        (int)expected,
                        new SectionText(earlier.Section.Title, earlier.Text, null),
                        cancellation
                    );
                    return written.Refusal;
                }
            )
            {
                AllowsFootnotes = earlier.Section.AllowsFootnotes,
            };
        }
    }

    private static bool IsErased(SectionView version) =>
        version is { Section.Title: "" } or { Text: "", Section.Bytes: > 0 };
}
