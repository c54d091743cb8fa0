using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Callers;
using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>Records a centre's verdict on a joint response.</summary>
internal sealed class SigningPages(IGrainFactory grains, JointTextPage page, FindingQuestions questions) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new("signingPage", "GET", ResponseLinks.Route.Sign, Role.Leader, page.Show),
            new("sign", "POST", ResponseLinks.Route.Sign, Role.Leader, With<ConsultationId>(Judge)),
        ];

    private async Task<DeskResponse> Judge(DeskRequest request, ConsultationId id, CancellationToken cancellation)
    {
        if (request.Has(PersonalDataQuestion.Correct))
        {
            return await page.Show(request, cancellation);
        }

        var text = grains.Consultation(id);
        var verdict = VerdictIn(request);
        if (verdict.Text is { } statement)
        {
            var found = await text.FindingsInStatement(request.By, request.Organisation, statement, cancellation);
            if (await questions.Ask(request, found) is { } question)
            {
                return question;
            }
        }

        var judged = await text.Judge(request.Command(), request.Organisation, verdict, cancellation);
        return await page.After(request, id, judged.Refusal, ResponseMessages.Answered, cancellation);
    }

    /// <summary>The verdict on the text that was read: the form has the hash of each section.</summary>
    private static GivenVerdict VerdictIn(DeskRequest request)
    {
        ImmutableArray<int> except =
        [
            .. request
                .Form["unntatt"]
                .Select(number =>
                    int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var section) ? section : 0
                ),
        ];
        ImmutableArray<ReadSection> read =
        [
            .. from field in request.Form
            where
                field.Key.StartsWith("lest-", StringComparison.Ordinal)
                && int.TryParse(field.Key["lest-".Length..], NumberStyles.None, CultureInfo.InvariantCulture, out _)
            select new ReadSection(
                int.Parse(field.Key["lest-".Length..], CultureInfo.InvariantCulture),
                field.Value.ToString()
            ),
        ];
        var words = request.TextOrNull("ord");
        var verdict = request.Choice("svar", Verdict.None) switch
        {
            Verdict.Dissent when words is null => Verdict.Abstain,
            var chosen => chosen,
        };
        return new(verdict, except, words, read)
        {
            Title = request.Form["overskrift"],
            Issuer = request.Form["avis"],
            Reference = request.Form["saksnummer"],
            Confirmed = FindingQuestions.ConfirmedIn(request),
        };
    }
}
