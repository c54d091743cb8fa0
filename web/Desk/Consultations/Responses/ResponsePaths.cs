using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Responses.Outlines;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>The addresses of consultations and joint texts.</summary>
internal static class ResponsePaths
{
    extension(DeskLinks links)
    {
        public string Responses => $"{links.HomePath}/svar";

        public string NewConsultation => $"{links.Responses}/{DeskLinks.New}";

        public string NewOpEd => $"{links.Responses}/ny-kronikk";

        public string NewOralHearing => $"{links.Responses}/ny-muntlig";

        public string NewJointText(JointTextKind kind) =>
            kind switch
            {
                JointTextKind.OpEd => links.NewOpEd,
                JointTextKind.OralHearing => links.NewOralHearing,
                _ => links.NewConsultation,
            };

        public ResponseLinks Response(ConsultationId id) => new($"{links.Responses}/{id}");
    }
}

/// <summary>The page of a consultation and its joint text, and the addresses below it.</summary>
internal sealed record ResponseLinks(string Path) : DeskAddress(Path)
{
    public const string OwnSuggestionsId = "egne-forslag";
    public const string CommentsId = "kommentarer";
    public const string NewCommentId = "ny-kommentar";
    public const string AddresseeId = "til";
    public const string ToolsHintId = "tegnet";

    /// <summary>The desk's script knows it too.</summary>
    public const string ParagraphCardId = "endre-avsnitt";

    public const string EarlierCommentsId = "tidligere";
    public const string ContentsId = "kapitler";
    public const string ConfirmationId = "videre";

    public static ResponseLinks Route { get; } = DeskLinks.Routes.Response(new ConsultationId("{id}"));

    public string Edit => $"{Path}/rett";

    public string Start => $"{Path}/start";

    public string TakeStep => $"{Path}/trinn";

    public string ChangeParties => $"{Path}/parter";

    public string ArrangeSections => $"{Path}/deler";

    public string Sign => $"{Path}/signer";

    public string Submit => $"{Path}/send";

    public string SaveReceipt => $"{Path}/kvittering";

    public string Letter => $"{Path}/brev";

    public string WordFile => $"{Path}/svar.docx";

    public string ErasePart => $"{Path}/slett";

    /// <summary>The id of a paragraph in the letter, both counted from 1.</summary>
    public static string ParagraphId(int section, int paragraph) => $"avsnitt-{section}-{paragraph}";

    public static string SuggestionId(int number) => $"forslag-{number}";

    public static string ThreadId(int number) => $"samtale-{number}";

    /// <summary>The page with its confirmation above a card, or else above the first thing that waits.</summary>
    public string ContinueAt(string card) =>
        $"{Path}?{PageFocus.ContinueParameter}={Uri.EscapeDataString(card)}#{ConfirmationId}";

    public string CommentOn(string card) => $"{Path}?{PageFocus.CommentParameter}={card}#{card}";

    public string CommentOn(ParagraphKey paragraph) =>
        $"{Path}?{PageFocus.CommentParameter}={paragraph}#{NewCommentId}";

    public string Reword(string card) => $"{Path}?{PageFocus.RewordParameter}={card}#{card}";

    public string CommentTo(OrganisationId party) => $"{Path}?{PageFocus.AddresseeParameter}={party}#{AddresseeId}";

    public string OpenParagraph(ParagraphKey paragraph) =>
        $"{Path}?{PageFocus.EditParameter}={paragraph}#{ParagraphCardId}";

    public string Section(object number) => $"{Path}/del/{number}";

    public string Comment(object number) => $"{Section(number)}/kommentar";

    public string EditParagraph(object section) => $"{Section(section)}/avsnitt";

    public string Amendment(object number) => $"{Path}/endring/{number}";

    public string ConfirmFinding(FindingId id) => $"{Path}/funn/{id}";
}
