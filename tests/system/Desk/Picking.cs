using Microsoft.Playwright;

namespace NetworkBackend.Tests.Desk;

/// <summary>Uses the picker for organisations as people do.</summary>
internal static class Picking
{
    /// <summary>Ticks an organisation, or searches for its name if it is not in view.</summary>
    public static async Task Pick(this IPage page, string field, string id)
    {
        await page.WaitForLoadStateAsync();
        var box = page.Locator($"input[name='{field}'][value='{id}']");
        if (await box.CountAsync() > 0)
        {
            await box.CheckAsync();
            return;
        }

        var name = await page.EvaluateAsync<string>(
            """
            async (id) => {
              const plain = new DOMParser().parseFromString(await (await fetch(location.href)).text(), 'text/html');
              return plain.querySelector(`.picker option[value="${id}"]`).text;
            }
            """,
            id
        );
        var picker = page.Locator($".picker:has([name='{field}'])");
        await picker.GetByRole(AriaRole.Searchbox).FillAsync(name);
        await picker.GetByRole(AriaRole.Button, new() { Name = name, Exact = true }).ClickAsync();
    }
}
