using NetworkBackend.DeclaredTexts;
using NetworkBackend.Offerings;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Activities;

/// <summary>The texts and the picture of an activity. Its times, place, rooms and sign-ups are never hidden.</summary>
internal sealed class ActivityParts : IPublicParts<Activity, ActivityEvent>
{
    private static readonly ImmutableArray<TextField<ActivityProfile>> fields = ActivityProfileFields.All.RemoveAll(
        it => it.Path == ActivityProfileFields.Place.Path || it.Path == ActivityProfileFields.SignUpUrl.Path
    );

    /// <summary>Its only stored text is the reason for a change. This spares each sign-up a query.</summary>
    public bool ReplacesTextsOnlyByOthers => true;

    public bool IsPublic(Activity state) => state.IsPublic;

    public bool MayBecomePublic(Activity state) => state.Facts is not null;

    public bool IsPublicEdit(ActivityEvent change) =>
        change is ActivityChanged or ActivityReshaped or ActivityReasonCorrected;

    public IEnumerable<string> TextHashesOf(Activity state) => state.ReasonHash is { } hash ? [hash] : [];

    public IEnumerable<PublicPart<Activity, ActivityEvent>> PartsOf(
        Activity state,
        ImmutableDictionary<string, StoredText> texts
    )
    {
        var facts = state.Facts!;
        return
        [
            .. PublicParts.ForFields(state, fields, it => it.Facts!.Profile, EventWithProfile, PlaceholderOf),
            .. PublicParts.ForPicture<Activity, ActivityEvent>(
                PartKeys.Picture,
                facts.Profile.Picture,
                EventWithPicture
            ),
            new(PartKeys.Welcome, facts.Welcome ?? "", WriteWelcome) { EditableAs = NewActivityFields.Welcome },
            PartOfSessionTitles(facts.Programme),
            PartOfSpeakers(facts.Programme),
            PartOfReason(state, texts),
        ];
    }

    public IEnumerable<Statement> TaskStatements(Activity state, string stream, HiddenPartKey part) =>
        [part.TaskStatement(state.Owner, stream)];

    /// <summary>An activity without a price would seem to be free.</summary>
    private static string? PlaceholderOf(TextField field) =>
        field.Path switch
        {
            "title" => ErasedTexts.Untitled,
            "price" => OfferingTexts.UnknownPrice,
            _ => null,
        };

    /// <summary>All titles are one part, because sessions have no ids.</summary>
    private static PublicPart<Activity, ActivityEvent> PartOfSessionTitles(ImmutableArray<ShownSession> programme)
    {
        var titles = programme.Select(it => it.Title).Except(["", ErasedTexts.Untitled]);
        return new(PartKeys.SessionTitles, string.Join('\n', titles), Write);

        PartChange<ActivityEvent>? Write(PartWrite<Activity> write) =>
            WriteSessions(write, programme, (session, earlier) =>
                session with
                {
                    Title = write.IsHiding && session.Title.Length > 0 ? ErasedTexts.Untitled : earlier.Title,
                }
            );
    }

    private static PublicPart<Activity, ActivityEvent> PartOfSpeakers(ImmutableArray<ShownSession> programme)
    {
        var roles = programme.SelectMany(it => it.Speakers).Select(it => it.Role).Distinct();
        return new(PartKeys.Speakers, string.Join('\n', roles), Write);

        PartChange<ActivityEvent>? Write(PartWrite<Activity> write) =>
            WriteSessions(write, programme, (session, earlier) =>
                session with
                {
                    Speakers = write.IsHiding ? [] : earlier.Speakers,
                }
            );
    }

    /// <summary>Merges each session with the earlier one at its time; null if all have moved since.</summary>
    private static PartChange<ActivityEvent>? WriteSessions(
        PartWrite<Activity> write,
        ImmutableArray<ShownSession> earlier,
        Func<ShownSession, ShownSession, ShownSession> merge
    )
    {
        var facts = write.State.Facts!;
        List<ShownSession> unmatched = [.. earlier];
        List<ShownSession> merged = [];
        foreach (var session in facts.Programme)
        {
            var match = unmatched.Find(it => it.Starts == session.Starts && it.Track == session.Track);
            merged.Add(match is not null && unmatched.Remove(match) ? merge(session, match) : session);
        }

        var hasMatch = unmatched.Count < earlier.Length;
        return hasMatch ? new(EventWithFacts(write, facts with { Programme = [.. merged] })) : null;
    }

    /// <summary>The reason for the last change. It cannot return once there has been another.</summary>
    private static PublicPart<Activity, ActivityEvent> PartOfReason(
        Activity activity,
        ImmutableDictionary<string, StoredText> texts
    )
    {
        var placeholder = RemovalContext.PlaceholderReason;
        var stored =
            activity.ReasonHash == placeholder.Hash ? null : texts.GetValueOrDefault(activity.ReasonHash ?? "");
        return new(FieldText.Reason, stored?.Body ?? "", Write) { EditableAs = ScheduleChangeFields.Reason };

        PartChange<ActivityEvent>? Write(PartWrite<Activity> write)
        {
            var reason = write.Text is { } text ? StoredTextFactory.FromBody(text) : placeholder;
            var isSameChange =
                write.State.HaltState == activity.HaltState
                && write.State.FormatChanges.Length == activity.FormatChanges.Length;
            return isSameChange ? new(new ActivityReasonCorrected(reason.Hash, write.Now), reason) : null;
        }
    }

    private static PartChange<ActivityEvent> WriteWelcome(PartWrite<Activity> write) =>
        new(EventWithFacts(write, write.State.Facts! with { Welcome = write.Text }));

    private static ActivityEvent EventWithPicture(PartWrite<Activity> write, PictureId? picture) =>
        EventWithProfile(write, write.State.Facts!.Profile with { Picture = picture });

    private static ActivityEvent EventWithProfile(PartWrite<Activity> write, ActivityProfile profile) =>
        EventWithFacts(write, write.State.Facts! with { Profile = profile });

    private static ActivityChanged EventWithFacts(PartWrite<Activity> write, ActivityFacts facts) =>
        new(facts, write.State.SeatRules, write.Now);
}
