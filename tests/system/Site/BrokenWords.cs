using Microsoft.Playwright;

namespace NetworkBackend.Tests.Site;

/// <summary>
/// Finds text that fits on a page but cannot be read. The style breaks any word without room, so the width hides this.
/// </summary>
internal static class BrokenWords
{
    /// <summary>
    /// Longer compounds do not fit on a phone at 200 %, whatever the layout is. Nor do e-mail and web addresses.
    /// </summary>
    private const int MaxOrdinaryWordLength = 16;

    private const string Script = """
        longest => {
          document.querySelectorAll('details').forEach(it => it.open = true);
          const found = [];
          const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
          while (texts.nextNode()) {
            const text = texts.currentNode;
            if (text.parentElement.closest('.skip, .unseen, [aria-hidden], code, textarea')) continue;
            const prose = text.data.replace(/\S+\.[a-z]{2}\S*/g, address => ' '.repeat(address.length));
            for (const { 0: word, index } of prose.matchAll(/\d+([.:]\d+)*|\p{L}+/gu)) {
              const range = new Range();
              range.setStart(text, index);
              range.setEnd(text, index + word.length);
              const parts = [...range.getClientRects()].filter(it => it.width > 0);
              const isBroken = word.length <= longest && parts.some(it => it.top > parts[0].top + 2);
              const isOutside = parts.some(it => it.left < -1 || it.right > document.documentElement.clientWidth + 1);
              if (isBroken || isOutside) found.push(`${word} (${text.parentElement.localName})`);
            }
          }
          return [...new Set(found)];
        }
        """;

    /// <summary>
    /// The times and ordinary words that stand on several lines, and all words that leave the screen. Opens every fold.
    /// </summary>
    public static Task<string[]> On(IPage page) => page.EvaluateAsync<string[]>(Script, MaxOrdinaryWordLength);
}
