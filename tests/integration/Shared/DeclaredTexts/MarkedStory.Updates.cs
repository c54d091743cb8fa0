using NetworkBackend.Consultations;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Files;
using NetworkBackend.Pictures;
using NetworkBackend.Recommendations;
using NetworkBackend.Tests.Consultations;
using NetworkBackend.Tests.Files;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.DeclaredTexts;

/// <summary>News, drafts and a joint response.</summary>
internal sealed partial class MarkedStory
{
    private static UpdateChange Saying(UpdateText text) =>
        new([text], Topics: null, Tags: null, Networks: null, Invite: null);

    private async Task<Func<Task>> WriteReport()
    {
        var (id, picture, file) = (
            new UpdateId("upd-mmmmmmmmmmmm"),
            new PictureId("pic-mmmmmmmmmmmm"),
            new FileId("fil-mmmmmmmmmmmm")
        );
        await AssertSucceeded(
            Grains
                .Picture(picture)
                .Store(
                    By(),
                    Sagatun,
                    markers.Fill(PictureCaptionFields.All, new PictureCaption("")),
                    [new(1, 1, [0])],
                    default
                )
        );
        await KeepingFiles.Store(
            _silo,
            file.Value,
            markers.For("name and text of a file"),
            KeepingFiles.Content()[..10]
        );
        var content = markers.Fill(
            UpdateContentFields.All,
            new UpdateContent([Text()], [], [], [], Picture: picture)
        ) with
        {
            Media = [markers.Fill(MediaLinkFields.All, new MediaLink(MediaKind.Film, ""))],
            Material = new(MaterialKind.Report, []),
        };
        content = content.WithPictures([markers.Fill(UpdatePictureFields.All, new UpdatePicture(picture))]);
        var (update, recommendations, last) = (Grains.Update(id), Grains.Recommendations(id), Text());
        await AssertSucceeded(update.CreateDraft(By(), new(Sagatun, content, [Kbt]) { Files = [file] }, default));
        await AssertSucceeded(update.Revise(By(), Saying(Text()) with { Then = Publication.Now }, default));
        await AssertSucceeded(
            update.AnswerInvitation(
                By(Editor(Kbt)),
                markers.Fill(InvitationAnswerFields.All, new InvitationAnswer(Kbt, ConsentAnswer.Accept)),
                default
            )
        );
        await AssertSucceeded(update.Revise(By(), Saying(last), default));
        await Type($"/desk/sagatun/saker/{id}", last.Body);

        WrittenRecommendation advice = new(Number: null, "Spør oss.", Service: null, "Klinikken");
        RecommendationAnswer answer = new(ServiceAnswer.WillDo, "Ja.", NextMonth);
        await AssertSucceeded(
            recommendations.ReplaceRecommendations(
                By(),
                [markers.Fill(WrittenRecommendationFields.All, advice)],
                default
            )
        );
        await AssertSucceeded(
            recommendations.RecordAnswer(
                By(),
                1,
                markers.Fill(RecommendationAnswerFields.All, answer),
                erasesEarlier: false,
                default
            )
        );
        await AssertSucceeded(
            recommendations.RecordFollowUp(
                By(),
                1,
                markers.For(CommandTextFields.Observation),
                NextMonth,
                erasesEarlier: false,
                default
            )
        );
        return async () =>
        {
            (update, recommendations) = (Grains.Update(id), Grains.Recommendations(id));
            await AssertSucceeded(update.Revise(By(), Saying(clean) with { OriginalUrl = "" }, default));
            await AssertSucceeded(
                update.Revise(
                    By(),
                    Saying(clean) with
                    {
                        Tags = [],
                        HasNoPicture = true,
                        Byline = "",
                        Files = [],
                        Media = [],
                        ErasesEarlier = true,
                    },
                    default
                )
            );
            await AssertSucceeded(update.RedactComments(By(), Kbt, default));
            await AssertSucceeded(
                recommendations.ReplaceRecommendations(
                    By(),
                    [advice with { Number = 1, ErasesEarlier = true }],
                    default
                )
            );
            await AssertSucceeded(recommendations.RecordAnswer(By(), 1, answer, erasesEarlier: true, default));
            await AssertSucceeded(
                recommendations.RecordFollowUp(By(), 1, "Gjort.", again: null, erasesEarlier: true, default)
            );
        };
    }

    private async Task<Func<Task>> WriteDrafts()
    {
        UpdateId corrected = new("upd-cccccccccccc"),
            withdrawn = new("upd-wwwwwwwwwwww"),
            imported = new("upd-iiiiiiiiiiii");
        await AssertSucceeded(
            Grains.Update(corrected).CreateDraft(By(), new(Sagatun, new([Text()], [], [], []), []), default)
        );
        await AssertSucceeded(
            Grains.Update(corrected).Revise(By(), Saying(clean) with { Then = Publication.Now }, default)
        );
        await AssertSucceeded(
            Grains
                .Update(withdrawn)
                .CreateDraft(By(), new(Sagatun, new([Text()], [], [], []), [], Publish: true), default)
        );
        await AssertSucceeded(
            Grains.Update(withdrawn).Withdraw(By(), markers.For(CommandTextFields.WithdrawalReason), default)
        );
        await Type($"/desk/sagatun/saker/{withdrawn}", markers.For("addition to an erased update"), staysOpen: false);
        ImportedNews news = new(
            Sagatun,
            new("src-mmmmmmmmmmmm"),
            Text(),
            $"https://example.org/{markers.For("link of imported news")}",
            null,
            IsHeld: false
        );
        await AssertSucceeded(Grains.Update(imported).ImportPost(By(Caller.System), news, default));
        return async () =>
        {
            var published = await AssertSucceeded(
                Grains.Update(corrected).EraseEarlierRevisions(By(), revision: null, default)
            );
            Assert.Equal((clean, 0), (published.Content.Texts.Single(), published.Redactions.Length));
            await AssertSucceeded(Grains.Update(withdrawn).Withdraw(By(), "Feil", default));
            await AssertSucceeded(Grains.Update(withdrawn).Erase(By(), Why, default));
            await AssertSucceeded(Grains.Update(imported).Erase(By(), Why, default));
        };
    }

    private async Task<Func<Task>> WriteResponse()
    {
        ConsultationId id = new("con-mmmmmmmmmmmm");
        var consultation = Grains.Consultation(id);
        var document = markers.Fill(ConsultationDocumentFields.All, new ConsultationDocument("", ""));
        SectionText Section() => markers.Fill(SectionTextFields.All, new SectionText("", null, null));
        await AssertSucceeded(
            consultation.Create(
                By(),
                new(
                    Sagatun,
                    new("NOU", "Departementet", null, [document], []),
                    new(clock.Now.AddDays(200), null),
                    PlanRule.Usual
                ),
                default
            )
        );
        NewResponse response = new(Sagatun, [Sagatun, Kbt], "nb", new(1, [], IfMissed.DoNotSubmit), false, [Section()]);
        await AssertSucceeded(consultation.BeginResponse(By(), response, default));
        await AssertSucceeded(
            consultation.AddComment(By(), new NewComment(1, null, markers.For(CommandTextFields.Comment)), default)
        );
        await AssertSucceeded(
            consultation.AddComment(
                By(),
                new NewComment(1, 1, markers.For(CommandTextFields.Comment), ResolvesThread: true),
                default
            )
        );
        await AssertSucceeded(
            consultation.ProposeAmendment(
                By(),
                1,
                markers.Fill(ProposedAmendmentFields.All, new ProposedAmendment(1, 0, 0, "")),
                default
            )
        );
        await AssertSucceeded(
            consultation.RejectAmendment(By(), 1, markers.For(CommandTextFields.ResponseReason), default)
        );
        await AssertSucceeded(
            consultation.ProposeEdit(By(), markers.Fill(ProposedEditFields.All, new ProposedEdit(1, 1, "")), default)
        );
        var explanation = markers.Fill(AmendmentExplanationFields.All, new AmendmentExplanation(2, ""));
        await AssertSucceeded(consultation.ExplainAmendment(By(), explanation, default));
        await AssertSucceeded(consultation.WithdrawAmendment(By(), new AmendmentWithdrawal(2), default));
        await AssertSucceeded(consultation.ProposeAmendment(By(), 1, new ProposedAmendment(1, 0, 0, "Hei. "), default));
        var wording = markers.Fill(
            AmendmentAcceptanceFields.All,
            new AmendmentAcceptance(3, BasedOn: 1, Text: "", Confirmed: [])
        );
        await AssertSucceeded(consultation.AcceptAmendment(By(), wording, default));
        await AssertSucceeded(consultation.RequestSignatures(By(), new SigningRequest(Confirmed: []), default));
        await AssertSucceeded(
            consultation.ReturnToDrafting(By(), markers.For(CommandTextFields.ResponseReason), default)
        );
        var section = await AssertSucceeded(consultation.WriteSection(By(), 1, 2, Section(), default));
        await Type($"/desk/sagatun/svar/{id}/del/1", section.Text);
        await AssertSucceeded(consultation.RequestSignatures(By(), new SigningRequest(Confirmed: []), default));
        GivenVerdict signed = new(Verdict.Sign, [], null, [new(1, section.Section.Hash)]);
        var dissent = markers.Fill(GivenVerdictFields.All, signed with { Verdict = Verdict.Dissent });
        await AssertSucceeded(consultation.GiveVerdict(By(leader with { Organisation = Kbt }), Kbt, dissent, default));
        await AssertSucceeded(consultation.GiveVerdict(By(), Sagatun, signed, default));
        var contact = markers.Fill(ResponseContactFields.All, new ResponseContact(null, null, null));
        await AssertSucceeded(
            consultation.SubmitAndSend(
                By(),
                new(
                    ResponseFormat.Markdown,
                    "E-post",
                    Receipt: null,
                    Reference: null,
                    PublishedUrl: null,
                    At: null,
                    contact
                ),
                default
            )
        );
        SubmissionChange sent = new("Skjema", "Mottatt", "26/1", PublishedUrl: null);
        var outcome = markers.Fill(OutcomePointFields.All, new OutcomePoint("", OutcomeOfPoint.Adopted, null));
        await AssertSucceeded(
            consultation.ChangeSubmission(
                By(),
                null,
                markers.Fill(SubmissionChangeFields.All, sent) with
                {
                    Outcome = [outcome],
                },
                default
            )
        );
        return async () =>
        {
            await AssertSucceeded(
                Grains
                    .Consultation(id)
                    .ChangeSubmission(By(), null, sent with { Outcome = [], ErasesEarlier = true }, default)
            );
            var withoutDocuments = ConsultationChange.None with { Documents = [], CorrectsDocuments = true };
            await AssertSucceeded(Grains.Consultation(id).Edit(By(), null, withoutDocuments, default));
            await Redact(ResponsePart.Section, number: 1);
            await Redact(ResponsePart.Section, number: 1, version: 3);
            await Redact(ResponsePart.Comment, number: 1);
            await Redact(ResponsePart.Comment, number: 2);
            await Redact(ResponsePart.Amendment, number: 1);
            await Redact(ResponsePart.Amendment, number: 2);
            await Redact(ResponsePart.Verdict, centre: Kbt);
            await Redact(ResponsePart.Reason);
            await Redact(ResponsePart.File);
        };

        Task Redact(ResponsePart part, int? number = null, int? version = null, OrganisationId? centre = null) =>
            AssertSucceeded(
                Grains.Consultation(id).RedactResponse(By(), new(part, number, version, centre, Why), default)
            );
    }
}
