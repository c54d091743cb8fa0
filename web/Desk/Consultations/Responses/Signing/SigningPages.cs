using System.Globalization;
using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Responses.Erasures;
using NetworkBackend.Web.Desk.Words;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Responses.Signing;

/// <summary>Records a centre's verdict on a joint response.</summary>
internal sealed class SigningPages(IGrainFactory grains, JointTextPage page, FindingQuestions questions) : IDeskSection
{
    /// <summary>The hidden field with the hash of the reason for a no, with which the form was filled in.</summary>
    public const string EarlierReasonField = "forrige-grunn";

    /// <summary>The same for a reservation.</summary>
    public const string EarlierReservationField = "forrige-forbehold";

    public ImmutableArray<DeskPage> Pages =>
        [
            new("signingPage", "GET", ResponseLinks.Route.Sign, Role.Leader, page.Show),
            new(
                "sign",
                "POST",
                ResponseLinks.Route.Sign,
                Role.Leader,
                WithRouteItemOrRedirect<ConsultationId>(RecordVerdict)
            ),
        ];

    /// <summary>It ignores white space, which browsers change.</summary>
    public static string HashStatement(string statement) =>
        Digests.HashInputValues([string.Concat(statement.Where(it => !char.IsWhiteSpace(it)))]);

    public static Field StatementField(DeskWords words, VerdictView? stored) =>
        Field.ForDeclaredText(GivenVerdictFields.Text, words.ReservationOrReason, "ord", stored?.Text?.Trim());

    private async Task<DeskResponse> RecordVerdict(
        DeskRequest request,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        if (request.HasField(PersonalDataQuestion.Correct))
        {
            return await page.Show(request, cancellation);
        }

        var grain = grains.Consultation(id);
        request = await MergeWithStoredStatement(request, grain, cancellation);
        if (request.HasConflicts)
        {
            return await page.Show(request, cancellation);
        }

        var verdict = ReadVerdict(request);
        if (verdict.Verdict == Verdict.SignExcept && IsUntouched(request, EarlierReasonField))
        {
            return await page.Show(request.WithError(request.Context.Words.ReasonIsNoReservation), cancellation);
        }

        if (await questions.AskAboutLinks(request, verdict.Text, stored: null, cancellation) is { } asked)
        {
            return asked;
        }

        if (verdict.Text is { } statement)
        {
            var found = await grain.PreviewPersonalDataInStatement(
                request.By,
                request.Organisation,
                statement,
                cancellation
            );
            if (await questions.AskAboutUnconfirmedFindings(request, found) is { } question)
            {
                return question;
            }
        }

        var judged = await grain.GiveVerdict(request.CreateCommand(), request.Organisation, verdict, cancellation);
        return await page.RedirectOrShowRefusal(request, id, judged.Refusal, ResponseMessages.Answered, cancellation);
    }

    private static async Task<DeskRequest> MergeWithStoredStatement(
        DeskRequest request,
        IConsultationGrain grain,
        CancellationToken cancellation
    )
    {
        var response = await grain.GetResponse(request.By, cancellation);
        var stored = response.Value?.Verdicts.FirstOrDefault(it => it.Centre == request.Organisation);
        var storedForm = Form.OfPublicFields(StatementField(request.Context.Words, stored));
        return await FormMerge.MergeWholeFields(request, storedForm);
    }

    private static bool IsUntouched(DeskRequest request, string hashField) =>
        request.ReadText(hashField) == HashStatement(request.ReadText("ord"));

    /// <summary>The verdict on the text that was read: the form has the hash of each section.</summary>
    private static GivenVerdict ReadVerdict(DeskRequest request)
    {
        ImmutableArray<int> except =
        [
            .. request
                .SubmittedFields["unntatt"]
                .Select(number =>
                    int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var section) ? section : 0
                ),
        ];
        ImmutableArray<ReadSection> read =
        [
            .. from field in request.SubmittedFields
            where
                field.Key.StartsWith("lest-", StringComparison.Ordinal)
                && int.TryParse(field.Key["lest-".Length..], NumberStyles.None, CultureInfo.InvariantCulture, out _)
            select new ReadSection(
                int.Parse(field.Key["lest-".Length..], CultureInfo.InvariantCulture),
                field.Value.ToString()
            ),
        ];
        var words = request.ReadTextOrNull("ord");
        var verdict = request.ReadChoice("svar", Verdict.None) switch
        {
            Verdict.Dissent when words is null => Verdict.Abstain,
            var chosenVerdict => chosenVerdict,
        };
        var isLeftOver = IsUntouched(request, EarlierReasonField) || IsUntouched(request, EarlierReservationField);
        return new(verdict, except, verdict == Verdict.Sign && isLeftOver ? null : words, read)
        {
            Title = request.SubmittedFields["overskrift"],
            Issuer = request.SubmittedFields["avis"],
            Reference = request.SubmittedFields["saksnummer"],
            Confirmed = FindingQuestions.ReadConfirmedIds(request),
        };
    }
}
