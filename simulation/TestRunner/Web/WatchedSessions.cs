using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Session;
using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace SimGraph.TestRunner.Web;

/// <summary>Notes the keys of the session that a request reads and changes. Their values may be secrets, and are left out.</summary>
internal sealed class WatchedSessions(ISessionStore inner, PageWatch watch) : ISessionStore
{
    public static void Replace(ServiceDescriptor old, IServiceCollection services, PageWatch watch)
    {
        if (old.ImplementationType == typeof(DistributedSessionStore))
        {
            services[services.IndexOf(old)] = new(old.ServiceType, CreateStore, old.Lifetime);
        }

        object CreateStore(IServiceProvider provider)
        {
            IDistributedCache cache = provider.GetRequiredService<IDistributedCache>();
            cache = cache is MemoryDistributedCache ? watch.Sessions ??= new SessionMemory(cache) : cache;
            return new WatchedSessions(new DistributedSessionStore(cache, provider.GetRequiredService<ILoggerFactory>()), watch);
        }
    }

    public ISession Create(
        string sessionKey, TimeSpan idleTimeout, TimeSpan ioTimeout, Func<bool> tryEstablishSession, bool isNewSessionKey) =>
        new Watched(inner.Create(sessionKey, idleTimeout, ioTimeout, tryEstablishSession, isNewSessionKey), watch);

    private sealed class Watched(ISession session, PageWatch watch) : ISession
    {
        public bool IsAvailable => session.IsAvailable;

        public string Id => session.Id;

        public IEnumerable<string> Keys => session.Keys;

        public Task LoadAsync(CancellationToken cancellationToken = default) => session.LoadAsync(cancellationToken);

        public Task CommitAsync(CancellationToken cancellationToken = default) => session.CommitAsync(cancellationToken);

        public bool TryGetValue(string key, [NotNullWhen(true)] out byte[]? value)
        {
            watch.Note("SessionRead", key);
            return session.TryGetValue(key, out value);
        }

        public void Set(string key, byte[] value)
        {
            NoteChange(key, value);
            session.Set(key, value);
        }

        public void Remove(string key)
        {
            NoteChange(key, value: null);
            session.Remove(key);
        }

        public void Clear()
        {
            session.Keys.Order(StringComparer.Ordinal).ToList().ForEach(key => NoteChange(key, value: null));
            session.Clear();
        }

        private void NoteChange(string key, byte[]? value)
        {
            _ = session.TryGetValue(key, out byte[]? old);
            if (!old.AsSpan().SequenceEqual(value))
            {
                watch.Note("SessionWrite", key);
            }
        }
    }
}
