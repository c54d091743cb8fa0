using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using NetworkBackend.Activities;
using NetworkBackend.Deadlines;
using NetworkBackend.Html.Reading;
using NetworkBackend.Ids;
using NetworkBackend.Notifications;
using NetworkBackend.Web.Desk.Versions;

namespace NetworkBackend.Web.Desk.Layout;

/// <summary>A browser session.</summary>
/// <param name="Organisation">The organisation; null for the installation.</param>
/// <param name="SessionKey">The complete session key.</param>
public sealed record BrowserSession(OrganisationId? Organisation, string SessionKey)
{
    /// <summary>Omits the key, so that logs never contain it.</summary>
    public override string ToString() => $"BrowserSession {{ Organisation = {Organisation} }}";
}

/// <summary>
/// A submitted field is too long. Browsers enforce the limit, except for lists with one element per line.
/// </summary>
/// <param name="maxLength">The maximum number of characters or lines.</param>
/// <param name="isList">True if there are too many lines.</param>
public sealed class FieldTooLongException(int maxLength, bool isList = false) : Exception
{
    /// <summary>The maximum number of characters or lines.</summary>
    public int Limit => maxLength;

    /// <summary>True if there are too many lines.</summary>
    public bool HasTooManyLines => isList;
}

/// <summary>A request to the desk.</summary>
/// <param name="Path">The complete path.</param>
/// <param name="RouteValues">The route values, by name.</param>
/// <param name="UserAgent">The browser's <c>User-Agent</c>.</param>
public sealed record DeskRequest(
    DeskContext Context,
    string Path,
    IReadOnlyDictionary<string, string> RouteValues,
    IQueryCollection Query,
    string UserAgent,
    IReadOnlyList<BrowserSession> BrowserSessions
)
{
    private const string FormNumberField = "nr";
    private const int MinFormNonceLength = 16;
    private const int MaxPastedAddressLength = 320;

    /// <summary>Returns the request with a refusal as the error message.</summary>
    public DeskRequest WithError(Refusal refusal) => this with { Context = Context.WithError(refusal) };

    /// <summary>Returns the request with an error message.</summary>
    public DeskRequest WithError(string? error) => this with { Context = Context.WithError(error) };

    /// <summary>
    /// Returns the request with other values; a field without any is removed. Its commands stay the same.
    /// </summary>
    public DeskRequest WithFields(params IEnumerable<(string Name, StringValues Values)> fields)
    {
        var all = SubmittedFields
            .Select(it => (Name: it.Key, Values: it.Value))
            .Concat(fields)
            .GroupBy(it => it.Name, (_, same) => same.Last());
        FormCollection form = new(all.Where(it => it.Values.Count > 0).ToDictionary(), SubmittedFields.Files);
        return this with
        {
            Context = Context with { SubmittedFields = form },
            FieldsBeforeMerge = FieldsBeforeMerge ?? SubmittedFields,
        };
    }

    /// <summary>
    /// Redirects to the list that the page belongs to, such as <c>/desk/sagatun/saker</c>, or else to the tasks.
    /// </summary>
    public DeskResponse RedirectToSectionList() =>
        DeskResponse.Redirect(
            Path.Split('/') is [_, _, _, not VersionPaths.Segment and var section, _, ..]
                ? $"{Context.HomePath}/{section}"
                : Context.HomePath
        );

    /// <summary>The value of the button that was pressed; empty for none.</summary>
    public string PressedButton => ReadText("knapp");

    /// <summary>True if <see cref="Forms.EraseEarlier"/> is ticked.</summary>
    public bool ErasesEarlierVersions => HasField("slett-gammelt");

    /// <summary>True after <see cref="DeskResponse.RemembersPageOpenedInBrowser"/>, until the browser closes.</summary>
    public bool HasPressedOpenPageButton { get; init; }

    /// <summary>
    /// True if the sender's address has made too many sign-ups. The form is then given back, and nothing is done.
    /// </summary>
    public bool IsOverSignUpLimit { get; init; }

    /// <summary>The submitted fields; empty for a GET request.</summary>
    public IFormCollection SubmittedFields => Context.SubmittedFields;

    /// <summary>
    /// The fields as they were sent, if changes of others were merged into <see cref="SubmittedFields"/> afterwards.
    /// </summary>
    public IFormCollection? FieldsBeforeMerge { get; init; }

    /// <summary>True if merging found fields that others have changed too.</summary>
    public bool HasConflicts => !Context.MergeConflicts.IsEmpty;

    /// <summary>The caller.</summary>
    public Caller By => Context.By;

    /// <summary>The organisation that the page belongs to.</summary>
    public OrganisationId Organisation =>
        Context.Organisation ?? throw new InvalidOperationException("the page is no organisation's");

    /// <summary>Returns a whole number without a sign; null if it is invalid.</summary>
    public static int? ParseNumber(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>Parses an id in the path; null if it is invalid.</summary>
    public TId? RouteId<TId>(string name = "id")
        where TId : struct, IId<TId> => TId.TryFrom(RouteValues.GetValueOrDefault(name), out var id) ? id : null;

    /// <summary>Returns a field as typed, with line feeds; empty if it is missing.</summary>
    /// <exception cref="FieldTooLongException">The field is too long.</exception>
    public string ReadText(string name, int maxLength = 200_000)
    {
        var text = SubmittedFields[name]
            .FirstOrDefault()
            ?.ReplaceLineEndings("\n")
            .Replace("\0", "", StringComparison.Ordinal)
            ?? "";
        return text.Length <= maxLength ? text : throw new FieldTooLongException(maxLength);
    }

    /// <summary>Returns a field without surrounding white space; null if it is empty.</summary>
    public string? ReadTextOrNull(string name, int maxLength = 200_000) =>
        ReadText(name, maxLength).Trim() is { Length: > 0 } text ? text : null;

    /// <summary>Returns a field as a single line without surrounding white space.</summary>
    /// <exception cref="FieldTooLongException">The field is too long.</exception>
    public string ReadLine(string name, int maxLength = 300) =>
        string.Concat(
                PastedControlCharacters.Replace(ReadText(name, maxLength)).Select(it => char.IsControl(it) ? ' ' : it)
            )
            .Trim();

    /// <summary>Returns a field as a single line, by default up to 200 characters; null if it is empty.</summary>
    public string? ReadLineOrNull(string name, int maxLength = 200) =>
        ReadLine(name, maxLength) is { Length: > 0 } line ? line : null;

    /// <summary>Returns a URL, and adds <c>https://</c> before a host name; null if the field is empty.</summary>
    public string? ReadUrl(string name, int maxLength = 2000) =>
        ReadLineOrNull(name, maxLength) is { } typed ? Forms.TypedAddress.WithScheme(typed) : null;

    /// <summary>
    /// Returns an e-mail address without what came along when it was pasted; null if the field is empty.
    /// </summary>
    public string? ReadEmail(string name) =>
        ReadLineOrNull(name, MaxPastedAddressLength) is { } typed ? EmailAddress.Clean(typed) : null;

    /// <summary>True if somebody typed something that cannot be an e-mail address. The form should ask back.</summary>
    public bool HasInvalidEmail(string name) =>
        !IsFieldUnchanged(name) && ReadEmail(name) is { } address && !EmailAddress.IsPossible(address);

    /// <summary>Returns a list with one element per line, without empty lines and duplicates.</summary>
    /// <exception cref="FieldTooLongException">A line is too long, or there are too many.</exception>
    public ImmutableArray<string> ReadLines(string name, int maxLength = 200, int maxLines = 100)
    {
        ImmutableArray<string> lines =
        [
            .. ReadText(name)
                .Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                .Distinct(StringComparer.Ordinal),
        ];
        if (lines.Any(it => it.Length > maxLength))
        {
            throw new FieldTooLongException(maxLength);
        }

        if (lines.Length > maxLines)
        {
            throw new FieldTooLongException(maxLines, isList: true);
        }

        return lines;
    }

    /// <summary>Returns a whole number; null if it is invalid.</summary>
    public int? ReadNumber(string name) => ParseNumber(ReadText(name));

    /// <summary>Returns a whole number from the path; null if it is invalid.</summary>
    public int? RouteNumber(string name) => ParseNumber(RouteValues.GetValueOrDefault(name));

    /// <summary>Returns a <c>datetime-local</c> value as local time in Norway; null if it is invalid.</summary>
    public Moment? ReadLocalDateTime(string name) =>
        DateTime.TryParseExact(
            ReadText(name),
            "yyyy-MM-dd'T'HH:mm",
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out var local
        )
            ? new Moment(null, local)
            : null;

    /// <summary>Returns one of several options; the default if it is invalid.</summary>
    public TChoice ReadChoice<TChoice>(string name, TChoice otherwise)
        where TChoice : struct, Enum =>
        Enum.TryParse<TChoice>(ReadText(name), out var chosen) && Enum.IsDefined(chosen) ? chosen : otherwise;

    /// <summary>Returns the ticked values of an enum.</summary>
    public ImmutableArray<T> ReadChoices<T>(string name, Func<T, string>? value = null)
        where T : struct, Enum =>
        [.. Enum.GetValues<T>().Where(it => SubmittedFields[name].Contains(value?.Invoke(it) ?? it.ToString()))];

    /// <summary>Returns the other organisations that are ticked, centres first.</summary>
    public ImmutableArray<OrganisationId> TickedOrganisations(string name) =>
        TickedCentres(name).AddRange(TickedMembers(name));

    /// <summary>Returns the other centres that are ticked, one by one or as all the regional ones.</summary>
    public ImmutableArray<OrganisationId> TickedCentres(string name)
    {
        var ticked = SubmittedFields[name].ToHashSet();
        if (ticked.Contains(Forms.OrganisationChoice.AllRegional))
        {
            ticked.UnionWith(Context.OtherRegionalCentreIds);
        }

        return
        [
            .. Context.Site.Centres.Select(it => it.Id).Where(it => it != Organisation && ticked.Contains(it.Value)),
        ];
    }

    /// <summary>Returns the other member organisations that are ticked.</summary>
    public ImmutableArray<OrganisationId> TickedMembers(string name) =>
        [
            .. Context
                .Site.MemberOrganisations.Select(it => it.Id)
                .Where(it => it != Organisation && SubmittedFields[name].Contains(it.Value)),
        ];

    /// <summary>
    /// Returns a participant's name with e-mail address or telephone number, from the fields <c>navn</c> and
    /// <c>kontakt</c>.
    /// </summary>
    public RegistrantDetails ReadRegistrant()
    {
        var maxLength = ReadText("kontakt").Contains('@') ? MaxPastedAddressLength : RegistrantDetailsLimits.Email;
        var (email, phone) = TypedContact.Parse(ReadLine("kontakt", maxLength));
        return new(ReadLine("navn", RegistrantDetailsLimits.Name), email, phone, Note: null, ExternalId: null);
    }

    /// <summary>
    /// Returns a participant's corrected details, from the fields <c>navn</c>, <c>epost</c>, <c>telefon</c> and
    /// <c>merknad</c>. Empty fields are cleared. A field that was not touched is left out, because somebody else can
    /// have corrected or cleared it meanwhile.
    /// </summary>
    public RegistrantDetails ReadCorrectedRegistrant() =>
        new(
            Name: IsFieldUnchanged("navn") ? null : ReadLine("navn", RegistrantDetailsLimits.Name),
            Email: IsFieldUnchanged("epost") ? null : ReadEmail("epost") ?? "",
            Phone: IsFieldUnchanged("telefon") ? null : ReadLine("telefon", RegistrantDetailsLimits.Phone),
            Note: IsFieldUnchanged("merknad") ? null : ReadText("merknad", RegistrantDetailsLimits.Note).Trim(),
            ExternalId: null
        )
        {
            Answers = ReadSignUpAnswers(),
        };

    /// <summary>The number of people in a registration; null if none is given, or it was not touched.</summary>
    public int? PartySize
    {
        get
        {
            var people = ReadNumber("antall");
            return people > 0 && !IsFieldUnchanged("antall") ? people : null;
        }
    }

    /// <summary>
    /// True if a field has what the page showed. Forms have that in a hidden field whose name begins with <c>var-</c>.
    /// </summary>
    private bool IsFieldUnchanged(string name) => HasField($"var-{name}") && ReadText(name) == ReadText($"var-{name}");

    /// <summary>
    /// Returns the answers to an activity's questions, from the fields <c>mat</c>, <c>overnatting</c> and
    /// <c>transport</c>. Missing and untouched fields keep their answers.
    /// </summary>
    public SignUpAnswers ReadSignUpAnswers() =>
        new(
            HasField("mat") && !IsFieldUnchanged("mat") ? ReadLine("mat") : null,
            ReadText("overnatting") switch
            {
                _ when IsFieldUnchanged("overnatting") => null,
                "ja" => true,
                "nei" => false,
                _ => null,
            },
            HasField("transport") && !IsFieldUnchanged("transport") ? ReadLine("transport") : null
        );

    /// <summary>
    /// True if the form has the random number of our own forms. Without it, two people who send the same would count as
    /// one, and get the same private link.
    /// </summary>
    public bool HasFormNonce => SubmittedFields[FormNumberField].ToString().Length >= MinFormNonceLength;

    /// <summary>True for a selected checkbox, and for the button that was clicked.</summary>
    public bool HasField(string name) => SubmittedFields.ContainsKey(name);

    /// <summary>Returns an uploaded file; null if none was chosen.</summary>
    public async Task<byte[]?> ReadFile(string name, CancellationToken cancellation)
    {
        if (SubmittedFields.Files[name] is not { Length: > 0 } file)
        {
            return null;
        }

        var content = new byte[file.Length];
        await using var stream = file.OpenReadStream();
        await stream.ReadExactlyAsync(content, cancellation);
        return content;
    }

    /// <summary>Creates an idempotent command from the form. Other content makes another command.</summary>
    /// <param name="step">Distinguishes several commands of one form.</param>
    /// <param name="expected">The expected version, if it matters.</param>
    public Command CreateCommand(string step = "", long? expected = null) =>
        new(By, $"{SubmissionDigest()}{step}", "desk", expected) { IsFromDesk = true };

    /// <summary>Creates an idempotent command from a participant's form on the site.</summary>
    public Command CreateVisitorCommand(string step = "") => CreateCommand(step) with { IsFromDesk = false };

    /// <summary>Returns an id for a resource that the form creates. The same form always gives the same id.</summary>
    public TId DeriveId<TId>(string prefix, string step = "")
        where TId : struct, IId<TId> =>
        TId.TryFrom($"{prefix}-{SubmissionDigest(step)[..24]}", out var id)
            ? id
            : throw new InvalidOperationException("made an id of the wrong form");

    /// <summary>Returns a new random id.</summary>
    public static string NewRandomId(string prefix) =>
        $"{prefix}-{RandomNumberGenerator.GetString("abcdefghijklmnopqrstuvwxyz234567", 24)}";

    /// <summary>Returns a digest of the form and its content, which identifies the submission.</summary>
    public string SubmissionDigest(string step = "")
    {
        var sent = FieldsBeforeMerge ?? SubmittedFields;
        var fields = sent.OrderBy(it => it.Key, StringComparer.Ordinal)
            .Select(it => $"{it.Key}={string.Join('\u001f', it.Value.ToArray())}");
        var files = SubmittedFields.Files.Select(it =>
            string.Create(CultureInfo.InvariantCulture, $"{it.Name}={it.Length}")
        );
        return Convert.ToHexStringLower(
            SHA256.HashData(
                Encoding.UTF8.GetBytes(
                    string.Join(
                        '\n',
                        [By.Key?.Value, Path, SubmittedFields[FormNumberField].ToString(), step, .. fields, .. files]
                    )
                )
            )
        );
    }
}
