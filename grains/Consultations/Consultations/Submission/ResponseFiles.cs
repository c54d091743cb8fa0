using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Centres;
using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.Places;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Consultations;

/// <summary>Renders a response as files. For a submission it returns the exact bytes that were sent.</summary>
/// <remarks>
/// <para>A centre must be able to prove years later which file it sent to an authority, even if the server formats
/// letters differently by then. The server therefore stores the file's exact bytes in the same way as an erasable text,
/// and records their SHA-256 in the event log.</para>
/// <para>The lead first generates the final file, and later confirms that it was sent. The file becomes
/// public only with that confirmation, so the lead can proofread it and still correct a mistake. Between the two steps,
/// the API reports the file in the field <c>fixedFile</c> and leaves <c>state</c> unchanged, because existing clients
/// would not understand a new state. If the database is restored from a backup made between the two steps, the desk
/// asks the lead again to send the file.</para>
/// <para>Rejected alternative: Store the bytes as PostgreSQL large objects or in the file system. Operators would have
/// one more store to back up, and could lose it.</para>
/// <para>Rejected alternative: Generate the file at each request. A later release would generate a file that differs
/// from the submitted one.</para>
/// </remarks>
internal sealed class ResponseFiles(ResponseTexts texts, IGrainFactory grains) : IScoped
{
    private readonly Dictionary<ResponseFormat, CachedFile> _made = [];

    /// <summary>
    /// The current response, for participants. Uses the organisations' current names, or for a submission those of its
    /// time.
    /// </summary>
    public async Task<ResponseFile> RenderCurrent(
        Consultation consultation,
        ResponseFormat format,
        CancellationToken cancellation
    )
    {
        var response = consultation.Response;
        if (response.FinalFile is not { } submission)
        {
            var names = await ReadOrganisationNames(response, cancellation);
            var currentSender = await ReadSender(response, null, cancellation);
            return await RenderFile(
                consultation,
                format,
                new ResponseDocumentDate(false, consultation.Deadline),
                names,
                currentSender,
                cancellation
            );
        }

        if (submission.Format == format && await ReadSubmitted(consultation, cancellation) is { } file)
        {
            return file;
        }

        var sender = await ReadSender(submission, cancellation);
        var finishedAt = submission.FixedAt ?? submission.At;
        return await RenderFile(
            consultation,
            format,
            new ResponseDocumentDate(true, finishedAt),
            submission.Names,
            sender,
            cancellation
        );
    }

    /// <summary>The submitted or fixed file, byte for byte; null if it was redacted.</summary>
    public async Task<ResponseFile?> ReadSubmitted(Consultation consultation, CancellationToken cancellation)
    {
        if (consultation.Response.FinalFile is not { } submission)
        {
            return null;
        }

        var body = await texts.ReadText(submission.Stored, cancellation);
        if (body.Length == 0)
        {
            return null;
        }

        var content = ImmutableCollectionsMarshal.AsImmutableArray(Convert.FromBase64String(body));
        return new(submission.Format, content, submission.Hash) { Title = TitleOf(consultation) };
    }

    public async Task<bool> IsFixedFileMissing(Consultation consultation, CancellationToken cancellation) =>
        consultation.Response.FixedFile is not null && await ReadSubmitted(consultation, cancellation) is null;

    /// <summary>The title and the sections of a submitted text, in Markdown.</summary>
    public async Task<string> RenderSubmittedText(Consultation consultation, Submission submission)
    {
        ResponseDocumentDate date = new(true, submission.At);
        var response = await ReadContent(consultation, date, submission.Names, ResponseSender.Unknown);

        // On the thread pool, like the letter.
        var content = await Task.Run(() =>
            ExportFile.Render(
                ResponseDocumentModel.OfTitleAndSectionsOnly(response, consultation.Profile.Kind),
                ExportFormat.Markdown
            )
        );
        return Encoding.UTF8.GetString(content);
    }

    /// <summary>The file as it would be submitted at the given time.</summary>
    public async Task<(ResponseFile File, ImmutableArray<NamedCentre> Names, StoredText Sender)> RenderFinal(
        Consultation consultation,
        NewSubmission submission,
        DateTimeOffset at,
        CancellationToken cancellation
    )
    {
        var names = await ReadOrganisationNames(consultation.Response, cancellation);
        var contact = submission.Contact ?? await ReadKeptContact(consultation.Response, cancellation);
        var sender = await ReadSender(consultation.Response, contact, cancellation);
        return (
            await RenderFile(
                consultation,
                submission.Format,
                new ResponseDocumentDate(true, at),
                names,
                sender,
                cancellation
            ),
            names,
            StoredTextFactory.ToSalted(JournalJson.Write(sender))
        );
    }

    /// <summary>
    /// The contact person of a discarded file; null if there is none. The lead's own number and address are left out,
    /// because the next letter may not name the lead.
    /// </summary>
    public async Task<ResponseContact?> ReadKeptContact(JointResponse response, CancellationToken cancellation)
    {
        if (
            response.KeptContact is not { } hash
            || await texts.ReadText(hash, cancellation) is not { Length: > 0 } body
        )
        {
            return null;
        }

        var sender = JournalJson.Read<ResponseSender>(body);
        var lead = await grains.CentreQueries.GetForDisplay(response.Lead, cancellation);
        var centre = lead?.Profile.Contact;
        return new(
            sender.Contact is "" ? null : sender.Contact,
            sender.Telephone is "" || sender.Telephone == centre?.Telephone ? null : sender.Telephone,
            sender.Email is "" || sender.Email == centre?.Email ? null : sender.Email
        );
    }

    /// <summary>Encodes a file for storage. The salt keeps it apart from an erased file with the same bytes.</summary>
    public static StoredText EncodeForStorage(ResponseFile file) =>
        StoredTextFactory.ToSalted(Convert.ToBase64String(file.Content.AsSpan()));

    private static string TitleOf(Consultation consultation) =>
        new DocumentPhrases(consultation.Response.Language).TitleOf(consultation.Profile);

    private static DocumentModel DocumentOf(
        Consultation consultation,
        ExportedResponse text,
        Dictionary<OrganisationId, string> names
    ) =>
        consultation.Profile.Kind switch
        {
            JointTextKind.OpEd => OpEdDocumentModel.Of(text),
            JointTextKind.OralHearing => ResponseDocumentModel.OfOralHearing(
                text,
                consultation.Profile.HeldAt,
                [.. consultation.Response.NamedSpeakers.Select(it => names[it])]
            ),
            _ => ResponseDocumentModel.Of(text),
        };

    /// <summary>
    /// The contact details in a submission; none if they were erased, or are from an earlier release.
    /// </summary>
    private async Task<ResponseSender> ReadSender(Submission submission, CancellationToken cancellation) =>
        submission.Facts.Sender is { } stored && await texts.ReadText(stored, cancellation) is { Length: > 0 } body
            ? JournalJson.Read<ResponseSender>(body)
            : ResponseSender.Unknown;

    /// <summary>
    /// The contact person, and what the lead's profile says. A lead that must not be named has no address.
    /// </summary>
    private async Task<ResponseSender> ReadSender(
        JointResponse response,
        ResponseContact? contact,
        CancellationToken cancellation
    )
    {
        var lead = response.IsLeadPrintedAsSender
            ? await grains.CentreQueries.GetForDisplay(response.Lead, cancellation)
            : null;
        var centre = lead?.Profile.Contact;
        var telephone = contact?.Telephone ?? centre?.Telephone ?? "";
        var email = contact?.Email ?? centre?.Email ?? "";
        return new(centre?.Address ?? "", contact?.Name ?? "", telephone, email);
    }

    /// <summary>
    /// The names in the letter's order: the lead if it has signed, then the others alphabetically. A finished letter
    /// stores them, and so keeps its order.
    /// </summary>
    private async Task<ImmutableArray<NamedCentre>> ReadOrganisationNames(
        JointResponse response,
        CancellationToken cancellation
    )
    {
        OrganisationId[] centres =
        [
            .. response.Named.Select(it => it.Centre).Prepend(response.Lead).Union(response.Speakers),
        ];
        var names = await grains.NamesByOrganisationId(centres, cancellation);
        var hasLeadSigned = response.ValidSignatures.Any(it => it.Centre == response.Lead);
        return
        [
            .. centres
                .Select(id => new NamedCentre(id, names[id]))
                .OrderByDescending(it => hasLeadSigned && it.Id == response.Lead)
                .ThenBy(it => it.Name, NorwegianAlphabet.Comparer),
        ];
    }

    /// <summary>
    /// Renders the file once for concurrent requests, and caches it while memory allows. A long response takes seconds.
    /// </summary>
    private Task<ResponseFile> RenderFile(
        Consultation consultation,
        ResponseFormat format,
        ResponseDocumentDate date,
        ImmutableArray<NamedCentre> names,
        ResponseSender sender,
        CancellationToken cancellation
    )
    {
        var cached = _made.GetValueOrDefault(format);
        if (cached?.UsableFile is { } known && cached.IsRenderedFrom(consultation, date, names, sender))
        {
            return known.WaitAsync(cancellation);
        }

        var file = RenderFile(consultation, format, date, names, sender);
        _made[format] = new(consultation, date, names, sender, new WeakReference<Task<ResponseFile>>(file));
        return file.WaitAsync(cancellation);
    }

    private async Task<ResponseFile> RenderFile(
        Consultation consultation,
        ResponseFormat format,
        ResponseDocumentDate date,
        ImmutableArray<NamedCentre> names,
        ResponseSender sender
    )
    {
        var response = await ReadContent(consultation, date, names, sender);
        var name = names.ToDictionary(one => one.Id, one => one.Name);

        // On the thread pool, because a long response takes a while and the grain serves others meanwhile.
        var content = await Task.Run(() =>
            ExportFile.Render(DocumentOf(consultation, response, name), ToExportValue(format))
        );
        return new(
            format,
            ImmutableCollectionsMarshal.AsImmutableArray(content),
            new FileHash(Convert.ToHexStringLower(SHA256.HashData(content)))
        )
        {
            Title = TitleOf(consultation),
        };
    }

    private async Task<ExportedResponse> ReadContent(
        Consultation consultation,
        ResponseDocumentDate date,
        ImmutableArray<NamedCentre> names,
        ResponseSender sender
    )
    {
        var jointResponse = consultation.Response;
        var shownVerdicts = jointResponse.NamedVerdictsInLetterOrder(names).ToArray();

        // Empty sections are not in the letter, and the others are numbered in its order.
        var parts = jointResponse.CurrentSections.Where(section => section.Bytes > 0).ToArray();
        var places = parts.Index().ToDictionary(one => one.Item.Number, one => one.Index + 1);
        var bodies = await texts.ReadTexts(
            [
                .. parts
                    .Select(section => section.Stored)
                    .Concat(shownVerdicts.Select(verdict => verdict.TextHash).OfType<string>())
                    .Distinct(),
            ],
            CancellationToken.None
        );
        var name = names.ToDictionary(one => one.Id, one => one.Name);
        return new(
            jointResponse.Language,
            TitleOf(consultation),
            consultation.Profile.Issuer,
            consultation.Profile.Reference ?? "",
            PrintedLeadName(jointResponse, name),
            date,
            [
                .. parts.Select(section => new ResponseSection(
                    places[section.Number],
                    section.Title,
                    bodies[section.Stored]
                )
                {
                    AllowsFootnotes = section.AllowsFootnotes,
                }),
            ],
            [
                .. shownVerdicts.Select(verdict => new OrganisationVerdict(
                    name[verdict.Centre],
                    ToExportValue(verdict.Verdict, jointResponse.Rules),
                    verdict.At,
                    [.. verdict.Except.Where(places.ContainsKey).Select(number => places[number])],
                    verdict.TextHash is { } words ? bodies[words] : ""
                )
                {
                    IsReservation = verdict.HasReservation,
                    IsForEarlierDraft = !jointResponse.LapsedSectionsOf(verdict).IsEmpty,
                }),
            ]
        )
        {
            Sender = sender,
            NamesSignersAsSenders = jointResponse.Rules.SignersReplaceSender && !jointResponse.IsLeadPrintedAsSender,
        };
    }

    /// <summary>A response submitted for its signatories only names nobody else, not even the lead.</summary>
    private static string PrintedLeadName(JointResponse response, Dictionary<OrganisationId, string> names) =>
        response.IsLeadPrintedAsSender ? names[response.Lead] : "";

    private static ExportFormat ToExportValue(ResponseFormat format) =>
        format switch
        {
            ResponseFormat.Markdown => ExportFormat.Markdown,
            ResponseFormat.Html => ExportFormat.Html,
            _ => ExportFormat.Docx,
        };

    private static ResponseVerdict ToExportValue(Verdict verdict, JointTextRules rules) =>
        verdict switch
        {
            Verdict.Sign => ResponseVerdict.Sign,
            Verdict.SignExcept => ResponseVerdict.SignExcept,
            Verdict.Dissent => ResponseVerdict.Dissent,
            Verdict.Abstain when rules.PrintsAbstentionAsDissent => ResponseVerdict.Decline,
            Verdict.Abstain => ResponseVerdict.Abstain,
            _ => ResponseVerdict.NoComment,
        };

    /// <summary>A rendered file, cached until the garbage collector needs its memory.</summary>
    private sealed record CachedFile(
        Consultation RenderedFrom,
        ResponseDocumentDate RenderedForDay,
        ImmutableArray<NamedCentre> OrganisationNames,
        ResponseSender Sender,
        WeakReference<Task<ResponseFile>> File
    )
    {
        /// <summary>Null if the file was collected, or could not be rendered.</summary>
        public Task<ResponseFile>? UsableFile => File.TryGetTarget(out var file) && !file.IsFaulted ? file : null;

        public bool IsRenderedFrom(
            Consultation consultation,
            ResponseDocumentDate date,
            ImmutableArray<NamedCentre> names,
            ResponseSender sender
        ) =>
            ReferenceEquals(RenderedFrom, consultation)
            && RenderedForDay == date
            && OrganisationNames.SequenceEqual(names)
            && Sender == sender;
    }
}
