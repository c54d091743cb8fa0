using NetworkBackend.Activities;
using NetworkBackend.Persons;
using NetworkBackend.Requests;
using NetworkBackend.UnsavedTexts;
using NetworkBackend.Web.Desk.Activities;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Requests;

/// <summary>The model of the page with everything about somebody.</summary>
/// <param name="SubjectToErase">The ids to erase.</param>
public sealed record StoredDataModel(string PersonName, DataSubject SubjectToErase, StoredData Data);

/// <summary>
/// Finds people who ask what is stored about them, shows all of it, and erases it: for a centre's leaders, and for
/// operators.
/// </summary>
internal sealed class PersonRequestPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    private const string Ids = "hvem";
    private const int MaxIds = 500;

    public static DeskMenuEntry MenuEntry { get; } =
        new(10, links => links.PersonRequests, at => at.Words.InTheMenu)
        {
            HelpTopics = words => words.HelpWithRequests,
            Part = MenuPart.More,
            IsVisibleTo = at => at.MayManageStaff,
        };

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages => [.. DeclareDeskPages("", DeskLinks.Routes, Role.Leader), .. DeclareDeskPages("Everywhere", DeskLinks.ForOperator, Role.Operator)];

    /// <summary>Words and ids are sent in forms only: addresses end up in histories and logs.</summary>
    private DeskPage[] DeclareDeskPages(string where, DeskLinks links, Role minRole) =>
        [
            new($"requestsPage{where}", "GET", links.PersonRequests, minRole, (it, _) => ShowSearchForm(it))
            {
                NeedsRecentSignIn = true,
            },
            new($"leaveResult{where}", "GET", links.PersonRequests.ResultPage("{resultat}"), minRole, (it, _) =>
                Task.FromResult(DeskResponse.Redirect(it.Context.Links.PersonRequests))
            ),
            new($"findPerson{where}", "POST", links.PersonRequests, minRole, FindPeople)
            {
                NeedsRecentSignIn = true,
                DropsFormFromHistory = true,
                AllowedButtonValues = RequestButtons.All,
            },
            new($"showPerson{where}", "POST", links.PersonRequests.StoredData, minRole, ShowStoredData)
            {
                NeedsRecentSignIn = true,
            },
            new($"erasePerson{where}", "POST", links.PersonRequests.Erase, minRole, ErasePersonData)
            {
                NeedsRecentSignIn = true,
            },
        ];

    private Task<DeskResponse> ShowSearchForm(DeskRequest request) => RenderSearchPage(request, null);

    private async Task<DeskResponse> FindPeople(DeskRequest request, CancellationToken cancellation)
    {
        request = await EraseIfAsked(request, cancellation);
        var found = await RequestsGrainFor(request)
            .SearchPeople(CommandWithRandomId(request), request.ReadLine("sok"), cancellation);
        return found.Succeeded
            ? await RenderSearchPage(request, found.Value)
            : await RenderSearchPage(request.WithError(found.Refusal), null);
    }

    /// <summary>Carries out a button of the results, and returns the request with the message about that.</summary>
    private Task<DeskRequest> EraseIfAsked(DeskRequest request, CancellationToken cancellation) =>
        request.PressedButton switch
        {
            RequestButtons.RedactSignUp => RedactSignUp(request, cancellation),
            RequestButtons.EraseUnsaved => EraseUnsavedText(request, cancellation),
            RequestButtons.RedactHiddenAnswers => RedactHiddenAnswers(request, cancellation),
            _ => Task.FromResult(request),
        };

    private async Task<DeskRequest> RedactSignUp(DeskRequest request, CancellationToken cancellation)
    {
        if (ReadSubject(request).Registrations is not [var place])
        {
            return request;
        }

        var words = request
            .ReadLine("ord", RegistrantDetailsLimits.Note)
            .Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        var refusal = await grains
            .Activity(place.Activity)
            .RedactWordsInRegistration(CommandWithRandomId(request), place.Id, [.. words], cancellation);
        return refusal is null ? WithSuccess(request, ActivityMessages.WordsRemoved) : request.WithError(refusal);
    }

    private async Task<DeskRequest> EraseUnsavedText(DeskRequest request, CancellationToken cancellation)
    {
        TypedForm text = new(request.ReadLine("skjema", 500), request.ReadLine("nummer", 100));
        await grains.UnsavedTexts.DeleteText(
            request.By,
            request.Context.Organisation,
            text,
            continued: null,
            EndOfText.Discarded,
            cancellation
        );
        return WithSuccess(request, SharedMessages.UnsavedTextErased);
    }

    private async Task<DeskRequest> RedactHiddenAnswers(DeskRequest request, CancellationToken cancellation)
    {
        var refusal = await RequestsGrainFor(request)
            .EraseNameInHiddenAnswers(CommandWithRandomId(request), request.ReadLine("navn"), cancellation);
        return refusal is null ? WithSuccess(request, RequestMessages.HiddenNameErased) : request.WithError(refusal);
    }

    private async Task<DeskResponse> ShowStoredData(DeskRequest request, CancellationToken cancellation)
    {
        var subject = ReadSubject(request);
        var data = await RequestsGrainFor(request)
            .DiscloseSubjectData(CommandWithRandomId(request), subject, cancellation);
        if (!data.Succeeded)
        {
            return await RenderSearchPage(request.WithError(data.Refusal), null);
        }

        var name = data.Value.Person?.Details?.Name
            ?? data.Value.Registrations.FirstOrDefault()?.Registration.Details?.Name;
        return name is null
            ? DeskResponse.Redirect(request.Context.Links.PersonRequests)
            : await renderer.RenderDeskPage<StoredDataPage>(
                request.Context,
                new StoredDataModel(name, subject, data.Value)
            );
    }

    private async Task<DeskResponse> ErasePersonData(DeskRequest request, CancellationToken cancellation)
    {
        var left = await RequestsGrainFor(request)
            .EraseSubjectData(request.CreateCommand(), ReadSubject(request), cancellation);
        if (left.Refusal?.Code == "request.last_leader")
        {
            return await RenderSearchPage(
                request.WithError(request.Context.Words.RefusalMessageFor("staff.last_leader")),
                null
            );
        }

        if (!left.Succeeded)
        {
            return await RenderSearchPage(request.WithError(left.Refusal), null);
        }

        return left.Value is { Person: null, Registrations.IsEmpty: true }
            ? DeskResponse.Redirect(request.Context.Links.PersonRequests, RequestMessages.PersonErased)
            : await RenderSearchPage(request.WithError(request.Context.Words.SomethingIsLeft), null);
    }

    /// <summary>The values of the form's hidden fields for somebody.</summary>
    public static IEnumerable<string> HiddenFieldValues(DataSubject subject) =>
        [
            .. subject.Person is { } person ? new[] { person.Value } : [],
            .. subject.Registrations.Select(it => $"{it.Activity}/{it.Id}"),
        ];

    private IRequestsGrain RequestsGrainFor(DeskRequest request) => grains.Requests(request.Context.Organisation);

    private Task<DeskResponse> RenderSearchPage(DeskRequest request, FoundPeople? people) =>
        renderer.RenderDeskPage<FindPersonPage>(request.Context, new FindPersonModel(people));

    /// <summary>
    /// A command with a random id. Those of other forms are digests, from which the words could be guessed.
    /// </summary>
    private static Command CommandWithRandomId(DeskRequest request) =>
        new(request.By, DeskRequest.NewRandomId("ask"), "desk");

    private static DeskRequest WithSuccess(DeskRequest request, DeskMessage message)
    {
        var text = request.Context.Words.SuccessMessageFor(message.Key);
        return request with { Context = request.Context with { SuccessMessage = text } };
    }

    private static DataSubject ReadSubject(DeskRequest request)
    {
        PersonId? person = null;
        var registrations = ImmutableArray.CreateBuilder<RegistrationPlace>();
        foreach (var field in request.SubmittedFields[Ids].Take(MaxIds))
        {
            if (PersonId.TryFrom(field, out var id))
            {
                person = id;
            }
            else if (
                field?.Split('/') is [var activity, var registration]
                && ActivityId.TryFrom(activity, out var activityId)
                && RegistrationId.TryFrom(registration, out var registrationId)
            )
            {
                registrations.Add(new RegistrationPlace(activityId, registrationId));
            }
        }

        return new(person, registrations.ToImmutable());
    }
}

/// <summary>The model of the search page.</summary>
/// <param name="SearchResults">The people; null before a search.</param>
public sealed record FindPersonModel(FoundPeople? SearchResults);
