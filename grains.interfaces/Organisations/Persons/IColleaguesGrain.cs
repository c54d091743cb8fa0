using NetworkBackend.Keys;

namespace NetworkBackend.Persons;

/// <summary>The request to add somebody to an organisation's staff.</summary>
/// <param name="Person">The id that the person gets.</param>
/// <param name="Details">Name and e-mail address.</param>
/// <param name="Authority">The organisation and the role.</param>
/// <param name="Link">The id that their sign-in link gets.</param>
[GenerateSerializer, Immutable, Alias("new-colleague")]
public sealed partial record NewColleague(
    PersonId Person,
    PersonDetails Details,
    Authority Authority,
    KeyId Link,
    string LinkLabel
);

/// <summary>Commands that concern a person and a key. Stateless; any key works.</summary>
[Alias("colleagues"), GrainKey('q', "colleagues")]
public interface IColleaguesGrain : IGrainWithStringKey
{
    /// <summary>
    /// Registers a person with a role, and returns their sign-in link. An interrupted command leaves nothing, or a
    /// colleague without a link; repeating it completes it.
    /// </summary>
    [Alias("add")]
    Task<Outcome<KeyView>> AddColleague(Command command, NewColleague colleague, CancellationToken cancellation);

    /// <summary>
    /// Ends the account's sign-in address, passkeys, sign-in links, sessions, API keys, door links and identities. The
    /// caller's own session and the identities that an operator linked stay. For the person, their leaders and
    /// operators, after a recent sign-in. Repeating the command ends nothing that was made since.
    /// </summary>
    [Alias("sign-out-everywhere")]
    Task<Refusal?> SignOutEverywhere(Command command, StaffAccount account, CancellationToken cancellation);
}
