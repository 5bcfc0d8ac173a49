using Microsoft.Extensions.Caching.Hybrid;
using Microsoft.Extensions.DependencyInjection;

namespace PackageTrials.Workloads;

/// <summary>
/// HybridCache in front of a web server: one factory call at a time for each key, which is cancelled only when all its callers are, and
/// no value after its expiration. https://learn.microsoft.com/aspnet/core/performance/caching/hybrid
/// </summary>
internal sealed class CacheWorkload(HybridCache cache, HttpClient origin)
{
    private static readonly TimeSpan Lifetime = TimeSpan.FromMilliseconds(100);
    private static readonly HybridCacheEntryOptions Options = new() { Expiration = Lifetime, LocalCacheExpiration = Lifetime };

    private readonly List<(string Key, CancellationToken Token)> _loads = [];

    public static async Task RunAsync(string server)
    {
        await using ServiceProvider services = new ServiceCollection().AddHybridCache().Services.BuildServiceProvider();
        using var origin = new HttpClient { BaseAddress = new Uri($"http://{server}"), Timeout = TimeSpan.FromSeconds(1) };
        var workload = new CacheWorkload(services.GetRequiredService<HybridCache>(), origin);
        await new Trial(origin.Timeout * 1.1, static failure => failure is HttpRequestException).RunAsync(workload.GetAsync);
    }

    private async Task GetAsync(Call call)
    {
        string key = $"key{Random.Shared.Next(3)}";
        if (Random.Shared.Next(4) == 0)
        {
            await cache.RemoveAsync(key, call.Token);
        }

        long start = Environment.TickCount64;
        Entry entry = await cache.GetOrCreateAsync(key, key, LoadAsync, Options, cancellationToken: call.Token);
        Check.Equal(key, entry.Value);
        Check.That(start - entry.Loaded < 1.5 * Lifetime.TotalMilliseconds, $"{key} was {start - entry.Loaded} ms old");
    }

    private async ValueTask<Entry> LoadAsync(string key, CancellationToken token)
    {
        token.ThrowIfCancellationRequested();
        lock (_loads)
        {
            Check.That(!_loads.Exists(load => load.Key == key && !load.Token.IsCancellationRequested), $"two factories load {key}");
            _loads.Add((key, token));
        }

        try
        {
            return new Entry(await origin.GetStringAsync(key, token), Environment.TickCount64);
        }
        catch (OperationCanceledException timeout) when (!token.IsCancellationRequested)
        {
            throw new HttpRequestException("the server did not answer", timeout);
        }
        finally
        {
            lock (_loads)
            {
                _loads.Remove((key, token));
            }
        }
    }

    // Not marked as immutable, so the cache keeps it serialized, in pooled buffers.
    private sealed record Entry(string Value, long Loaded);
}
