namespace NetworkBackend.PersonalData;

/// <summary>The kind of personal data.</summary>
public enum FindingKind
{
    /// <summary>A national identity number; also D-, H-, FH- and DUF-numbers.</summary>
    IdentityNumber,

    BankAccount,

    /// <summary>An e-mail address.</summary>
    EmailAddress,

    /// <summary>A Norwegian telephone number.</summary>
    TelephoneNumber,

    /// <summary>A person's name next to health terms.</summary>
    HealthOfAPerson,

    /// <summary>A name in an activity's report. Only the desk asks about these.</summary>
    NameOfAPerson,
}
