namespace NetworkBackend.Keys;

/// <summary>The refusals for API keys. Their codes are public and never change.</summary>
internal static class KeyRefusals
{
    public static Refusal Unknown { get; } = new(
        RefusalKind.Unauthenticated, "auth.invalid_key",
        "The key is wrong, revoked or expired, or its person no longer has a role there. Ask a leader or an operator for a new key.");
    public static Refusal NotFound { get; } = new(
        RefusalKind.NotFound, "key.not_found", "The key does not exist, or you may not revoke it. `/v1/keys` lists your keys.");
    public static Refusal Exists { get; } = new(
        RefusalKind.Conflict, "key.exists", "A key with this id exists already. Send the request again with another `Idempotency-Key`.");
    public static Refusal NotAllowed { get; } = new(
        RefusalKind.Forbidden, "key.not_leader",
        "Leaders can issue and list keys of their own organisation, and operators all keys. Use a key with one of these roles.");
    public static Refusal BeyondOwnScopes { get; } = new(
        RefusalKind.Forbidden, "key.beyond_scopes",
        "A key with scopes can only issue keys with a subset of its scopes. Name some of them, or use a key without scopes.");
    public static Refusal OfFormerLeader { get; } = new(
        RefusalKind.Forbidden, "key.former_leader",
        "The leader who made your key no longer leads the organisation, so the key cannot change who has access. Ask a leader to replace it.");
    public static Refusal Ended { get; } = new(
        RefusalKind.Conflict, "key.ended", "The key was revoked, has expired or was rotated earlier, so it cannot be rotated now. Issue a new one.");
    public static Refusal Rotated { get; } = new(
        RefusalKind.Conflict, "key.rotated", "The key was rotated before. `GET /v1/keys` names the new key in `successor`. Rotate that one, or issue another.");
    public static Refusal NotItself { get; } = new(
        RefusalKind.Forbidden, "key.not_itself",
        "A key of a person cannot rotate another key of the same person, because it would take over what that one shows. "
        + "Use the key itself, or issue a new one.");
    public static Refusal NoOrganisation { get; } = new(
        RefusalKind.Invalid, "key.no_organisation", "Name the organisation that the key acts for. Only an operator's key has none.");
    public static Refusal OperatorOfAnOrganisation { get; } = new(
        RefusalKind.Invalid, "key.operator_organisation", "An operator's key has no organisation. Leave `organisation` out.");
    public static Refusal NoRole { get; } = new(RefusalKind.Invalid, "key.no_role", "Name a role: reader, editor, leader or operator.");
    public static Refusal NoLabel { get; } = new(RefusalKind.Invalid, "key.no_label", "Give the key a label, to distinguish it from others.");
    public static Refusal LinkEnded { get; } = new(
        RefusalKind.Unauthenticated, "auth.link_ended",
        "The sign-in link was used, has expired after 7 days, was revoked, or was replaced by a newer one. A leader of the organisation creates a new one at the desk, under Kolleger.");
    public static Refusal LinkTooLong { get; } = new(
        RefusalKind.Invalid, "key.link_too_long", "A sign-in link expires within 7 days. Leave `expires` out, or give an earlier time.");
    public static Refusal LinkWithScopes { get; } = new(
        RefusalKind.Invalid, "key.link_with_scopes", "A sign-in link cannot have scopes, because the desk uses the person's role. Leave `scopes` out.");
    public static Refusal LinkOfNobody { get; } = new(RefusalKind.Invalid, "key.link_of_nobody", "A sign-in link needs a person. Name them in `person`.");
    public static Refusal Expired { get; } = new(RefusalKind.Invalid, "key.expired", "The expiry is in the past. Send a future time, or leave `expires` out.");
    public static Refusal NoSuchOrganisation { get; } = new(
        RefusalKind.Invalid, "key.unknown_organisation", "No centre or member has this id. `/v1/centres` and `/v1/members` list them.");
    public static Refusal NoSuchPerson { get; } = new(
        RefusalKind.Invalid, "key.unknown_person", "No person has this id, or they were erased. Register the person first, or leave `person` out.");
    public static Refusal BeyondThePerson { get; } = new(
        RefusalKind.Conflict, "key.beyond_person",
        "The person does not have that role in the organisation. Give them the role first, or issue a key with a lower one.");
}
