namespace NetworkBackend.Pictures;

internal static class MediaOutcomes
{
    /// <summary>
    /// The outcome of a command whose view can be refused too, because the upload was erased meanwhile.
    /// </summary>
    public static Outcome<TView> WithRefusalOfView<TView>(this Outcome<Outcome<TView>> outcome) =>
        outcome.Value is { Refusal: { } refusal } ? refusal : outcome.Select(it => it.Value!);
}
