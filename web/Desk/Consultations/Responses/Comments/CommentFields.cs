using NetworkBackend.Consultations;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Responses.Discussions;
using NetworkBackend.Web.Desk.Responses.Outlines;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses.Comments;

/// <summary>The fields of comments and messages.</summary>
internal static class CommentFields
{
    public const string Text = "kommentar";
    public const string Thread = "trad";
    public const string Amendment = "forslag";
    public const string Paragraph = "avsnitt";
    public const string Addressee = "til";
    public const string Recipients = "mottaker";
    public const string ReadVersion = "lest-utgave";
    public const string LastComment = "siste";

    /// <summary>The id of the place on the page that has the form.</summary>
    public const string Place = "sted";

    private const string RequestMessage = "melding";
    private const string AddresseePrefix = "til.";

    public static string AutosaveNameFor(OrganisationId addressee) => $"{AddresseePrefix}{addressee}";

    /// <summary>Null unless it is the key of a form for a comment to one party.</summary>
    public static string? FindAddresseeInFormKey(string key) =>
        key.Split($"#{AddresseePrefix}") is [_, var addressee] ? addressee : null;

    public static Field CreateRequestMessage(DeskWords words) =>
        Field.ForDeclaredText(CommandTextFields.Comment, words.OptionalMessageToAll, RequestMessage) with
        {
            IsRequired = false,
        };

    public static string? ReadRequestMessage(DeskRequest request) =>
        request.ReadTextOrNull(RequestMessage, CommandTextLimits.Comment);

    public static NewComment ReadComment(DeskRequest request) =>
        new(
            request.RouteNumber("del") ?? 0,
            request.ReadNumber(Thread),
            request.ReadTextOrNull(Text, CommandTextLimits.Comment) ?? ""
        )
        {
            ResolvesThread = request.PressedButton == DiscussionButtons.Resolve,
            Amendment = request.ReadNumber(Amendment),
            Paragraph = ParagraphKey.FindIn(request.ReadLine(Paragraph))?.Position,
            Addressee = OrganisationId.TryFrom(request.ReadLine(Addressee), out var party) ? party : null,
            IsToAll = request.PressedButton == DiscussionButtons.WriteToAll,
            ReadVersion = request.ReadNumber(ReadVersion),
            ShownRecipients = request.TickedOrganisations(Recipients),
        };
}
