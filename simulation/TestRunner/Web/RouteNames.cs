using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Microsoft.Extensions.DependencyInjection;

namespace SimGraph.TestRunner.Web;

/// <summary>Finds the method and the pattern of a route, such as <c>POST</c> and <c>/orders/{id}</c>.</summary>
internal static class RouteNames
{
    public static List<(string Method, string Pattern)> Of(IServiceProvider services) =>
        EndpointsOf(services).ConvertAll(static one => (one.Method, PathOf(one.Endpoint.RoutePattern)));

    public static List<(string Method, RouteEndpoint Endpoint)> EndpointsOf(IServiceProvider services) =>
    [
        .. from endpoint in services.GetService<EndpointDataSource>()?.Endpoints.OfType<RouteEndpoint>() ?? []
           from method in endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods is [_, ..] named ? named : ["*"]
           where !IsFallback(endpoint)
           where method is not ("GET" or "HEAD" or "*") || !endpoint.Metadata.Any(MarksContent)
           select (method, endpoint),
    ];

    public static (string Method, string Pattern) Of(HttpContext context)
    {
        Endpoint? endpoint = context.Features.Get<IExceptionHandlerFeature>()?.Endpoint ?? context.GetEndpoint();
        string? pattern = endpoint is RouteEndpoint route ? PathOf(route.RoutePattern) : context.Request.Path.Value;
        return (context.Request.Method, pattern ?? string.Empty);
    }

    // These endpoints only build links, or answer the requests that match nothing else.
    private static bool IsFallback(RouteEndpoint endpoint) => endpoint.Order == int.MaxValue
        || endpoint.Metadata.GetMetadata<ISuppressMatchingMetadata>() is { SuppressMatching: true }
        || endpoint.RoutePattern.GetParameter("unimplementedMethod") is not null;

    // Static files and the pages that describe an API need no tests.
    private static bool MarksContent(object metadata) =>
        metadata is IExcludeFromDescriptionMetadata { ExcludeFromDescription: true } || metadata.GetType().Name == "StaticAssetDescriptor";

    // With conventional routing, all actions have the same pattern.
    public static string PathOf(RoutePattern pattern) =>
        pattern.GetParameter("action") is not null && pattern.RequiredValues.TryGetValue("action", out object? action)
            ? $"/{pattern.RequiredValues.GetValueOrDefault("controller")}/{action}" : $"/{pattern.RawText?.Trim('/')}";
}
