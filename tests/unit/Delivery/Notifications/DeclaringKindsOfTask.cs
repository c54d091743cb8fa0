using System.Reflection;
using NetworkBackend.StaffTasks;

namespace NetworkBackend.Tests.Notifications;

public class DeclaringKindsOfTask
{
    /// <summary>The type, rank and address of each kind in 0.10.0, in the order that its cursors contain.</summary>
    private const string Released = """
        restore.check 2 gjenoppretting
        restore.contacts 2 gjenoppretting
        restore.texts 2 gjenoppretting
        response.submission 2 svar/con-1
        response.findings 2 svar/con-1
        response.signature 2 svar/con-1
        response.signing 2 svar/con-1
        response.discussion 2 svar/con-1
        response.section 2 svar/con-1
        response.text_replaced 2 svar/con-1
        consultation.discovered 2 svar/con-1
        update.invited 1 saker/upd-1
        update.changed 1 saker/upd-1
        activity.invited 1 aktiviteter/act-1
        source.item_held 2 saker/upd-1
        update.draft 2 saker/upd-1
        source.failing 2 kilder
        source.silent 2 kilder
        source.stopped 2 kilder
        hours.season 2 apningstider
        hours.unchecked 2 apningstider
        update.answered 3 saker/upd-1
        update.corrected 3 saker/upd-1
        offering.unchecked 2 tilbud/off-1
        activity.call 0 aktiviteter/act-1/folk
        activity.unheard 0 aktiviteter/act-1/folk
        recommendations.unanswered 2 saker/upd-1/anbefalinger
        recommendations.again 2 saker/upd-1/anbefalinger
        response.sending 2 svar/con-1
        activity.reshaped 3 aktiviteter/act-1
        centre.place_unknown 2 senteret
        centre.place_ambiguous 2 senteret
        hours.contact 2 apningstider
        membership.invited 1 nettverk/net-1
        membership.applied 1 nettverk/net-1
        network.removed 3 saker/upd-1
        response.parties_changed 3 svar/con-1
        activity.untold 0 aktiviteter/act-1/folk
        activity.duplicate 2 aktiviteter/act-1/folk
        agenda.unclear 2 aktiviteter/uklart
        response.joined 2 svar/con-1
        response.resumed 3 svar/con-1
        response.hearing_moved 3 svar/con-1
        response.hearing_cancelled 3 svar/con-1
        agenda.ring_first 0 aktiviteter/act-1
        agenda.named_partner 1 aktiviteter/andre
        agenda.named_host 1 aktiviteter/andre
        response.reading 2 svar/con-1
        response.finishing 2 svar/con-1
        agenda.house_not_needed 3 aktiviteter/andre
        response.sent 3 svar/con-1
        response.given_up 3 svar/con-1
        response.decided 3 svar/con-1
        """;

    [Fact]
    public void released_kinds_keep_their_cursor_index_rank_and_address()
    {
        var released = Released.Split('\n');

        var declared = TaskKinds.All.Take(released.Length).Select(it => $"{it.Type} {(int)it.Group} {PathOf(it.Type)}");

        Assert.Equal(released, declared);
    }

    [Fact]
    public void every_type_has_a_row()
    {
        var constants = typeof(TaskTypes).GetFields(BindingFlags.Public | BindingFlags.Static);

        Assert.All(constants, it => Assert.Contains((string)it.GetRawConstantValue()!, TaskTypes.All));
    }

    private static string PathOf(string type)
    {
        StaffTask task = new(type, "Tur");
        var withItem = type.Split('.')[0] switch
        {
            "response" or "consultation" => task with { Consultation = new("con-1") },
            "activity" or "agenda" => task with { Activity = new("act-1") },
            "membership" => task with { Network = new("net-1") },
            "offering" => task with { Offering = new("off-1") },
            _ => task with { Update = new("upd-1") },
        };
        return withItem.AddressFor(new("fyret"))["/desk/fyret/".Length..];
    }
}
