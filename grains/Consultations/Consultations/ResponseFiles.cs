using System.Collections.Immutable;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.Shared.Exports;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Consultations;

/// <summary>Renders a response as files. For a submission it returns the exact bytes that were sent.</summary>
internal sealed class ResponseFiles(ResponseTexts texts, IGrainFactory grains) : IScoped
{
    private readonly Dictionary<ResponseFormat, Made> _made = [];

    /// <summary>The current response, for participants. Uses the organisations' current names, or for a submission those of its time.</summary>
    public async Task<ResponseFile> Current(Consultation of, ResponseFormat format, CancellationToken cancellation)
    {
        var response = of.Response;
        return response.FinalFile is not { } submission
                ? await Make(
                    of,
                    format,
                    new(false, of.Deadline),
                    await Names(response, cancellation),
                    await Sender(response, null, cancellation),
                    cancellation
                )
            : submission.Format == format && await Submitted(of, cancellation) is { } file ? file
            : await Make(
                of,
                format,
                new(true, submission.FixedAt ?? submission.At),
                submission.Names,
                await Sender(submission, cancellation),
                cancellation
            );
    }

    /// <summary>The submitted or fixed file, byte for byte; null if it was redacted.</summary>
    public async Task<ResponseFile?> Submitted(Consultation of, CancellationToken cancellation) =>
        of.Response.FinalFile is { } submission
        && await texts.Body(submission.Stored, cancellation) is { Length: > 0 } body
            ? new(
                submission.Format,
                ImmutableCollectionsMarshal.AsImmutableArray(Convert.FromBase64String(body)),
                submission.Hash
            )
            {
                Title = TitleOf(of),
            }
            : null;

    /// <summary>The file as it would be submitted at the given time.</summary>
    public async Task<(ResponseFile File, ImmutableArray<NamedCentre> Names, StoredText Sender)> Final(
        Consultation of,
        NewSubmission submission,
        DateTimeOffset at,
        CancellationToken cancellation
    )
    {
        var names = await Names(of.Response, cancellation);
        var sender = await Sender(of.Response, submission.Contact, cancellation);
        return (
            await Make(of, submission.Format, new(true, at), names, sender, cancellation),
            names,
            WrittenText.Salted(JournalJson.Write(sender))
        );
    }

    /// <summary>Encodes a file for storage. The salt keeps it apart from an erased file with the same bytes.</summary>
    public static StoredText ToStore(ResponseFile file) =>
        WrittenText.Salted(Convert.ToBase64String(file.Content.AsSpan()));

    private static string TitleOf(Consultation of) =>
        of.Profile.Kind switch
        {
            JointTextKind.OpEd => of.Profile.Title,
            JointTextKind.OralHearing => new Wording(of.Response.Language).NotesFor(of.Profile.Title),
            _ => new Wording(of.Response.Language).ResponseTo(of.Profile.Title),
        };

    private static DocumentModel DocumentOf(
        Consultation of,
        ExportedResponse text,
        Dictionary<OrganisationId, string> names
    ) =>
        of.Profile.Kind switch
        {
            JointTextKind.OpEd => OpEdDocumentModel.Of(text),
            JointTextKind.OralHearing => ResponseDocumentModel.OfOralHearing(
                text,
                of.Profile.HeldAt,
                [.. of.Response.NamedSpeakers.Select(it => names[it])]
            ),
            _ => ResponseDocumentModel.Of(text),
        };

    /// <summary>The contact details in a submission; none if they were erased, or are from an earlier release.</summary>
    private async Task<ResponseSender> Sender(Submission of, CancellationToken cancellation) =>
        of.Facts.Sender is { } stored && await texts.Body(stored, cancellation) is { Length: > 0 } body
            ? JournalJson.Read<ResponseSender>(body)
            : ResponseSender.Unknown;

    /// <summary>The contact person, and what the lead's profile says. A lead that must not be named has no address.</summary>
    private async Task<ResponseSender> Sender(
        JointResponse of,
        ResponseContact? contact,
        CancellationToken cancellation
    )
    {
        var lead = of.IsLeadSender ? await grains.CentreQueries.Shown(of.Lead, cancellation) : null;
        var centre = lead?.Profile.Contact;
        var telephone = contact?.Telephone ?? centre?.Telephone ?? "";
        var email = contact?.Email ?? centre?.Email ?? "";
        return new(centre?.Address ?? "", contact?.Name ?? "", telephone, email);
    }

    private async Task<ImmutableArray<NamedCentre>> Names(JointResponse of, CancellationToken cancellation)
    {
        OrganisationId[] centres = [.. of.Named.Select(it => it.Centre).Prepend(of.Lead).Union(of.Speakers)];
        var names = await grains.NamesOfAny(centres, cancellation);
        return [.. centres.Select(id => new NamedCentre(id, names[id]))];
    }

    /// <summary>Renders the file once for concurrent requests, and caches it while memory allows. A long response takes seconds.</summary>
    private Task<ResponseFile> Make(
        Consultation of,
        ResponseFormat format,
        ResponseDay day,
        ImmutableArray<NamedCentre> names,
        ResponseSender sender,
        CancellationToken cancellation
    )
    {
        var cached = _made.GetValueOrDefault(format);
        if (cached?.UsableFile is { } known && cached.IsMadeFrom(of, day, names, sender))
        {
            return known.WaitAsync(cancellation);
        }

        var file = Make(of, format, day, names, sender);
        _made[format] = new(of, day, names, sender, new(file));
        return file.WaitAsync(cancellation);
    }

    private async Task<ResponseFile> Make(
        Consultation of,
        ResponseFormat format,
        ResponseDay day,
        ImmutableArray<NamedCentre> names,
        ResponseSender sender
    )
    {
        var jointResponse = of.Response;
        var shown = jointResponse.ShowsVerdicts ? jointResponse.Named.ToArray() : [];

        // Empty sections are not in the letter, and the others are numbered in its order.
        var parts = jointResponse.Parts.Where(section => section.Bytes > 0).ToArray();
        var places = parts.Index().ToDictionary(one => one.Item.Number, one => one.Index + 1);
        var bodies = await texts.Bodies(
            [
                .. parts
                    .Select(section => section.Stored)
                    .Concat(shown.Select(verdict => verdict.TextHash).OfType<string>())
                    .Distinct(),
            ],
            CancellationToken.None
        );
        var name = names.ToDictionary(one => one.Id, one => one.Name);
        ExportedResponse response = new(
            jointResponse.Language,
            TitleOf(of),
            of.Profile.Issuer,
            of.Profile.Reference ?? "",
            LeadOf(jointResponse, name),
            day,
            [
                .. parts.Select(section => new ResponseSection(
                    places[section.Number],
                    section.Title,
                    bodies[section.Stored]
                )),
            ],
            [
                .. shown.Select(verdict => new OrganisationVerdict(
                    name[verdict.Centre],
                    Word(verdict.Verdict, jointResponse.Rules),
                    verdict.At,
                    [.. verdict.Except.Where(places.ContainsKey).Select(number => places[number])],
                    verdict.TextHash is { } words ? bodies[words] : ""
                )
                {
                    IsReservation = verdict.IsReservation,
                    IsForEarlierDraft = !jointResponse.LapsedOn(verdict).IsEmpty,
                }),
            ]
        )
        {
            Sender = sender,
            AreSignersSenders = jointResponse.Rules.SignersReplaceSender && !jointResponse.IsLeadSender,
        };

        // On the thread pool, because a long response takes a while and the grain serves others meanwhile.
        var content = await Task.Run(() => ExportFile.Of(DocumentOf(of, response, name), Word(format)));
        return new(
            format,
            ImmutableCollectionsMarshal.AsImmutableArray(content),
            new(Convert.ToHexStringLower(SHA256.HashData(content)))
        )
        {
            Title = TitleOf(of),
        };
    }

    /// <summary>A response submitted for its signatories only names nobody else, not even the lead.</summary>
    private static string LeadOf(JointResponse of, Dictionary<OrganisationId, string> names) =>
        of.IsLeadSender ? names[of.Lead] : "";

    private static ExportFormat Word(ResponseFormat format) =>
        format switch
        {
            ResponseFormat.Markdown => ExportFormat.Markdown,
            ResponseFormat.Html => ExportFormat.Html,
            _ => ExportFormat.Docx,
        };

    private static ResponseVerdict Word(Verdict verdict, JointTextRules rules) =>
        verdict switch
        {
            Verdict.Sign => ResponseVerdict.Sign,
            Verdict.SignExcept => ResponseVerdict.SignExcept,
            Verdict.Dissent => ResponseVerdict.Dissent,
            Verdict.Abstain when rules.PrintsAbstentionAsNo => ResponseVerdict.Decline,
            Verdict.Abstain => ResponseVerdict.Abstain,
            _ => ResponseVerdict.NoComment,
        };

    /// <summary>A rendered file, cached until the garbage collector needs its memory.</summary>
    private sealed record Made(
        Consultation Of,
        ResponseDay Day,
        ImmutableArray<NamedCentre> Names,
        ResponseSender Sender,
        WeakReference<Task<ResponseFile>> File
    )
    {
        /// <summary>Null if the file was collected, or could not be rendered.</summary>
        public Task<ResponseFile>? UsableFile => File.TryGetTarget(out var file) && !file.IsFaulted ? file : null;

        public bool IsMadeFrom(
            Consultation of,
            ResponseDay day,
            ImmutableArray<NamedCentre> names,
            ResponseSender sender
        ) => ReferenceEquals(Of, of) && Day == day && Names.SequenceEqual(names) && Sender == sender;
    }
}
