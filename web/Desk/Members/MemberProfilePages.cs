using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Centres;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Networks;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Networks;

namespace NetworkBackend.Web.Desk.Members;

/// <summary>The model of a member organisation's own profile.</summary>
public sealed record MemberProfileModel(Form<MemberProfile> Form) : IFormModel<MemberProfile>;

/// <summary>Lets a member's leaders write what its public page says.</summary>
internal sealed class MemberProfilePages(IGrainFactory grains, PageRenderer renderer, FormEditor editor) : IDeskSection
{
    public static DeskMenuEntry Menu { get; } =
        new(4, links => links.MemberProfile, at => at.Words.OurOrganisation)
        {
            Help = words => words.HelpWithMemberProfile,
            IsMore = true,
            IsFor = at => at.MayLead && at.IsMember,
        };

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("memberProfilePage", "GET", DeskLinks.Routes.MemberProfile, Role.Leader, renderer.Shows<MemberProfilePage, MemberProfileModel>(Load)),
        new("saveMemberProfile", "POST", DeskLinks.Routes.MemberProfile, Role.Leader, editor.Saves<MemberProfilePage, MemberProfileModel>(Load, Write)),
    ];

    private async Task<MemberProfileModel?> Load(DeskRequest request, CancellationToken cancellation)
    {
        if ((await grains.Member(request.Organisation).Get(cancellation)).Value is not { } member)
        {
            return null;
        }

        var at = request.At;
        Form<MemberProfile> form = new(member.Profile)
        {
            Version = member.Version,
            Stream = ("member", member.Id.Value),
            IsPublic = true,
        };
        return new(
            form.Text(MemberProfileFields.Summary, at.Words.WhatYouDo, "om")
                .Text(MemberProfileFields.Telephone, at.Words.TelephoneForActivities, "telefon")
                .Text(MemberProfileFields.RecoveryContacts, at.Words.ContactsAndReach, "kontakter")
                .Logo(at.Words, member.Profile.Logo, (it, logo) => it with { Logo = logo })
                .Text(MemberProfileFields.Site, at.Site.Words.MembersSite, "nettsted")
        );
    }

    private async Task<Outcome<DeskResponse>> Write(Edit edit, MemberProfileModel model, CancellationToken cancellation)
    {
        var member = edit.Request.Organisation;
        var profile = model.Form.Bind(edit.Request);
        var refusal = await grains.SignInAddresses.CheckContact(
            edit.Request.By,
            member,
            profile.RecoveryContacts,
            cancellation
        );
        if (refusal is not null)
        {
            return refusal;
        }

        var saved = await grains.Member(member).Put(edit.Command, profile, cancellation);
        return saved.Select(_ => DeskResponse.To(edit.Request.Path, SharedMessages.Saved));
    }
}
