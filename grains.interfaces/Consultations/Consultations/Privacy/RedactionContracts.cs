namespace NetworkBackend.Consultations;

/// <summary>The parts of a response whose texts can be erased. With <c>verdict</c>, a centre's statements; with
/// <c>reason</c>, those of the lead for reopening and abandoning the response.</summary>
public enum ResponsePart
{
    /// <summary>Unspecified.</summary>
    None,

    /// <summary>A section, with its title.</summary>
    Section,

    Comment,

    /// <summary>An amendment, with the reason for its rejection. An open one is rejected.</summary>
    Amendment,

    /// <summary>A centre's statements in its verdicts.</summary>
    Verdict,

    /// <summary>The reasons for reopening and abandoning the response.</summary>
    Reason,

    /// <summary>The submitted file.</summary>
    File,

    /// <summary>The headline of a printed op-ed.</summary>
    Title,
}

/// <summary>The request to erase texts of a joint response.</summary>
/// <param name="Part">What to erase.</param>
/// <param name="Number">The number of the section, comment or amendment.</param>
/// <param name="Version">The version of the section; null for all earlier ones.</param>
/// <param name="Centre">The centre that gave the verdict.</param>
/// <param name="Reason">Why, for the audit log. It must not repeat what is erased.</param>
[GenerateSerializer, Immutable, Alias("response-redaction")]
public sealed partial record ResponseRedaction(
    ResponsePart Part,
    int? Number,
    int? Version,
    OrganisationId? Centre,
    string Reason
)
{
    /// <summary>True to erase only the statements that the centre has replaced, which no file contains.</summary>
    [Id(0)]
    public bool KeepsLastStatement { get; init; }
}
