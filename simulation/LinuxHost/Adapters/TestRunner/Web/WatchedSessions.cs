using System.Diagnostics.CodeAnalysis;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Session;
using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace SimGraph.TestRunner.Web;

/// <summary>Notes the keys of the session that a request reads and changes. Values may be secrets, so only sentences are noted.</summary>
internal sealed class WatchedSessions(ISessionStore inner, string cookie, PageWatch watch) : ISessionStore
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
            string name = provider.GetRequiredService<IOptions<SessionOptions>>().Value.Cookie.Name!;
            return new WatchedSessions(new DistributedSessionStore(cache, provider.GetRequiredService<ILoggerFactory>()), name, watch);
        }
    }

    public ISession Create(
        string sessionKey, TimeSpan idleTimeout, TimeSpan ioTimeout, Func<bool> tryEstablishSession, bool isNewSessionKey) =>
        new Watched(inner.Create(sessionKey, idleTimeout, ioTimeout, tryEstablishSession, isNewSessionKey), cookie, watch);

    private sealed class Watched(ISession session, string cookie, PageWatch watch) : ISession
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
            watch.Note("SessionCookie", cookie);
            watch.NoteIfSentence("Session", key, Encoding.UTF8.GetString(value));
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
