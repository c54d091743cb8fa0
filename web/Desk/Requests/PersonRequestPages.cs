using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Callers;
using NetworkBackend.Persons;
using NetworkBackend.Requests;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Requests;

/// <summary>The model of the page with everything about somebody.</summary>
/// <param name="Subject">The ids to erase.</param>
/// <param name="Data">What is stored.</param>
public sealed record StoredDataModel(string Name, DataSubject Subject, StoredData Data);

/// <summary>Finds people who ask what is stored about them, shows all of it, and erases it: for a centre's leaders, and for operators.</summary>
internal sealed class PersonRequestPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    private const string Ids = "hvem";
    private const int MostIds = 500;

    public static DeskMenuEntry Menu { get; } =
        new(10, links => links.PersonRequests, at => at.Words.InTheMenu)
        {
            Help = words => words.HelpWithRequests,
            IsMore = true,
            IsFor = at => at.MayLead,
        };

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages => [.. At("", DeskLinks.Routes, Role.Leader), .. At("Everywhere", DeskLinks.OfOperator, Role.Operator)];

    /// <summary>Words and ids are sent in forms only: addresses end up in histories and logs.</summary>
    private DeskPage[] At(string where, DeskLinks links, Role least) =>
        [
            new($"requestsPage{where}", "GET", links.PersonRequests, least, (it, _) => Ask(it))
            {
                NeedsRecentSignIn = true,
            },
            new($"leaveResult{where}", "GET", links.PersonRequests.Result("{resultat}"), least, (it, _) =>
                Task.FromResult(DeskResponse.To(it.At.Links.PersonRequests))
            ),
            new($"findPerson{where}", "POST", links.PersonRequests, least, Find)
            {
                NeedsRecentSignIn = true,
                HasPersonalData = true,
            },
            new($"showPerson{where}", "POST", links.PersonRequests.StoredData, least, Show)
            {
                NeedsRecentSignIn = true,
            },
            new($"erasePerson{where}", "POST", links.PersonRequests.Erase, least, Erase) { NeedsRecentSignIn = true },
        ];

    private Task<DeskResponse> Ask(DeskRequest request) => Search(request, null);

    private async Task<DeskResponse> Find(DeskRequest request, CancellationToken cancellation)
    {
        var found = await Asked(request).Find(Unnamed(request), request.Line("sok"), cancellation);
        return found.Succeeded ? await Search(request, found.Value) : await Search(request.With(found.Refusal), null);
    }

    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation)
    {
        var subject = SubjectIn(request);
        var data = await Asked(request).Show(Unnamed(request), subject, cancellation);
        if (!data.Succeeded)
        {
            return await Search(request.With(data.Refusal), null);
        }

        var name = data.Value.Person?.Details?.Name
            ?? data.Value.Registrations.FirstOrDefault()?.Registration.Details?.Name;
        return name is null
            ? DeskResponse.To(request.At.Links.PersonRequests)
            : await renderer.Desk<StoredDataPage>(request.At, new StoredDataModel(name, subject, data.Value));
    }

    private async Task<DeskResponse> Erase(DeskRequest request, CancellationToken cancellation)
    {
        var left = await Asked(request).Erase(request.Command(), SubjectIn(request), cancellation);
        if (left.Refusal?.Code == "request.last_leader")
        {
            return await Search(request.With(request.At.Words.RefusalOf("staff.last_leader")), null);
        }

        if (!left.Succeeded)
        {
            return await Search(request.With(left.Refusal), null);
        }

        return left.Value is { Person: null, Registrations.IsEmpty: true }
            ? DeskResponse.To(request.At.Links.PersonRequests, SharedMessages.Deleted)
            : await Search(request.With(request.At.Words.SomethingIsLeft), null);
    }

    /// <summary>The values of the form's hidden fields for somebody.</summary>
    public static IEnumerable<string> FieldsOf(DataSubject subject) =>
        [
            .. subject.Person is { } person ? new[] { person.Value } : [],
            .. subject.Registrations.Select(it => $"{it.Activity}/{it.Id}"),
        ];

    private IRequestsGrain Asked(DeskRequest request) => grains.Requests(request.At.Organisation);

    private Task<DeskResponse> Search(DeskRequest request, FoundPeople? found) =>
        renderer.Desk<FindPersonPage>(request.At, new FindPersonModel(found));

    /// <summary>A command with a random id. Those of other forms are digests, from which the words could be guessed.</summary>
    private static Command Unnamed(DeskRequest request) => new(request.By, DeskRequest.NewId("ask"), "desk");

    private static DataSubject SubjectIn(DeskRequest request)
    {
        PersonId? person = null;
        var registrations = ImmutableArray.CreateBuilder<RegistrationPlace>();
        foreach (var field in request.Form[Ids].Take(MostIds))
        {
            if (PersonId.TryFrom(field, out var id))
            {
                person = id;
            }
            else if (
                field?.Split('/') is [var activity, var registration]
                && ActivityId.TryFrom(activity, out var where)
                && RegistrationId.TryFrom(registration, out var registrationId)
            )
            {
                registrations.Add(new(where, registrationId));
            }
        }

        return new(person, registrations.ToImmutable());
    }
}

/// <summary>The model of the search page.</summary>
/// <param name="Found">The people; null before a search.</param>
public sealed record FindPersonModel(FoundPeople? Found);
