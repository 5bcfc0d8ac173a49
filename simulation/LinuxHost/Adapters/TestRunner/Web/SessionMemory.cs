using Microsoft.Extensions.Caching.Distributed;

namespace SimGraph.TestRunner.Web;

// A checkout empties the cart in the session. If only the rows were restored between trials, each later copy would find no cart.
/// <summary>Passes sessions on to a cache in memory, and can return them to an earlier state.</summary>
internal sealed class SessionMemory(IDistributedCache cache) : IDistributedCache
{
    private readonly SortedDictionary<string, (byte[] Value, DistributedCacheEntryOptions Options)> _entries = new(StringComparer.Ordinal);

    /// <summary>Returns an action that restores the current sessions, unless their host has stopped and disposed its cache.</summary>
    public Action Save(CancellationToken hostStopping)
    {
        var saved = Locked(_entries.ToList);
        return () =>
        {
            if (!hostStopping.IsCancellationRequested)
            {
                Locked(() => _entries.Keys.ToList()).ForEach(Remove);
                saved.ForEach(entry => Set(entry.Key, entry.Value.Value, entry.Value.Options));
            }
        };
    }

    public byte[]? Get(string key) => cache.Get(key);

    public Task<byte[]?> GetAsync(string key, CancellationToken token = default) => cache.GetAsync(key, token);

    public void Refresh(string key) => cache.Refresh(key);

    public Task RefreshAsync(string key, CancellationToken token = default) => cache.RefreshAsync(key, token);

    public void Set(string key, byte[] value, DistributedCacheEntryOptions options)
    {
        Locked(() => _entries[key] = (value, options));
        cache.Set(key, value, options);
    }

    public Task SetAsync(string key, byte[] value, DistributedCacheEntryOptions options, CancellationToken token = default)
    {
        Locked(() => _entries[key] = (value, options));
        return cache.SetAsync(key, value, options, token);
    }

    public void Remove(string key)
    {
        Locked(() => _entries.Remove(key));
        cache.Remove(key);
    }

    public Task RemoveAsync(string key, CancellationToken token = default)
    {
        Locked(() => _entries.Remove(key));
        return cache.RemoveAsync(key, token);
    }

    // Outside the simulator, requests run in parallel.
    private T Locked<T>(Func<T> use)
    {
#if REGRESSION_PACKAGE
        lock (_entries)
#endif
        {
            return use();
        }
    }
}
