using System.Reflection;
using Microsoft.AspNetCore.Routing;
using NetworkBackend.Api.Http;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Versions;

namespace NetworkBackend.Tests.Architecture;

/// <summary>
/// A page's or an endpoint's handler sends one command. With two, a crash can leave a half, and a rule ends up outside
/// the grains.
/// </summary>
public class CommandsPerHandler
{
    // csharpier-ignore
    /// <summary>The methods in which a handler's commands follow each other, each with its reason.</summary>
    private static readonly Dictionary<string, string> exceptions = new()
    {
        // A list, with one command for each item. Each item is whole without the others.
        ["AttendanceCommands.CompleteFollowUps"] =
            "One for each follow-up of a person. Those that are left stay listed.",
        ["DemoSignInPages.SignInToAllExamples"] = "One sign-in for each example organisation.",
        ["GalleryForm.EraseDiscardedUploads"] = "One for each discarded upload. Unused ones also expire by themselves.",
        ["NetworkDeskPages.InviteTicked"] = "One invitation for each organisation. The page offers the rest again.",
        ["OrganisationListPages.Add"] = "One for each pasted line. Pasting again skips those that exist.",
        ["PictureUploads.StoreUploads"] = "One for each upload, before the handler. Unused ones expire.",
        ["RegistrationEndpoints.RegisterEachRowInOrder"] = "One for each row. A repeated request adds the rest.",
        ["SignInPages.SignOut"] = "One for each session of the browser, which keeps them until all have ended.",
        ["TodayPages.Count"] = "One for the visits and for each head count, so that a refused one does not stop the others.",

        // No command is sent: these open pages through the method that also handles forms.
        ["PageWarmUp.RenderDeskOfFirstCentre"] = "Opens a centre's first page, then its news.",
        ["PageWarmUp.RenderDeskOfLatestActivity"] = "Opens an organiser's first page, then the activity's.",
        ["PageWarmUp.RenderDeskOfLatestResponses"] = "Opens one page for each response.",
        ["PageWarmUp.get_Steps"] = "Lists the most used pages, which are opened one after the other.",

        // At most one of the commands changes anything.
        ["ClosingAnswers.Answer"] = "After a failure, the question is shown again with its dry runs.",
        ["ClosingQuestion.WithPeopleAndGuests"] = "Dry runs, which find whom a cancellation would affect.",
        ["NetworkRemovalPages.FindItem"] = "Tries each kind of item, and returns one command without sending it.",
        ["ParagraphPages.SubmitCard"] = "Tries again only after a refusal as stale.",
        ["StaticPageEditPages.CreatePage"] = "Tries the next id only after a refusal as taken.",

        // The second command is about other items. A task asks about similar updates if the answer is lost.
        ["EarlierVersionPages.EraseAllEarlierVersions"] = "Erases, then answers about similar updates.",
        ["EarlierVersionPages.RestoreOrErase"] = "Erases, then answers about similar updates.",
        ["RemovalPages.WithdrawDeleteOrErase"] = "Erases, then answers about similar updates.",

        // The second command only adds a line to the audit log.
        ["PersonRequestPages.FindPeople"] = "Erases a hit, then searches again.",

        // Steps that can be interrupted, in an order that leaves a usable state.
        ["CentreForm.SaveProfileAndHours"] =
            "Profile and hours are two grains. The hours are validated first, and the form can be sent again.",
        ["ErasurePages.RedactWithEarlierVersions"] =
            "Earlier versions go first, so the page still offers the section after a crash.",
        ["NetworkFormPages.CreateNetwork"] =
            "Each membership is a grain. The network's page shows who is missing, also an operator's coordinator.",
        ["ReportWriter.Save"] =
            "Minutes and activity are two grains. Publishing comes last, so a crash leaves the report unpublished.",
        ["SignInPages.CompleteSignIn"] = "Ends each session that the new one replaces in this browser.",
        ["SignInPages.SignInWithLinkCode"] = "Begins a session, and only then ends those that it replaces.",
        ["SignInPages.SignInWithPasskey"] = "Begins a session, and only then ends those that it replaces.",
        ["UpdateFormPages.SaveUpdate"] =
            "Saves the update first. Then it answers about similar ones, asks again and erases discarded uploads.",
    };

    [Fact, Trait("Size", "rest")]
    public void every_handler_sends_one_command_except_the_listed_ones()
    {
        Assembly[] assemblies = [typeof(ApiRoutes).Assembly, typeof(DeskPage).Assembly, typeof(Command).Assembly];
        var found = new CommandSequences([.. assemblies.SelectMany(it => it.GetTypes())], ListsHandlers).Find();

        var corrections = ListCorrections(found, exceptions.Keys);

        Assert.True(
            corrections.Length == 0,
            $"Send one command, or correct the exceptions:\n{string.Join('\n', corrections)}"
        );
    }

    [Fact]
    public void the_check_reports_unlisted_sequences_and_outdated_exceptions()
    {
        Type[] types = [typeof(Handlers), .. typeof(Handlers).GetNestedTypes(BindingFlags.NonPublic)];
        var found = new CommandSequences(types, ListsHandlers).Find();

        var corrections = ListCorrections(found, ["Handlers.SendInLoop", "Handlers.SendEither"]);

        Assert.Equal(
            [
                """add: ["Handlers.SendThroughLinq"] = "…", // Handlers.SendThroughLinq, then Handlers.SendThroughLinq""",
                """add: ["Handlers.SendTwo"] = "…", // Handlers.SendEither, then IUpdatePublishing.Unschedule""",
                """remove: ["Handlers.SendEither"]""",
            ],
            corrections
        );
    }

    private static string[] ListCorrections(ILookup<string, string> found, IReadOnlyCollection<string> listed)
    {
        var missing = found
            .Where(it => !listed.Contains(it.Key))
            .Select(it => $"add: [\"{it.Key}\"] = \"…\", // {string.Join("; ", it)}");
        var outdated = listed.Where(it => !found.Contains(it)).Select(it => $"remove: [\"{it}\"]");
        return [.. missing.Concat(outdated).Order(StringComparer.Ordinal)];
    }

    /// <summary>True for the tables of pages and routes, and for a text's history with its way to restore.</summary>
    private static bool ListsHandlers(MethodBase method)
    {
        var result = (method as MethodInfo)?.ReturnType;
        var parameters = method.GetParameters().Select(it => it.ParameterType);
        return typeof(IEnumerable<DeskPage>).IsAssignableFrom(result)
            || result == typeof(Task<VersionedText>)
            || parameters.Any(it => it == typeof(ApiRoutes) || it.IsAssignableTo(typeof(IEndpointRouteBuilder)));
    }

    private static class Handlers
    {
        public static async Task<Outcome<UpdateView>> SendEither(IUpdateGrain update, Command command) =>
            command.IsExpiry ? await update.Unschedule(command, default) : await update.Withdraw(command, "", default);

        public static async Task SendTwo(IUpdateGrain update, Command command)
        {
            if ((await SendEither(update, command)).Succeeded)
            {
                await update.Unschedule(command, default);
            }
        }

        public static async Task SendInLoop(IUpdateGrain[] updates, Command command)
        {
            foreach (var update in updates)
            {
                await update.Unschedule(command, default);
            }
        }

        public static async Task SendThroughLinq(IUpdateGrain[] updates, Command command) =>
            await Task.WhenAll(updates.Select(it => it.Unschedule(command, default)));
    }
}
