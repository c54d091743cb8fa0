using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Centres;

internal static class CentreApiRules
{
    public static ApiRule UniqueIds =>
        new(
            [CentreOperations.PutCentre],
            """
            Creates a centre, which only the operator can do, or replaces a centre's profile. An organisation is either
            a centre or a member, such as a municipality or an association. No two organisations can have the same id.
            The ids of networks are in a separate namespace.
            """
        );

    public static ApiRule ClosingDown =>
        new(
            [CentreOperations.CloseCentre],
            """
            - The centre disappears from all lists and the search; `/v1/centres?closed=true` lists the centres that have
              closed down. The centre's own page remains available.
            - Its updates, past activities and memberships are kept. Its staff can still correct them, and end the
              centre's part in them.
            - It leaves other organisations' coming activities and declines their invitations, and their owners get a
              task. It leaves a cancelled or past activity when that gets a new date. Its own coming activities take no
              more registrations (`409 registration.not_open`).
            - It cannot create or join an update, activity, offering, consultation, source or membership
              (`409 centre.closed`). It cannot publish its drafts, confirm an activity, sign a joint response or apply to a
              network. Nor can it be invited, accept an invitation, or become a partner in an activity.

            `POST /v1/centres/{id}/reopen` reopens the centre. The owners of the activities that it left must invite it
            again. No other organisation can take the id of a centre that has closed down.
            """
        );

    public static ApiRule ContactDetails =>
        new(
            [CentreOperations.PutCentre],
            """
            A `PUT` without `contact` keeps the stored contact details; `"contact": {}` removes them.
            """
        );

    public static ApiRule RedactingEarlierProfiles =>
        new(
            [CentreOperations.RedactCentre],
            """
            This permanently erases the texts of all earlier versions of the centre's profile, and their pictures and logos
            unless they are used elsewhere. It keeps the current version, so first correct that with `PATCH`.
            """
        );

    public static ApiRule ComputedOpeningHours =>
        new(
            [CentreOperations.GetCentre],
            """
            Where `contact.openingHours` is empty, the API fills it with a text computed from the opening hours, such as
            `Mandag til fredag kl. 8–15.30`. The site shows the centre's own `contact.openingHours` only if its hours have
            no `times`.
            """
        );

    public static ApiRule PatchingSingleFields =>
        new(
            [CentreOperations.PatchCentre],
            """
            `PATCH` changes individual fields of a centre, including those nested in `contact` and `board`; an empty string
            clears a text field. The site does not show `board`: a centre describes its board on a page of its
            own.
            """
        );
}
