using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Audit;
using NetworkBackend.Centres;
using NetworkBackend.Changes;
using NetworkBackend.Consultations;
using NetworkBackend.Evaluations;
using NetworkBackend.Feeds;
using NetworkBackend.Feeds.Syndication;
using NetworkBackend.Files;
using NetworkBackend.Imports;
using NetworkBackend.Keys;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Pages;
using NetworkBackend.Persons;
using NetworkBackend.Pictures;
using NetworkBackend.Search;
using NetworkBackend.Selections;
using NetworkBackend.SiteSearch;
using NetworkBackend.Sources;
using NetworkBackend.StaffTasks;
using NetworkBackend.Updates;
using NetworkBackend.Versions;
using NetworkBackend.Webhooks;

namespace NetworkBackend.Tests.Silo;

/// <summary>
/// The requests for lists whose query plans <see cref="WhatListsRead"/> checks. Add each new list here.
/// </summary>
internal static class ListRequests
{
    public const int PageSize = 20;

    private static readonly CancellationToken none = CancellationToken.None;
    public static readonly OrganisationId Owner = new("org-1");
    public static readonly DateTimeOffset Noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly Caller reader = TestCaller.Reader(Owner);
    private static readonly Caller leader = reader with { Role = Role.Leader };
    public static readonly AuditFilter Everything = new(null, null, null, null, null, null);
    private static readonly ActivityFilter all = new(null, null, null, null, null, null);
    private static readonly ComparisonFilter compared = new("overall", Selection.All);
    private static readonly Selection ofCentre = new() { Centres = [Owner] };
    public static readonly UpdateFilter Anything = new(null, null, null, null, null, null, null, null);

    /// <summary>Every list, as those who ask for it do.</summary>
    public static readonly (Type By, string What, Func<IGrainFactory, Task> Ask)[] Asked =
    [
        (typeof(IOpeningHoursQueries), "summaries", it => it.OpeningHoursQueries.ListSummaries(Owner, Noon, none)),
        (typeof(IProgrammeQueries), "today", it => it.ProgrammeQueries.GetToday(reader, Owner, none)),
        (typeof(IChangeQueries), "the last of some types", it =>
            it.ChangeQueries.GetLastPositionOfTypes(["centre.changed", "update.published"], none)
        ),
        (typeof(ICentreQueries), "all", it => it.CentreQueries.List(null, null, false, "o0500", PageSize, none)),
        (typeof(ICentreQueries), "of a kind", it =>
            it.CentreQueries.List(CentreKind.Local, null, false, null, PageSize, none)
        ),
        (typeof(ICentreQueries), "of no region", it =>
            it.CentreQueries.List(null, "nowhere", false, null, PageSize, none)
        ),
        (typeof(ICentreQueries), "of both", it =>
            it.CentreQueries.List(CentreKind.Local, "nowhere", false, null, PageSize, none)
        ),
        (typeof(ICentreQueries), "notices", it => it.CentreQueries.ListNotices(reader, Owner, null, PageSize, none)),
        (typeof(ICentreQueries), "notices, far on", it =>
            it.CentreQueries.ListNotices(reader, Owner, new(1500, "response.begun"), PageSize, none)
        ),
        (typeof(ICentreQueries), "missing", it => it.CentreQueries.ListUnknownIds([Owner], none)),
        Audit("page one", Caller.System, Everything),
        Audit("a page far back", Caller.System, Everything, 500),
        Audit("of a stream", Caller.System, Everything with { Stream = "feed/all" }, 1500),
        Audit("of a person", Caller.System, Everything with { Person = new("per-00000001") }, 1500),
        Audit("of pins", Caller.System, Everything with { Type = "feed.entry_pinned" }, 1500),
        Audit("of a type", Caller.System, Everything with { Type = "update.published" }, 1500),
        Audit("of an organisation", Caller.System, Everything with { Organisation = Owner }, 1500),
        Audit("of a time", Caller.System, Everything with { From = Noon.AddMinutes(100), To = Noon.AddMinutes(300) }),
        Audit("as a leader", leader, Everything, 1500),
        Audit("of a person, as a leader", leader, Everything with { Person = new("per-00000001") }),
        Audit("of a stream, as a leader", leader, Everything with { Stream = "update/upd-00000001" }),
        Audit("of another's stream, as a leader", leader, Everything with { Stream = "update/upd-00000002" }),
        (typeof(IChangeQueries), "all", it => it.ChangeQueries.ListPublicAfter(1000, [], PageSize, none)),
        (typeof(IChangeQueries), "of a type", it => it.ChangeQueries.ListPublicAfter(0, ["type-1"], PageSize, none)),
        (typeof(IChangeQueries), "of types", it =>
            it.ChangeQueries.ListPublicAfter(1000, ["type-1", "nope", "type-2"], PageSize, none)
        ),
        (typeof(IChangeQueries), "of no type", it => it.ChangeQueries.ListPublicAfter(0, ["nope"], PageSize, none)),
        (typeof(IChangeQueries), "the last of each thing", it =>
            it.ChangeQueries.ListBySelection(new(1000, [], null, true, PageSize), none)
        ),
        (typeof(IChangeQueries), "the last of each thing, of types", it =>
            it.ChangeQueries.ListBySelection(new(0, ["type-1", "type-2"], null, true, PageSize), none)
        ),
        (typeof(IChangeQueries), "for members", it =>
            it.ChangeQueries.ListBySelection(new(1000, [], new("net-1"), false, PageSize), none)
        ),
        (typeof(IChangeQueries), "for members, the last of each thing, of a type", it =>
            it.ChangeQueries.ListBySelection(new(0, ["type-1"], new("net-1"), true, PageSize), none)
        ),
        (typeof(IExportQueries), "beyond the last", it =>
            it.ExportQueries.ListResources<CentreView>(new(1500, "o9999", null), none)
        ),
        Activities("page one", Caller.Public, all),
        Activities("a page far back", Caller.Public, all, new(Noon.AddMinutes(200), new("act-00000200"))),
        Activities("of a centre", Caller.Public, all with { Centre = Owner }),
        Activities("of a network", Caller.Public, all with { Network = new("net-1") }),
        Activities("of a series", Caller.Public, all with { Series = "yearly" }),
        Activities("of a kind", Caller.Public, all with { Kind = ActivityKind.Course }),
        Activities("that are open", Caller.Public, all with { State = ActivityState.Open }),
        Activities(
            "of no such network, of a kind",
            Caller.Public,
            all with
            {
                Network = new("nope"),
                Kind = ActivityKind.Seminar,
            }
        ),
        Activities(
            "of a network until a time, far back",
            Caller.Public,
            all with
            {
                Network = new("net-1"),
                To = Noon.AddMinutes(1900),
            },
            new(Noon.AddMinutes(200), new("act-00000200"))
        ),
        Activities("of one's own centre", reader, all with { Centre = Owner }),
        Activities(
            "of a kind at one's own centre, far back",
            reader,
            all with
            {
                Centre = Owner,
                Kind = ActivityKind.Seminar,
            },
            new(Noon.AddMinutes(200), new("act-00000200"))
        ),
        Activities("page one, as the operator", Caller.System, all),
        Activities("of a centre, as the operator", Caller.System, all with { Centre = Owner }),
        Results("page one", compared),
        Results("a page far back", compared, new(Noon.AddMinutes(200), new("act-00000200"))),
        Results("of another question", compared with { Question = "useful" }),
        Results("of a centre", compared with { Selection = ofCentre }),
        Results(
            "of a time",
            compared with
            {
                Selection = new() { From = Noon.AddMinutes(100), To = Noon.AddMinutes(300) },
            }
        ),
        Attendance("of a centre", new(ofCentre)),
        Attendance("of a centre in a year", new(ofCentre, 2001)),
        Attendance("of a year", new(Selection.All, 2001)),
        Attendance(
            "of a kind at a centre until a time",
            new(ofCentre with { Kinds = ["course"], From = Noon.AddYears(-9), To = Noon.AddYears(1) })
        ),
        Attendance("of a kind in a year", new(new() { Kinds = ["course"] }, 2001)),
        Consultations("a page far back", null, null, new(Noon.AddMinutes(200), new("con-00000200"))),
        Consultations("that are open", ConsultationState.Open, null),
        Consultations(
            "that are open, far back",
            ConsultationState.Open,
            null,
            new(Noon.AddMinutes(1500), new("con-00001500"))
        ),
        Consultations("of a centre", null, Owner),
        Consultations("of a centre, far back", null, Owner, new(Noon.AddMinutes(200), new("con-00000200"))),
        Consultations("of a centre that are open", ConsultationState.Open, Owner),
        Consultations("of one's own centre", null, Owner, null, reader),
        Consultations(
            "of one's own centre, far back",
            null,
            Owner,
            new(Noon.AddMinutes(200), new("con-00000200")),
            reader
        ),
        Consultations("of one's own centre that are open", ConsultationState.Open, Owner, null, reader),
        (typeof(IConsultationQueries), "of a file", it =>
            it.ConsultationQueries.GetIdBySubmittedFile(new(new string('a', 64)), none)
        ),
        (typeof(IFeedQueries), "all", it => it.FeedQueries.List(Caller.Public, "f0500", PageSize, none)),
        (typeof(IFeedQueries), "all, as a reader", it => it.FeedQueries.List(reader, "f0500", PageSize, none)),
        (typeof(IFeedQueries), "page one", it => it.FeedQueries.ListEntries(FeedId.All, long.MaxValue, PageSize, none)),
        (typeof(IFeedQueries), "the newest stories", it =>
            it.FeedQueries.ListNewestWithoutActivities([FeedId.All, FeedId.Joint], PageSize, none)
        ),
        (typeof(IFeedQueries), "a page of stories", it =>
            it.FeedQueries.GetPage(new(FeedId.All, Selection.All, null, PageSize) { WithoutActivities = true }, none)
        ),
        (typeof(IFeedQueries), "a page far back", it => it.FeedQueries.ListEntries(FeedId.All, 500, PageSize, none)),
        (typeof(ISyndicationQueries), "a document", it =>
            it.SyndicationQueries.GetSubscriptionDocument(FeedId.All, PageSize, none)
        ),
        (typeof(ISyndicationQueries), "an archive", it => it.SyndicationQueries.GetArchive(FeedId.All, 1, none)),
        (typeof(ISyndicationQueries), "a page far back", it =>
            it.SyndicationQueries.GetPage(new(FeedId.All, Selection.All, new(500), PageSize), FeedExtras.None, none)
        ),
        (typeof(ISyndicationQueries), "of a selection", it =>
            it.SyndicationQueries.GetPage(
                new(FeedId.All, ofCentre with { Topics = ["hope"] }, null, PageSize),
                FeedExtras.None,
                none
            )
        ),
        (typeof(ISyndicationQueries), "an entry", it => it.SyndicationQueries.GetEntry(new("upd-00000001"), none)),
        (typeof(ISyndicationQueries), "names", it =>
            it.SyndicationQueries.ListNamedFeeds(FeedId.OfCentre(new("o0500")), PageSize, none)
        ),
        (typeof(ISyndicationQueries), "names, after the centres", it =>
            it.SyndicationQueries.ListNamedFeeds(FeedId.OfNetwork(new("n0500")), PageSize, none)
        ),
        (typeof(IExternalUpdateQueries), "of an owner", it =>
            it.ExternalUpdateQueries.List(leader, Owner, null, PageSize, none)
        ),
        (typeof(IExternalUpdateQueries), "with erased ids", it =>
            it.ExternalUpdateQueries.ListWithErasedId(leader, Owner, null, PageSize, none)
        ),
        (typeof(IKeyQueries), "all", it => it.KeyQueries.List(Caller.System, "k0500", PageSize, none)),
        (typeof(IKeyQueries), "an organisation's", it =>
            it.KeyQueries.List(reader with { Role = Role.Leader }, null, PageSize, none)
        ),
        (typeof(IMemberQueries), "all", it => it.MemberQueries.List(null, "o0500", PageSize, none)),
        (typeof(IMemberQueries), "of no kind", it => it.MemberQueries.List("nope", null, PageSize, none)),
        (typeof(IMemberQueries), "missing", it => it.MemberQueries.ListUnknownIds([Owner, new("nobody")], none)),
        (typeof(INetworkQueries), "all", it => it.NetworkQueries.List("n0500", PageSize, none)),
        (typeof(INetworkQueries), "members", it =>
            it.NetworkQueries.ListMembershipsOfNetwork(new("net-1"), new(null, null), "o0500", PageSize, none)
        ),
        (typeof(INetworkQueries), "a member", it =>
            it.NetworkQueries.GetMembership(Caller.System, new("net-1"), new("nobody"), none)
        ),
        (typeof(INetworkQueries), "members who are invited", it =>
            it.NetworkQueries.ListMembershipsOfNetwork(
                new("net-1"),
                new(MembershipState.Invited, null),
                null,
                PageSize,
                none
            )
        ),
        (typeof(INetworkQueries), "members who are active, far on", it =>
            it.NetworkQueries.ListMembershipsOfNetwork(
                new("net-1"),
                new(MembershipState.Active, null),
                "o1500",
                PageSize,
                none
            )
        ),
        (typeof(INetworkQueries), "members of no such role", it =>
            it.NetworkQueries.ListMembershipsOfNetwork(new("net-1"), new(null, "supporter"), null, PageSize, none)
        ),
        (typeof(INetworkQueries), "members of both", it =>
            it.NetworkQueries.ListMembershipsOfNetwork(
                new("net-1"),
                new(MembershipState.Invited, "coordinator"),
                null,
                PageSize,
                none
            )
        ),
        (typeof(INetworkQueries), "who took part", it =>
            it.NetworkQueries.ListParticipants(new("net-1"), null, PageSize, none)
        ),
        (typeof(INetworkQueries), "who took part, far on", it =>
            it.NetworkQueries.ListParticipants(new("net-0"), "o1500", PageSize, none)
        ),
        (typeof(INetworkQueries), "figures", it => it.NetworkQueries.GetStatistics(new("net-1"), none)),
        (typeof(INetworkQueries), "what they are to an organisation in many", it =>
            it.NetworkQueries.ListStandings([new("n0001"), new("n0002")], new("everywhere"), none)
        ),
        (typeof(ICentreQueries), "closed ones", it => it.CentreQueries.ListClosedIds([Owner], none)),
        (typeof(INetworkQueries), "missing", it => it.NetworkQueries.ListUnknownIds([new("net-1")], none)),
        (typeof(INetworkQueries), "who is a member", it =>
            it.NetworkQueries.IsMember([new("net-1"), new("nope")], Owner, none)
        ),
        (typeof(INetworkQueries), "who coordinates", it => it.NetworkQueries.IsCoordinator(new("net-1"), Owner, none)),
        (typeof(IPictureQueries), "some", it =>
            it.PictureQueries.ListByIds([new("pic-00000001"), new("pic-00000002")], none)
        ),
        (typeof(IPictureQueries), "who may see some", it =>
            it.PictureQueries.ListAudiences([new("pic-00000001"), new("pic-00000002")], none)
        ),
        (typeof(IPictureQueries), "an erased copy", it => it.PictureQueries.GetErasedCopy(new(Owner, "00"), none)),
        (typeof(IPictureQueries), "a file", it => it.PictureQueries.GetFile(new("pic-00000001"), 480, none)),
        (typeof(IFileQueries), "a centre's", it =>
            it.FileQueries.ListByOwner(Owner, [new("fil-00000001"), new("fil-00000002")], none)
        ),
        (typeof(IFileQueries), "one to send", it =>
            it.FileQueries.GetServedFile(Caller.Public, new("fil-00000001"), null, none)
        ),
        (typeof(IFileQueries), "texts", it => it.FileQueries.ListTexts([new("fil-00000001")], none)),
        (typeof(IFileQueries), "properties", it => it.FileQueries.ListProperties([new("fil-00000001")], none)),
        (typeof(IFileQueries), "a part", it => it.FileQueries.GetPart(new("fil-00000001"), 0, none)),
        (typeof(IOfferingQueries), "of a centre", it =>
            it.OfferingQueries.List(Caller.Public, Owner, null, PageSize, none)
        ),
        (typeof(IOfferingQueries), "of a centre, for a member", it =>
            it.OfferingQueries.List(reader, Owner, null, PageSize, none)
        ),
        (typeof(IPageQueries), "all", it => it.PageQueries.List("o0500", PageSize, none)),
        (typeof(ISourceQueries), "of a centre", it => it.SourceQueries.List(reader, Owner, null, PageSize, none)),
        (typeof(ISourceQueries), "of a centre, far on", it =>
            it.SourceQueries.List(reader, Owner, "src-00001500", PageSize, none)
        ),
        (typeof(INewsImportQueries), "proposals", it =>
            it.NewsImportQueries.ListMergeProposals(reader, Owner, 0, PageSize, none)
        ),
        (typeof(INewsImportQueries), "proposals, far on", it =>
            it.NewsImportQueries.ListMergeProposals(reader, Owner, 1500, PageSize, none)
        ),
        (typeof(ISearchQueries), "as a member of networks", it =>
            it.SearchQueries.ListMatches(reader, new() { Words = "senter" }, null, PageSize, none)
        ),
        (typeof(ISiteSearchQueries), "near a town", it =>
            it.SiteSearchQueries.GetResults(new("tur hamar", Place: null, Noon), none)
        ),
        (typeof(IPersonQueries), "staff", it =>
            it.PersonQueries.ListStaff(reader, Owner, "per-00000100", PageSize, none)
        ),
        (typeof(IWebhookQueries), "all, far on", it =>
            it.WebhookQueries.List(Caller.System, null, "w1500", PageSize, none)
        ),
        (typeof(IWebhookQueries), "an organisation's", it =>
            it.WebhookQueries.List(leader, Owner, null, PageSize, none)
        ),
        (typeof(IVersionQueries), "the last author", it =>
            it.VersionQueries.GetLastAuthor(leader, "centre", "o0500", none)
        ),
        (typeof(IStaffTaskQueries), "all", it => it.StaffTaskQueries.List(reader, Owner, null, PageSize, none)),
        StaffUpdates("page one", null),
        StaffUpdates("far back", null, new(Noon.AddMinutes(200), new("upd-00000200"))),
        StaffUpdates("published", UpdateStatus.Published),
        Updates("page one", Caller.Public, Anything),
        Updates("a page far back", Caller.Public, Anything, new(Noon.AddMinutes(200), new("upd-00000200"))),
        Updates("with no such tag", Caller.Public, Anything with { Tag = "nope" }),
        Updates("with a tag", Caller.Public, Anything with { Tag = "tag-1" }),
        Updates(
            "with a tag, far back",
            Caller.Public,
            Anything with
            {
                Tag = "tag-1",
            },
            new(Noon.AddMinutes(200), new("upd-00000200"))
        ),
        Updates(
            "with a topic in a network",
            Caller.Public,
            Anything with
            {
                Topic = "topic-1",
                Network = new("net-1"),
            }
        ),
        Updates(
            "with any of two tags",
            Caller.Public,
            Anything with
            {
                Selection = new() { Tags = ["tag-1", "tag-2"] },
            }
        ),
        Updates("of a centre", Caller.Public, Anything with { Centre = Owner }),
        Updates("that a centre was asked to stand behind", reader, Anything with { AskedCentre = Owner }),
        Updates("of an owner", Caller.Public, Anything with { Owner = Owner }),
        Updates(
            "until a time",
            Caller.Public,
            Anything with
            {
                From = Noon.AddMinutes(100),
                To = Noon.AddMinutes(300),
            }
        ),
        Updates(
            "until a time, far back",
            Caller.Public,
            Anything with
            {
                To = Noon.AddMinutes(1900),
            },
            new(Noon.AddMinutes(200), new("upd-00000200"))
        ),
        Updates("that are drafts, as the operator", Caller.System, Anything with { State = UpdateState.Draft }),
        Updates("that are drafts, as a reader", reader, Anything with { State = UpdateState.Draft }),
        Updates(
            "that are drafts with no such tag, as a reader",
            reader,
            Anything with
            {
                State = UpdateState.Draft,
                Tag = "nope",
            }
        ),
        Updates("that are published, as a reader", reader, Anything with { State = UpdateState.Published }),
        Updates("of an owner, as a reader", reader, Anything with { Owner = new("org-2") }),
        Updates("far back, as a reader", reader, Anything, new(Noon.AddMinutes(200), new("upd-00000200"))),
    ];

    /// <summary>
    /// Lists of everything in their order: they go along an index from its end, and stop when the page is full.
    /// </summary>
    public static readonly (Type By, string What, Func<IGrainFactory, Task> Ask)[] Whole =
    [
        Updates("page one, as a reader", reader, Anything),
        Updates("page one, as the operator", Caller.System, Anything),
        Consultations("page one, of all", null, null),
    ];

    private static (Type By, string What, Func<IGrainFactory, Task> Ask) Updates(
        string what,
        Caller by,
        UpdateFilter filter,
        UpdateCursor? before = null
    ) => (typeof(IUpdateQueries), what, it => it.UpdateQueries.List(by, filter, before, PageSize, none));

    private static (Type By, string What, Func<IGrainFactory, Task> Ask) StaffUpdates(
        string what,
        UpdateStatus? status,
        UpdateCursor? before = null
    ) =>
        (typeof(IStaffUpdateQueries), what, it =>
            it.StaffUpdateQueries.List(reader, new(Owner, status, null, null), before, PageSize, none)
        );

    private static (Type By, string What, Func<IGrainFactory, Task> Ask) Consultations(
        string what,
        ConsultationState? state,
        OrganisationId? centre,
        ConsultationCursor? before = null,
        Caller? asker = null
    ) =>
        (typeof(IConsultationQueries), what, it =>
            it.ConsultationQueries.List(asker ?? Caller.Public, state, centre, before, PageSize, none)
        );

    private static (Type By, string What, Func<IGrainFactory, Task> Ask) Activities(
        string what,
        Caller asker,
        ActivityFilter filter,
        ActivityCursor? before = null
    ) => (typeof(IActivityQueries), what, it => it.ActivityQueries.List(asker, filter, before, PageSize, none));

    private static (Type By, string What, Func<IGrainFactory, Task> Ask) Results(
        string what,
        ComparisonFilter filter,
        ActivityCursor? before = null
    ) =>
        (typeof(IEvaluationQueries), what, it =>
            it.EvaluationQueries.ListResultsForQuestion(filter, before, PageSize, none)
        );

    private static (Type By, string What, Func<IGrainFactory, Task> Ask) Attendance(
        string what,
        AttendanceFilter filter
    ) => (typeof(IActivityQueries), $"attendance {what}", it => it.ActivityQueries.ListAttendanceCounts(filter, none));

    private static (Type By, string What, Func<IGrainFactory, Task> Ask) Audit(
        string what,
        Caller by,
        AuditFilter filter,
        long before = long.MaxValue
    ) => (typeof(IAuditQueries), what, it => it.AuditQueries.List(by, filter, before, PageSize, none));
}
