using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Callers;
using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>The model of the sign-off page.</summary>
/// <param name="Hearing">The consultation.</param>
/// <param name="Response">The response.</param>
/// <param name="Sections">All sections with their texts.</param>
/// <param name="Changed">The changes since the centre's last signature; empty if it has not signed.</param>
public sealed record SigningModel(
    ConsultationView Hearing, ResponseView Response, ImmutableArray<SectionView> Sections, ImmutableArray<SectionDifference> Changed);

/// <summary>Records a centre's verdict on a joint response.</summary>
internal sealed class SigningPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
    [
        new("signingPage", "GET", "/desk/{organisation}/svar/{id}/signer", Role.Leader, With<ConsultationId>(Show)),
        new("sign", "POST", "/desk/{organisation}/svar/{id}/signer", Role.Leader, With<ConsultationId>(Judge))
        {
            NeedsRecentSignIn = true,
            AcceptsMailedLink = true,
        },
    ];

    private async Task<DeskResponse> Show(DeskRequest it, ConsultationId id, CancellationToken cancellation)
    {
        var consultation = grains.Consultation(id);
        var hearing = await consultation.Get(it.By, cancellation);
        var response = await consultation.Response(it.By, cancellation);
        if (!hearing.Succeeded || !response.Succeeded)
        {
            return DeskResponse.To($"{it.At.Home}/svar");
        }

        var sections = await Task.WhenAll(response.Value.Sections.Select(section => consultation.Section(it.By, section.Number, cancellation)));
        var changed = await consultation.DifferenceSinceVerdict(it.By, it.Organisation, cancellation);
        SigningModel signing = new(hearing.Value, response.Value, [.. sections.Select(section => section.Value).OfType<SectionView>()],
            changed.Value.IsDefault ? [] : [.. await Task.WhenAll(changed.Value.Select(
                async section => section with { Runs = await grains.VersionQueries.AsRead(section.Runs, cancellation) }))]);
        return await renderer.Desk<SigningPage>(it.At, signing);
    }

    /// <summary>Records the verdict on the text that was read: the form has the hash of each section.</summary>
    private async Task<DeskResponse> Judge(DeskRequest it, ConsultationId id, CancellationToken cancellation)
    {
        ImmutableArray<int> except = [
            .. it.Form["unntatt"].Select(number => int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var section) ? section : 0)];
        ImmutableArray<ReadSection> read =
        [
            .. from field in it.Form
               where field.Key.StartsWith("lest-", StringComparison.Ordinal)
                   && int.TryParse(field.Key["lest-".Length..], NumberStyles.None, CultureInfo.InvariantCulture, out _)
               select new ReadSection(int.Parse(field.Key["lest-".Length..], CultureInfo.InvariantCulture), field.Value.ToString()),
        ];
        GivenVerdict verdict = new(it.Choice("svar", Verdict.None), except, it.TextOrNull("ord"), read)
        {
            Title = it.Form["overskrift"],
            Issuer = it.Form["avis"],
        };
        var judged = await grains.Consultation(id).Judge(it.Command(), it.Organisation, verdict, cancellation);
        return judged.Succeeded ? DeskResponse.To($"{it.At.Home}/svar/{id}", "svart") : await Show(it.With(judged.Refusal), id, cancellation);
    }
}
