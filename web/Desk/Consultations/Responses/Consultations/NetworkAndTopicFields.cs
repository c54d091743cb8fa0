using NetworkBackend.Consultations;
using NetworkBackend.Networks;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Networks;

namespace NetworkBackend.Web.Desk.Responses.Consultations;

/// <summary>The network and the topics of a joint text, in the forms that describe it and that start it.</summary>
internal static class NetworkAndTopicFields
{
    /// <summary>
    /// A hidden field of the form that starts a text. Without it, no ticked box does not mean no topics.
    /// </summary>
    public const string AreInForm = "med-tema";

    private const string TopicsName = "tema";

    public static Task<NetworkChoice> LoadNetworkChoice(
        DeskRequest request,
        ConsultationProfile? storedProfile,
        CancellationToken cancellation
    ) =>
        NetworkChoice.Load(
            request,
            request.Organisation,
            storedProfile?.Network is { } network ? [network] : null,
            cancellation
        );

    public static Field NetworkField(DeskContext at, NetworkChoice networks, ConsultationProfile profile) =>
        Field.Radios(
            at.Words.NetworkOfText,
            NetworkChoice.Name,
            [("", at.Words.TextOfNoNetwork), .. networks.Options],
            profile.Network?.Value ?? ""
        );

    public static Field TopicsField(DeskContext at, ConsultationProfile profile) =>
        Field.Checkboxes(
            "",
            TopicsName,
            RecoveryTopic.All.Select(it => (it.Key, it.Labels[at.Words.Language])),
            profile.Topics
        );

    public static NetworkId? ReadNetwork(DeskRequest request) =>
        NetworkId.TryFrom(request.ReadText(NetworkChoice.Name), out var id) ? id : null;

    public static ImmutableArray<string> ReadTopics(DeskRequest request) =>
        [.. request.SubmittedFields[TopicsName].OfType<string>().Distinct()];

    /// <summary>What the form that starts a text changes.</summary>
    public static ConsultationChange? ReadNetworkAndTopicChange(
        DeskRequest request,
        NetworkChoice networks,
        ImmutableArray<OrganisationId> invited
    )
    {
        var network = ReadNetwork(request) ?? networks.NationalNetworkIfRequested(request, invited);
        var change = ConsultationChange.None with
        {
            Network = network,
            RemovesNetwork = network is null,
            Topics = ReadTopics(request),
        };
        return request.HasField(AreInForm) ? change : null;
    }
}
