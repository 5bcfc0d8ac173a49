using System.Diagnostics;
using System.Reflection;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using Microsoft.Net.Http.Headers;
using SimGraph.Rules.Endpoints;

namespace SimGraph.WebRunner.Observation;

/// <summary>Notes what the application's own code looks for in a request that lacks it, as in <c>Request.Form["count"]</c>.</summary>
internal sealed class RequestLookups(InputReceipt receipt, Assembly[] own)
{
    private bool _isInCall;

    public InputReceipt Receipt => receipt;

    public bool IsInHandler { get; set; }

    /// <summary>Whether the handler has returned. What a view looks up is no input.</summary>
    public bool HasEnded { get; set; }

    public void Attach(HttpContext context)
    {
        IFeatureCollection features = context.Features;
        IHttpRequestFeature request = features.GetRequiredFeature<IHttpRequestFeature>();
        (IQueryCollection query, IHeaderDictionary headers) = (context.Request.Query, request.Headers);
        bool hasForm = context.Request.HasFormContentType, hasBody = context.Request.ContentType is not null && !hasForm;
        features.Set(this);
        features.Set<IQueryFeature>(new QueryFeature(Watched(query, (_, key) => Lookup(InputPlace.Query, key, query.Keys))));
        request.Headers = Watched(headers, (member, key) =>
            key is null ? BodyIf(member is "get_ContentType" or "get_ContentLength") : Header(key, headers));
        features.Set(Watched(features.GetRequiredFeature<IFormFeature>(), (_, _) => hasForm ? null : Input(InputPlace.Form, string.Empty)));
        features.Set(Watched(request, (member, _) => member switch
        {
            "get_QueryString" => Lookup(InputPlace.Query, key: null, query.Keys),
            _ => BodyIf(member == "get_Body"),
        }));
        if (features.Get<IRequestBodyPipeFeature>() is { } pipe)
        {
            features.Set(Watched(pipe, (_, _) => BodyIf(isRead: true)));
        }

        RouteInput? BodyIf(bool isRead) => isRead && !hasBody ? Input(InputPlace.Body, string.Empty, InputKind.Unknown) : null;
    }

    private static RouteInput Input(InputPlace place, string key, InputKind kind = InputKind.Text) =>
        new() { Name = key.Split('.')[^1], Field = key, Place = place, Kind = kind, IsDiscovered = true };

    // Without a key, the application enumerates the collection.
    private static RouteInput? Lookup(InputPlace place, string? key, IEnumerable<string> present, InputKind kind = InputKind.Text) =>
        present.Any(one => key?.Equals(one, StringComparison.OrdinalIgnoreCase) ?? one is not []) ? null : Input(place, $"{key}", kind);

    // The standard headers and those of proxies describe the client, and are no inputs of a route.
    private static RouteInput? Header(string key, IHeaderDictionary headers)
    {
        bool isStandard = key.StartsWith("X-Forwarded-", StringComparison.OrdinalIgnoreCase)
            || typeof(HeaderNames).GetFields().Any(name => key.Equals(name.GetValue(null) as string, StringComparison.OrdinalIgnoreCase));
        return isStandard ? null : Lookup(InputPlace.Header, key, headers.Keys);
    }

    /// <param name="inner">A part of the request.</param>
    /// <param name="missedBy">Gets the name of a called method and its key, if any. Returns the input that the call does not find.</param>
    private T Watched<T>(T inner, Func<string, string?, RouteInput?> missedBy) => (T)InterfaceProxy.Of(typeof(T), (method, arguments) =>
    {
        bool isNested = _isInCall, reads = method.ReturnType != typeof(void);
        bool isLookup = reads && !isNested && !HasEnded;
        if (isLookup && missedBy(method.Name, arguments.FirstOrDefault() as string) is { } missed && IsOwnCall())
        {
            receipt.Missed.Add(missed);
        }

        _isInCall = true;
        try
        {
            return WatchedResult(method.Invoke(inner, BindingFlags.DoNotWrapExceptions, binder: null, arguments, culture: null));
        }
        finally
        {
            _isInCall = isNested;
        }
    });

    private object? WatchedResult(object? result) => result switch
    {
        Task<IFormCollection> reading => WatchedAsync(() => reading),
        IFormCollection form => Watched(form, (member, key) =>
            member == "get_Files" ? null : Lookup(InputPlace.Form, key, form.Keys)),
        IFormFileCollection files => Watched(files, (_, key) => key is null && files.Count > 0
            ? null
            : Lookup(InputPlace.Form, key ?? "file", files.Select(static file => file.Name), InputKind.File)),
        _ => result,
    };

    private async Task<IFormCollection> WatchedAsync(Func<Task<IFormCollection>> read) => (IFormCollection)WatchedResult(await read())!;

    // The framework looks up many keys that no request needs. But inside a handler, it binds only for TryUpdateModelAsync.
    private bool IsOwnCall()
    {
        Type?[] callers =
        [
            .. new StackTrace().GetFrames().Select(static frame => frame.GetMethod()?.DeclaringType)
                .SkipWhile(static type => type?.Assembly == typeof(RequestLookups).Assembly),
        ];
        Type?[] between = [.. callers.TakeWhile(type => type is not null && !IsOwn(type) && PassesOn(type))];
        return IsOwn(callers.ElementAtOrDefault(between.Length)) || (IsInHandler && between.Any(typeof(IValueProvider).IsAssignableFrom));

        bool IsOwn(Type? type) => Array.IndexOf(own, type?.Assembly) >= 0;

        static bool PassesOn(Type type) => type.IsAssignableTo(typeof(DispatchProxy)) || type.IsAssignableTo(typeof(IValueProvider))
            || type.Namespace is "Microsoft.AspNetCore.Http" or "System.Linq" or "System.Runtime.CompilerServices";
    }
}
