using NetworkBackend.Web.Desk.Responses.Feedback;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>The values of the buttons that take a joint text from step to step.</summary>
internal static class ResponseButtons
{
    public const string AddAnyway = "ny";

    /// <summary>The button that asks at once.</summary>
    public const string AskAtOnce = "spor";
    public const string Decline = "ikke";
    public const string AnswerAfterAll = "likevel";
    public const string BeginSigning = "signering";
    public const string Reopen = "apne";
    public const string DiscardFile = "forkast-fil";
    public const string MarkSent = "sendt";
    public const string Abandon = "gi-opp";
    public const string Close = "lukk";
    public const string EraseHeadline = "slett-overskrift";
    public const string SetReplyDate = "svarfrist";
    public const string NothingToAdd = "ingenting";

    public static ImmutableArray<string> StepButtonValues { get; } =
    [
        Decline,
        AnswerAfterAll,
        BeginSigning,
        Reopen,
        DiscardFile,
        Abandon,
        Close,
        EraseHeadline,
        SetReplyDate,
        NothingToAdd,
    ];

    /// <summary>The message after a step was taken.</summary>
    public static DeskMessage SuccessMessageFor(string? button) =>
        button switch
        {
            Decline => ResponseMessages.Declined,
            AnswerAfterAll => ResponseMessages.Reconsidered,
            BeginSigning => ResponseMessages.Asked,
            Abandon or Close => ResponseMessages.Abandoned,
            EraseHeadline => ResponseMessages.HeadlineErased,
            SetReplyDate => FeedbackMessages.ReplyDateSaved,
            NothingToAdd => FeedbackMessages.RepliedNothingToAdd,
            _ => ResponseMessages.Reopened,
        };
}
