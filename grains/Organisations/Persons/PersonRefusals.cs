namespace NetworkBackend.Persons;

/// <summary>The refusals for persons. Their codes are public and never change.</summary>
internal static class PersonRefusals
{
    /// <summary>The same for people of other organisations, so that it does not say whether they exist.</summary>
    public static Refusal NotFound { get; } = new(
        RefusalKind.NotFound, "person.not_found",
        "No person has this id, or your organisation may not see them or give them a role. Register your colleague, or ask the operator.");
    public static Refusal Erased { get; } = new(
        RefusalKind.Conflict, "person.erased", "This person was erased and has no roles. Register them again.");
    public static Refusal NotOneself { get; } = new(
        RefusalKind.Forbidden, "person.not_oneself",
        "While the person has a role in an organisation, only they and operators can do this; if they act for several, only operators. Use such a key.");
    public static Refusal ActsElsewhere { get; } = new(
        RefusalKind.Forbidden, "person.acts_elsewhere",
        "You also act for another organisation, or have an operator's key. A key of one organisation cannot do this then. Ask the operator.");

    public static Refusal NeedsAnOperator { get; } = new(
        RefusalKind.Forbidden, "staff.needs_operator",
        "Your organisation did not register this person, or they also act elsewhere. Register your colleague anew, or ask the operator for the role.");
    public static Refusal NotYourStaff { get; } = new(
        RefusalKind.Forbidden, "staff.not_yours", "Only the organisation's own staff and operators can list its staff. Use a key with one of these roles.");
    public static Refusal Exists { get; } = new(
        RefusalKind.Conflict, "person.exists", "This person is registered already. Send the request again with another `Idempotency-Key`.");
    public static Refusal NoName { get; } = new(RefusalKind.Invalid, "person.no_name", "Give the person a name.");
    public static Refusal NotALeader { get; } = new(
        RefusalKind.Forbidden, "person.not_leader", "Only leaders and operators can register people. Use a key with one of these roles.");
    public static Refusal NotTheirLeader { get; } = new(
        RefusalKind.Forbidden, "staff.not_leader", "Only the organisation's leaders and operators can manage its staff. Use a key with one of these roles.");
    public static Refusal SignInAgain { get; } = new(
        RefusalKind.Forbidden, "person.sign_in_again", "Signing a person out everywhere needs a sign-in within the last 12 hours. Sign in again.");
    public static Refusal NotTheirOwnKey { get; } = new(
        RefusalKind.Forbidden, "identity.not_oneself",
        "Only the person can link a sign-in identity, with their own key. A leader issues it as an invitation.");
    public static Refusal IdentityTaken { get; } = CommonRefusals.ConstraintViolation("identity.taken");
    public static Refusal IdentityExists { get; } = new(
        RefusalKind.Conflict, "identity.exists",
        "This key has linked another identity of that issuer already. "
        + "Ask a leader for a new invitation, or unlink the identity: `DELETE /v1/persons/{id}/identities/{issuer}`.");
    public static Refusal ActsForNobody { get; } = new(
        RefusalKind.Forbidden, "auth.acts_for_nobody",
        "The token is valid, but the person has no role in any organisation. Ask a leader of the organisation for a role.");
    public static Refusal DoesNotActThere { get; } = new(
        RefusalKind.Forbidden, "auth.not_acting_there",
        "The person or key does not act for the organisation in `Acting-For`, or the sign-in does not count there. "
        + "Leave the header out, name another organisation, or ask the operator to link the sign-in again.");
    public static Refusal UnknownRole { get; } = new(RefusalKind.Invalid, "staff.unknown_role", "Use one of the roles reader, editor and leader.");

    public static Refusal SeveralOrganisations(string ids) => new(
        RefusalKind.Forbidden, "auth.acting_for", $"You act for several organisations. Send `Acting-For` with the id of one of them: {ids}.");
}
