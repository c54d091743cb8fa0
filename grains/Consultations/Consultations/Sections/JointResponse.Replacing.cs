namespace NetworkBackend.Consultations;

/// <summary>Texts that gave way to another organisation's, until their authors know it.</summary>
internal sealed partial record JointResponse
{
    /// <summary>Notes that an organisation knows that its text was replaced.</summary>
    public Decision<ConsultationEvent> AcknowledgeReplacedText(Caller by, OrganisationId organisation, int section) =>
        CheckIsPartyEditor(by) switch
        {
            { } refusal => refusal,
            _ when !by.MayEditFor(organisation) => CommonRefusals.NotAnEditor,
            _ when UnseenReplacedTexts.Any(it => (it.Section, it.Of) == (section, organisation)) => new ReplacementSeen(
                section,
                organisation
            ),
            _ => Decision.AlreadySo,
        };

    /// <summary>The events of a new version of a section.</summary>
    /// <param name="replaced">The organisation whose text the caller decided to replace; null if there is none.</param>
    private ImmutableArray<ConsultationEvent> NewVersionEvents(
        Caller by,
        Section writtenSection,
        OrganisationId? replaced
    )
    {
        ImmutableArray<ConsultationEvent> events =
        [
            new SectionWritten(writtenSection),
            .. UnseenReplacedTexts
                .Where(it => it.Section == writtenSection.Number && it.Of == by.Organisation)
                .Select(it => new ReplacementSeen(it.Section, it.Of)),
        ];
        if (replaced is not { } author || author == by.Organisation || !Parties.Contains(author))
        {
            return events;
        }

        if (UnseenReplacedTexts.Any(it => (it.Section, it.Of) == (writtenSection.Number, author)))
        {
            return events;
        }

        return events.Add(new TextReplaced(writtenSection.Number, writtenSection.Version - 1, author, by.Organisation));
    }
}
