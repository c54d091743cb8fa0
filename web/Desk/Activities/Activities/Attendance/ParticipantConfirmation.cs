using Microsoft.AspNetCore.WebUtilities;
using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>Says what a step in a list of participants has led to, and for whom.</summary>
/// <remarks>
/// The address has only the registration's id and the activity's version. The names come from the list that the
/// reader sees, so neither the browser's history nor another reader learns one.
/// </remarks>
internal static class ParticipantConfirmation
{
    private const string PersonParameter = "person";
    private const string VersionParameter = "steg";

    /// <summary>More than the largest group can give its seats to.</summary>
    private const int MaxSeatChanges = 200;

    public static DeskResponse Redirect(
        string listUrl,
        RegistrationView person,
        DeskMessage message,
        string fragment = ""
    )
    {
        var url = QueryHelpers.AddQueryString(listUrl, PersonParameter, person.Id.Value);
        return DeskResponse.Redirect($"{url}&{VersionParameter}={person.Version}{fragment}", message);
    }

    /// <summary>The participant whose call has just been recorded; null on any other page.</summary>
    public static RegistrationId? JustTold(DeskRequest request) =>
        request.Query[DeskResponse.DoneParameter] == ActivityMessages.ParticipantTold.Key
        && RegistrationId.TryFrom(request.Query[PersonParameter], out var id)
            ? id
            : null;

    /// <summary>Returns the context of the page that <see cref="Redirect"/> leads to, with its whole message.</summary>
    public static async Task<DeskContext> Complete(
        DeskRequest request,
        ActivityId activity,
        ImmutableArray<RegistrationView> people,
        CancellationToken cancellation
    )
    {
        var at = request.Context;
        var person = people.FirstOrDefault(it => it.Id.Value == request.Query[PersonParameter]);
        if (at.SuccessMessage is not { } done || person is null)
        {
            return at;
        }

        var words = at.Words;
        var key = request.Query[DeskResponse.DoneParameter];
        if (key == ActivityMessages.ParticipantTold.Key)
        {
            return at with { SuccessMessage = words.WasTold(person.Details?.Name ?? words.ThisPerson) };
        }

        var isErasure = key == ActivityMessages.ParticipantErased.Key;
        List<string> sentences = key == ActivityMessages.ListUpdated.Key ? [] : [done];
        if (!isErasure)
        {
            sentences.Add(Describe(person, words.ThisPerson));
        }

        var movedUp = await FindMovedUp(request, activity, person.Id, cancellation);
        sentences.AddRange(people.IntersectBy(movedUp, it => it.Id).Select(it => Describe(it, words.NextInLine)));
        return at with { SuccessMessage = string.Join(' ', sentences.Distinct()) };

        string Describe(RegistrationView subject, string unnamed)
        {
            var name = isErasure || subject.Details?.Name is null ? unnamed : words.NameWithGuests(subject);
            return words.DescribeSeatOf(name, subject.State);
        }
    }

    /// <summary>The others whose seats changed in the same event as the person's.</summary>
    private static async Task<IEnumerable<RegistrationId>> FindMovedUp(
        DeskRequest request,
        ActivityId activity,
        RegistrationId person,
        CancellationToken cancellation
    )
    {
        if (!uint.TryParse(request.Query[VersionParameter], out var version))
        {
            return [];
        }

        SeatCursor beforeEvent = new(version, Index: -1);
        var entries = await request
            .Context.Grains.Activity(activity)
            .ListSeatAssignments(request.By, beforeEvent, MaxSeatChanges, cancellation);
        var changed = entries.OrEmpty().Where(it => it.Version == version).Select(it => it.Id).ToArray();
        return changed.Contains(person) ? changed.Except([person]) : [];
    }
}
