using NetworkBackend.Web.Desk.Forms;

namespace NetworkBackend.Web.Desk.UnsavedTexts;

/// <summary>A field whose restored value differs from the stored one.</summary>
/// <param name="Stored">The field as it is stored.</param>
/// <param name="Typed">The field with the restored value.</param>
/// <param name="IsChangedByOthers">True if it has been saved since, so that saving merges the two or asks.</param>
internal sealed record UnsavedChange(Field Stored, Field Typed, bool IsChangedByOthers);
