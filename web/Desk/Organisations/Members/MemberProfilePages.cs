using NetworkBackend.Web.Desk.Centres;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Networks;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Desk.Requests;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Networks;

namespace NetworkBackend.Web.Desk.Members;

/// <summary>The model of a member organisation's own profile.</summary>
public sealed record MemberProfileModel(Form<MemberProfile> Form) : IFormModel<MemberProfile>;

/// <summary>Lets a member's leaders write what its public page says.</summary>
internal sealed class MemberProfilePages(IGrainFactory grains, PageRenderer renderer, FormEditor editor) : IDeskSection
{
    public static DeskMenuEntry MenuEntry { get; } =
        new(6, links => links.MemberProfile, at => at.Words.OurOrganisation)
        {
            HelpTopics = words => words.HelpWithMemberProfile,
            Icon = DeskIcon.House,
            Subpages = [PersonRequestPages.MenuEntry],
            IsVisibleTo = at => at.MayManageStaff && at.IsMember,
        };

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("memberProfilePage", "GET", DeskLinks.Routes.MemberProfile, Role.Leader,
            renderer.CreateShowPageHandler<MemberProfilePage, MemberProfileModel>(LoadFormModel)),
        new("saveMemberProfile", "POST", DeskLinks.Routes.MemberProfile, Role.Leader,
            editor.CreateMergeAndSaveHandler<MemberProfilePage, MemberProfileModel>(LoadFormModel, SaveProfile)),
    ];

    private async Task<MemberProfileModel?> LoadFormModel(DeskRequest request, CancellationToken cancellation)
    {
        if ((await grains.Member(request.Organisation).Get(cancellation)).Value is not { } member)
        {
            return null;
        }

        var at = request.Context;
        Form<MemberProfile> form = new(member.Profile)
        {
            StoredVersion = member.Version,
            EventStreamKey = ("member", member.Id.Value),
            IsPublic = true,
        };
        return new(
            form.AddText(MemberProfileFields.Summary, at.Words.WhatYouDo, "om")
                .AddText(MemberProfileFields.Telephone, at.Words.TelephoneForActivities, "telefon")
                .AddText(MemberProfileFields.RecoveryContacts, at.Words.ContactsAndReach, "kontakter")
                .AddLogoField(at.Words, member.Profile.Logo, (it, logo) => it with { Logo = logo })
                .AddText(MemberProfileFields.Site, at.Site.Words.MembersSite, "nettsted")
        );
    }

    private async Task<Outcome<DeskResponse>> SaveProfile(
        SubmittedEdit edit,
        MemberProfileModel model,
        CancellationToken cancellation
    )
    {
        var member = edit.MergedRequest.Organisation;
        var profile = model.Form.ApplySubmittedChanges(edit.MergedRequest);
        var refusal = await grains.SignInAddresses.PreviewContactRefusal(
            edit.MergedRequest.By,
            member,
            profile.RecoveryContacts,
            cancellation
        );
        if (refusal is not null)
        {
            return refusal;
        }

        var saved = await grains.Member(member).SaveProfile(edit.Command, profile, cancellation);
        return saved.Select(_ => DeskResponse.Redirect(edit.MergedRequest.Path, ProfileMessages.DetailsSaved));
    }
}
