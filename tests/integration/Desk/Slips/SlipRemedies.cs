namespace NetworkBackend.Tests.Desk.Slips;

/// <summary>
/// What protects staff from a slip on each button of updates and activities. A key is the name of a form, followed by
/// the button's value if it has one of its own.
/// </summary>
internal static class SlipRemedies
{
    /// <summary>The button that undoes each.</summary>
    public static Dictionary<string, string> WaysBack { get; } =
        new()
        {
            ["saveItem"] = "saveItem",
            ["saveItem publiser"] = "removeItem",
            ["saveItem na"] = "removeItem",
            ["saveItem vis-igjen"] = "removeItem",
            ["saveItem uten"] = "saveItem publiser",
            ["followItemAgain"] = "saveItem",
            ["restoreItem"] = "removeItem",
            ["copyItem"] = "removeItem",
            ["correctWithdrawal"] = "correctWithdrawal",
            ["eraseEarlierVersion tilbake"] = "eraseEarlierVersion tilbake",
            ["answerItem ja"] = "answerItem trekk",
            ["answerItem nei"] = "answerItem ja",
            ["answerItem trekk"] = "answerItem ja",
            ["answerItem ta-tilbake"] = "saveItem",
            ["answerItem igjen"] = "answerItem ta-tilbake",
            ["writeRecommendation"] = "writeRecommendation",
            ["followRecommendation"] = "followRecommendation",
            ["proposeActivity"] = "saveActivity",
            ["beginServiceEvaluation"] = "saveActivity avlys",
            ["startAgain"] = "saveActivity avlys",
            ["saveActivity"] = "saveActivity",
            ["saveActivity bare-lagre"] = "saveActivity",
            ["saveActivity avlys"] = "saveActivity gjenoppta",
            ["saveActivity utsett"] = "saveActivity gjenoppta",
            ["saveActivity gjenoppta"] = "saveActivity avlys",
            ["changeDates"] = "changeDates",
            ["changeDates svar"] = "changeDates svar",
            ["moveActivity"] = "moveActivity",
            ["moveActivity apne"] = "saveActivity",
            ["moveActivity antall"] = "moveActivity antall",
            ["moveActivity likevel"] = "moveActivity angre",
            ["moveActivity angre"] = "moveActivity likevel",
            ["saveNotes"] = "saveNotes",
            ["saveNotes antall"] = "saveNotes antall",
            ["saveNotes sak"] = "removeItem",
            ["answerActivity ja"] = "answerActivity nei",
            ["answerActivity nei"] = "changeOrganisers igjen",
            ["answerMention ja"] = "answerMention nei",
            ["answerMention nei"] = "answerMention ja",
            ["changeOrganisers ta-tilbake"] = "saveActivity",
            ["changeOrganisers igjen"] = "changeOrganisers ta-tilbake",
            ["changeDoorList ny"] = "changeDoorList fjern",
            ["changeDoorList ny-har-kommet"] = "changeDoorList fjern",
            ["changeDoorList rett"] = "changeDoorList rett",
            ["changeDoorList ja"] = "changeDoorList fjern",
            ["changeDoorList behold"] = "changeDoorList fjern",
            ["changeDoorList her"] = "changeDoorList angre",
            ["changeDoorList angre"] = "changeDoorList her",
            ["changeDoorList kontaktet"] = "changeDoorList ikke-kontaktet",
            ["changeDoorList ikke-kontaktet"] = "changeDoorList kontaktet",
            ["changeDoorList lenke"] = "changeDoorList trekk",
            ["changeDoorList trekk"] = "changeDoorList lenke",
        };

    /// <summary>The warning that staff open before they reach each.</summary>
    public static Dictionary<string, string> Questions { get; } =
        new()
        {
            ["removeItem"] = "Ingen kan hente det fram igjen",
            ["erasePicture"] = "Ingen kan hente dette fram igjen",
            ["reviewSimilarItems"] = "slettes for godt",
            ["eraseEarlierVersions"] = "Ingen kan hente dette fram igjen",
            ["eraseEarlierVersion"] = "kan ingen lese denne teksten",
            ["answerItem fjern"] = "står ikke lenger bak saken",
            ["answerItem slett"] = "Ingen kan hente dette fram igjen",
            ["moveActivity holdt"] = "Dette kan ikke angres",
            ["moveActivity rapport"] = "Dette kan ikke angres",
            ["saveNotes holdt"] = "Dette kan ikke angres",
            ["saveNotes rapport"] = "Dette kan ikke angres",
            ["changeOrganisers fjern"] = "kan ikke lenger se deltakerne",
            ["changeDoorList fjern"] = "Det kan ikke angres",
            ["changeDoorList slett"] = "blir borte for godt",
            ["changeDoorList ny-lenke"] = "Da virker ingen av de gamle lenkene",
            ["changeDoorList beskjed"] = "kan ikke angres",
            ["changePartnerList"] = "Det kan ikke angres",
            ["changeEvaluation"] = "Ingen kan hente dette fram igjen",
            ["changeEvaluation slett"] = "Ingen kan hente dette fram igjen",
            ["changeEvaluation lukk"] = "Dette kan ikke angres",
        };

    /// <summary>Why each needs neither.</summary>
    public static Dictionary<string, string> Exceptions { get; } =
        new()
        {
            ["saveItem vis"] = "A preview saves nothing.",
            ["searchItems"] = "A search saves nothing.",
            ["answerItem lest"] = "It only dismisses a notice.",
            ["answerItem kommenter"] = "The lead may have read it, so a new comment replaces it.",
            ["saveActivity publiser"] = "People may have seen it, so it is unlisted or cancelled instead of deleted.",
            ["changeDates ny"] = "A proposed date binds nobody, and goes when the activity is published.",
            ["answerActivity lest"] = "It only dismisses a notice.",
            ["answerActivity lest-fjernet"] = "It only dismisses a notice.",
            ["answerMention lest"] = "It only dismisses a notice.",
            ["changeDoorList privat"] = "It only shows a link.",
            ["changeDoorList lest"] = "It only dismisses a notice.",
            ["changeEvaluation lapper"] = "Slips that nobody hands out do nothing.",
        };
}
