using System.Collections.Immutable;
using NetworkBackend.Consultations;
using NetworkBackend.Web.Consultations;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Networks;
using NetworkBackend.Web.Updates;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>The fields that describe a consultation, an oral hearing or an op-ed.</summary>
internal static class ConsultationForm
{
    public static Form<ConsultationProfile> Of(
        DeskContext at,
        ConsultationView? stored,
        JointTextKind kind,
        NetworkChoice networks
    )
    {
        var words = at.Words;
        var profile = stored?.Profile ?? new("", "", Reference: null, Documents: [], Questions: []) { Kind = kind };
        var isOral = kind == JointTextKind.OralHearing;

        // An oral hearing without a deadline of its own has its time as the deadline.
        var deadline = stored?.Deadline == profile.HeldAt ? null : stored?.Deadline;
        var form = new Form<ConsultationProfile>(profile)
        {
            Version = stored?.Revision ?? 0,
            Stream = ("consultation", $"{stored?.Id}"),
        };
        var time = Field.DateTime(words.WhenIsHearing, "tid", profile.HeldAt) with
        {
            IsRequired = profile.HeldAt is not null,
        };
        var due = DeadlineFields.Main.Inputs(words.For(kind).AskDeadline, deadline, isRequired: !isOral, words);
        if (stored?.Response == ResponseState.Submitted)
        {
            // The rest is in the submitted file.
            return WithNetwork(isOral ? form.Add(time).AddEach(due) : form);
        }

        var notes = DeadlineFields.Notes.Inputs(
            at.Site.Words.DeadlineForNotes,
            profile.NotesDue,
            isRequired: profile.NotesDue is not null,
            words
        );
        form.Text(ConsultationProfileFields.Title, words.For(kind).WhatIsItAbout, "tittel")
            .Text(ConsultationProfileFields.Issuer, words.For(kind).WhoAsks, "fra")
            .Add(isOral ? time : null)
            .AddEach(due)
            .AddEach(isOral ? notes : []);
        if (kind != JointTextKind.OpEd)
        {
            form.Text(ConsultationProfileFields.Reference, words.TheirReference, "saksnummer")
                .Add(
                    Field.For(
                        ConsultationDocumentFields.Url,
                        words.ConsultationAddress,
                        "adresse",
                        profile.Documents.FirstOrDefault()?.Url
                    ),
                    (it, typed) => it with { Documents = [.. DocumentsIn(typed), .. it.Documents.Skip(1)] }
                )
                .Text(ConsultationProfileFields.Questions, words.QuestionsAsked, "sporsmal");
        }

        return WithNetwork(form)
            .Folded(at.Site.Words.Topics)
            .Add(LabelFields.Topics(at, profile), (it, typed) => it with { Topics = LabelFields.TopicsIn(typed) });

        Form<ConsultationProfile> WithNetwork(Form<ConsultationProfile> others) =>
            others
                .Folded(Form.Unplaced)
                .Add(LabelFields.Network(at, networks, profile), (consultationProfile, typed) =>
                    consultationProfile with
                    {
                        Network = LabelFields.NetworkIn(typed),
                    }
                );
    }

    private static ImmutableArray<ConsultationDocument> DocumentsIn(DeskRequest request) =>
        request.Address("adresse") is { } address ? [new(request.At.Words.TheConsultation, address)] : [];
}
