using NetworkBackend.Api.Caching;
using NetworkBackend.Api.Http.Answers;

namespace NetworkBackend.Tests.Caching;

public class StoringResponses
{
    private const int Size = 50_000;

    private static readonly DateTimeOffset now = TestClock.OrdinaryDay.AddSeconds(20);
    private static readonly PreparedResponse page = PreparedResponse.Of(new byte[Size], "text/html");

    private readonly ResponseStore _store = new(new() { FeedsFollowed = 1, FeedIdleMinutes = 10 });

    [Theory]
    [InlineData(1, 20_000)]
    [InlineData(2, 2000)]
    public void popular_responses_stay_cached_among_many_others_within_the_size_limit(
        int readsOfOthers,
        int othersBetween
    )
    {
        var popular = Enumerable.Range(0, 200).ToArray();
        var next = popular.Length;
        for (var round = 0; round < 3; round++)
        {
            Array.ForEach(popular, it => Read(it, times: 10));
            for (var i = 0; i < othersBetween; i++)
            {
                Read(next++, readsOfOthers);
            }

            Assert.All(popular, it => Assert.True(Has(it, now)));
        }

        var kept = Enumerable.Range(0, next).Count(it => Has(it, now));
        Assert.InRange(kept * 2L * Size, ResponseStore.MaxBytes / 2, ResponseStore.MaxBytes);
    }

    [Theory]
    [InlineData(null, 39, true)]
    [InlineData(null, 40, false)]
    [InlineData(null, -1, false)]
    [InlineData(5, 5, false)]
    [InlineData(500, 499, true)]
    public void a_cached_response_expires_with_the_minute_or_at_its_own_expiry_time(
        int? lasts,
        int readAfter,
        bool isKept
    )
    {
        _store.Add(KeyOf(1), page with { Expires = lasts is { } seconds ? now.AddSeconds(seconds) : null }, now);

        Assert.Equal(isKept, Has(1, now.AddSeconds(readAfter)));
    }

    [Fact]
    public void the_number_of_cached_feeds_is_limited_and_unread_feeds_expire()
    {
        var all = page with { Feed = "all", Expires = DateTimeOffset.MaxValue };
        var joint = all with { Feed = "joint" };
        _store.Add(KeyOf(1), all, now);
        _store.Add(KeyOf(2), all, now);
        _store.Add(KeyOf(3), joint, now);
        Assert.Equal((true, false), (Has(2, now.AddMinutes(9)), Has(3, now)));
        Assert.Equal((false, true), (Has(1, now.AddMinutes(18)), Has(2, now.AddMinutes(18))));

        var later = now.AddHours(1);
        _store.RemoveExpired(later);
        _store.Add(KeyOf(3), joint, later);
        Assert.True(Has(3, later));
    }

    private static CacheKey KeyOf(int number) => new(IsHttps: true, "example.org", $"/?q={number}");

    private bool Has(int number, DateTimeOffset at) => _store.FindAndCountRead(KeyOf(number), at) is not null;

    private void Read(int number, int times)
    {
        for (var i = 0; i < times; i++)
        {
            if (!Has(number, now))
            {
                _store.Add(KeyOf(number), page, now);
            }
        }
    }
}
