using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>A part of the page of a joint text that has been begun.</summary>
public abstract class JointTextComponent : DeskPageOf<ManageResponseModel>
{
    protected ResponseView Response => Model.Response!;

    private protected ResponseLinks PagePaths => At.Links.Response(Model.Consultation.Id);

    protected bool MayDiscuss => Response.Allows(ResponseAction.Discuss);

    protected bool IsOpEd => Response.Kind == JointTextKind.OpEd;

    private protected KindWords KindWords => Words.ForKind(Response.Kind);
}
