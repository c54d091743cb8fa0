using NetworkBackend.Consultations;
using NetworkBackend.Web.Consultations;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Networks;
using NetworkBackend.Web.Updates;

namespace NetworkBackend.Web.Desk.Responses.Consultations;

/// <summary>The fields that describe a consultation, an oral hearing or an op-ed.</summary>
internal static class ConsultationForm
{
    public static Form<ConsultationProfile> Build(
        DeskContext at,
        ConsultationView? storedConsultation,
        JointTextKind kind,
        NetworkChoice networks
    )
    {
        var words = at.Words;
        var profile = storedConsultation?.Profile
            ?? new("", "", Reference: null, Documents: [], Questions: []) { Kind = kind };
        var isOral = kind == JointTextKind.OralHearing;

        // An oral hearing without a deadline of its own has its time as the deadline.
        var deadline = storedConsultation?.Deadline == profile.HeldAt ? null : storedConsultation?.Deadline;
        var form = new Form<ConsultationProfile>(profile)
        {
            StoredVersion = storedConsultation?.Revision ?? 0,
            EventStreamKey = ("consultation", $"{storedConsultation?.Id}"),
        };
        var time = Field.DateTime(words.WhenIsHearing, "tid", profile.HeldAt) with
        {
            IsRequired = profile.HeldAt is not null,
        };
        var due = DeadlineFields.MainDeadline.BuildInputs(
            words.ForKind(kind).AskDeadline,
            deadline,
            isRequired: !isOral,
            words
        );
        if (storedConsultation?.Response == ResponseState.Submitted)
        {
            // The rest is in the submitted file.
            return WithNetwork(isOral ? form.Add(time).AddFields(due) : form);
        }

        var notes = DeadlineFields.WrittenNotesDeadline.BuildInputs(
            at.Site.Words.DeadlineForNotes,
            profile.NotesDue,
            isRequired: profile.NotesDue is not null,
            words
        );
        form.AddText(ConsultationProfileFields.Title, words.ForKind(kind).WhatIsItAbout, "tittel")
            .AddText(ConsultationProfileFields.Issuer, words.ForKind(kind).WhoAsks, "fra")
            .Add(isOral ? time : null)
            .AddFields(due)
            .AddFields(isOral ? notes : []);
        if (kind != JointTextKind.OpEd)
        {
            form.AddText(ConsultationProfileFields.Reference, words.TheirReference, "saksnummer")
                .Add(
                    Field.ForDeclaredText(
                        ConsultationDocumentFields.Url,
                        words.ConsultationAddress,
                        "adresse",
                        profile.Documents.FirstOrDefault()?.Url
                    ),
                    (it, request) => it with { Documents = [.. ReadDocuments(request), .. it.Documents.Skip(1)] }
                )
                .AddText(ConsultationProfileFields.Questions, words.QuestionsAsked, "sporsmal");
        }

        return WithNetwork(form)
            .BeginFold(at.Site.Words.Topics)
            .Add(NetworkAndTopicFields.TopicsField(at, profile), (it, request) =>
                it with
                {
                    Topics = NetworkAndTopicFields.ReadTopics(request),
                }
            );

        Form<ConsultationProfile> WithNetwork(Form<ConsultationProfile> others) =>
            others
                .BeginFold(Form.Unplaced)
                .Add(NetworkAndTopicFields.NetworkField(at, networks, profile), (consultationProfile, request) =>
                    consultationProfile with
                    {
                        Network = NetworkAndTopicFields.ReadNetwork(request),
                    }
                );
    }

    private static ImmutableArray<ConsultationDocument> ReadDocuments(DeskRequest request) =>
        request.ReadUrl("adresse") is { } address ? [new(request.Context.Words.TheConsultation, address)] : [];
}
