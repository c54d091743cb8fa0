using Deque.AxeCore.Commons;
using Microsoft.Playwright;

namespace NetworkBackend.Tests.Site;

/// <summary>
/// Checks a page with all default rules of axe. The package's own <c>RunAxe</c> opens a second page for each check, and
/// copies every element that passed out of the browser, which takes longer than the check.
/// </summary>
internal static class Axe
{
    private static readonly string script = new BundledAxeScriptProvider().GetScript();

    /// <summary>One line for each element that breaks a rule. The site has no frames.</summary>
    public static async Task<string[]> Violations(IPage page)
    {
        await page.EvaluateAsync(script);
        return await page.EvaluateAsync<string[]>(
            """
            async () => {
              const { violations } = await axe.run({ resultTypes: ['violations'] });
              return violations.flatMap(rule => rule.nodes.map(node => `${rule.id}: ${node.html}`));
            }
            """
        );
    }
}
