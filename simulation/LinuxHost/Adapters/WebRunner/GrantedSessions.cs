using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.Filters;
using Microsoft.Extensions.DependencyInjection;
using SimGraph.Rules.Endpoints;

namespace SimGraph.WebRunner;

/// <summary>
/// Grants rights in an application that keeps them in the session. With the claims <c>session.Role="Admin"; session.UserId=1</c>, a
/// request reads that text and that number. The stored session does not change.
/// </summary>
internal sealed class GrantedSessions(Action<string> replaced) : IAuthorizationFilter, IOrderedFilter
{
    private const string Prefix = "session.";

    public int Order => int.MinValue;

    public static void AddTo(IServiceCollection services, Action<string> replaced) =>
        services.Configure<MvcOptions>(options => options.Filters.Add(new GrantedSessions(replaced)));

    public void OnAuthorization(AuthorizationFilterContext context)
    {
        string claims = $"{context.HttpContext.Request.Headers[GrantHeaders.Claims]}";
        if (claims.Contains(Prefix, StringComparison.Ordinal) && context.HttpContext.Features.Get<ISessionFeature>() is { } feature)
        {
            replaced($"the rights of a user ({claims})");
            feature.Session = new Overlay(feature.Session, claims.Split(';', StringSplitOptions.TrimEntries));
        }
    }

    // These are the encodings of SetString and SetInt32.
    private static byte[] BytesOf(string value)
    {
        if (!int.TryParse(value, CultureInfo.InvariantCulture, out int number))
        {
            return Encoding.UTF8.GetBytes(value.Trim('"'));
        }

        byte[] bytes = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(bytes, number);
        return bytes;
    }

    private sealed class Overlay(ISession session, string[] claims) : ISession
    {
        public bool IsAvailable => session.IsAvailable;

        public string Id => session.Id;

        public IEnumerable<string> Keys => session.Keys;

        public Task LoadAsync(CancellationToken cancellationToken = default) => session.LoadAsync(cancellationToken);

        public Task CommitAsync(CancellationToken cancellationToken = default) => session.CommitAsync(cancellationToken);

        public bool TryGetValue(string key, [NotNullWhen(true)] out byte[]? value)
        {
            string start = $"{Prefix}{key}=";
            string? claim = Array.Find(claims, one => one.StartsWith(start, StringComparison.Ordinal));
            value = claim is null ? session.Get(key) : BytesOf(claim[start.Length..]);
            return value is not null;
        }

        public void Set(string key, byte[] value) => session.Set(key, value);

        public void Remove(string key) => session.Remove(key);

        public void Clear() => session.Clear();
    }
}
