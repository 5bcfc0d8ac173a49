using System.Reflection;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Mvc.Abstractions;
using Microsoft.AspNetCore.Mvc.ActionConstraints;
using Microsoft.AspNetCore.Mvc.ApplicationModels;
using Microsoft.AspNetCore.Mvc.Controllers;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Microsoft.AspNetCore.Mvc.RazorPages.Infrastructure;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using SimGraph.Hosting.Contracts;

namespace SimGraph.TestRunner.Web;

// Several handlers can share a method and a pattern. Their names then end with what tells them apart, as in "POST /Stock/Take?area=Admin"
// or "POST /Cart?handler=Remove". A handler that is alone has no such selector, because baselines and recordings contain its name.
/// <summary>Finds the method and the pattern of a route, such as <c>POST</c> and <c>/orders/{id}</c>.</summary>
internal static class RouteNames
{
    public static List<Handler> HandlersOf(IServiceProvider services) =>
    [
        .. from handler in EndpointsOf(services).SelectMany(endpoint => HandlersOf(endpoint, services))
           where handler.Method is not ("GET" or "HEAD" or "*") || !handler.Endpoint.Metadata.Any(MarksContent)
           orderby IndexSegmentOf(handler.Endpoint) is not null
           select handler,
    ];

    public static WebRoute Of(HttpContext context)
    {
        HttpRequest request = context.Request;
        IExceptionHandlerFeature? failure = context.Features.Get<IExceptionHandlerFeature>();
        if ((failure?.Endpoint ?? context.GetEndpoint()) is not { } endpoint || PathOf(endpoint) is not { } path)
        {
            return new WebRoute(request.Method, request.Path.Value ?? string.Empty);
        }

        // A page falls back to its unnamed handler, such as OnPost, if no handler has the requested name.
        Handler? handler = HandlersOf(endpoint, services: null)
            .Where(one => (one.Method == "*" || one.Method == request.Method) && (one.PageHandler?.Name is null || IsRequested(one)))
            .MinBy(static one => one.PageHandler?.Name is null);

        // Listing the endpoints of minimal APIs compiles them again, so a request avoids that if it can.
        bool mayHaveSelector = handler?.Traits.Any(static trait => trait.Value is not []) == true;
        return new WebRoute(request.Method, mayHaveSelector ? NameOf(handler!, context.RequestServices) : path);

        bool IsRequested(Handler one) => one.PageHandler!.Name!.Equals(
            (failure?.RouteValues ?? request.RouteValues)["handler"] as string ?? request.Query["handler"].FirstOrDefault(),
            StringComparison.OrdinalIgnoreCase);
    }

    public static string NameOf(Handler handler, IServiceProvider services)
    {
        List<Handler> rivals = RivalsOf(handler, services);
        List<string> selector = [];
        for (int index = 0; index < handler.Traits.Length; index++)
        {
            (string name, string value) = handler.Traits[index];
            if (rivals.RemoveAll(rival => rival.Traits[index].Value != value) > 0 && value is not [])
            {
                selector.Add($"{name}={value.Replace(' ', '+')}");
            }
        }

        return PathOf(handler.Endpoint) + (selector is [] ? null : $"?{string.Join("&", selector)}");
    }

    /// <summary>Lists the handlers that have its method and its pattern, including itself.</summary>
    public static List<Handler> RivalsOf(Handler handler, IServiceProvider services)
    {
        string? path = PathOf(handler.Endpoint);
        return [.. EndpointsOf(services).Where(one => PathOf(one) == path).SelectMany(one => HandlersOf(one, services)).Where(Competes)];

        // Of two overloads in a controller, the one without an HTTP method serves only the methods that the other leaves.
        bool Competes(Handler other) =>
            other.Method == handler.Method || ((other.Method == "*" || handler.Method == "*") && other.Controller != handler.Controller);
    }

    private static IEnumerable<RouteEndpoint> EndpointsOf(IServiceProvider services) =>
        services.GetService<EndpointDataSource>()?.Endpoints.OfType<RouteEndpoint>().Where(static one => !IsFallback(one)) ?? [];

    private static IEnumerable<Handler> HandlersOf(Endpoint endpoint, IServiceProvider? services)
    {
        ActionDescriptor? action = endpoint.Metadata.GetMetadata<ActionDescriptor>();
        if (action is null || PageOf(action, endpoint, services) is not CompiledPageActionDescriptor page)
        {
            IReadOnlyList<string> methods = endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? [];
            return methods.DefaultIfEmpty("*").Select(method => new Handler(method, endpoint, action));
        }

        // A page is rendered even if it has no handler.
        return page.HandlerMethods.Select(one => new Handler(one.HttpMethod.ToUpperInvariant(), endpoint, page, one))
            .Append(new Handler("GET", endpoint, page)).DistinctBy(static one => (one.Method, one.PageHandler?.Name));
    }

    // With runtime compilation, the handlers of a page are known only after it has been loaded.
#pragma warning disable VSTHRD002 // The task has completed.
    private static ActionDescriptor PageOf(ActionDescriptor action, Endpoint endpoint, IServiceProvider? services) =>
        action is PageActionDescriptor page and not CompiledPageActionDescriptor
            && services?.GetService<PageLoader>()?.LoadAsync(page, endpoint.Metadata) is { IsCompletedSuccessfully: true } loaded
            ? loaded.Result
            : action;
#pragma warning restore VSTHRD002

    // These endpoints only build links, or answer the requests that match nothing else.
    private static bool IsFallback(RouteEndpoint endpoint) => endpoint.Order == int.MaxValue
        || endpoint.Metadata.GetMetadata<ISuppressMatchingMetadata>() is { SuppressMatching: true }
        || endpoint.RoutePattern.GetParameter("unimplementedMethod") is not null;

    // Static files and the pages that describe an API need no tests.
    private static bool MarksContent(object metadata) =>
        metadata is IExcludeFromDescriptionMetadata { ExcludeFromDescription: true } || metadata.GetType().Name == "StaticAssetDescriptor";

    private static string[] SegmentsOf(Endpoint page) =>
        $"{page.Metadata.GetMetadata<PageActionDescriptor>()!.AttributeRouteInfo?.Template}".Trim('/').Split('/');

    // Razor Pages gives Manage/Index.cshtml the two addresses /Manage and /Manage/Index. The first names the route.
    private static int? IndexSegmentOf(Endpoint endpoint)
    {
        if (endpoint.Metadata.GetMetadata<PageActionDescriptor>() is not { AttributeRouteInfo.SuppressLinkGeneration: true } page
            || $"{page.AreaName}{page.ViewEnginePath}".Trim('/').Split('/') is not [.. var folders, "Index"])
        {
            return null;
        }

        return "Index".Equals(SegmentsOf(endpoint).ElementAtOrDefault(folders.Length), StringComparison.OrdinalIgnoreCase)
            ? folders.Length : null;
    }

    private static string? PathOf(Endpoint endpoint)
    {
        if (IndexSegmentOf(endpoint) is { } index)
        {
            return $"/{string.Join("/", SegmentsOf(endpoint).Where((_, position) => position != index))}";
        }

        if (endpoint is not RouteEndpoint { RoutePattern: var pattern })
        {
            return endpoint.Metadata.GetMetadata<PageActionDescriptor>()?.AttributeRouteInfo is { } page ? $"/{page.Template}" : null;
        }

        // With conventional routing, all actions have the same pattern.
        return pattern.GetParameter("action") is not null && pattern.RequiredValues.TryGetValue("action", out object? action)
            ? $"/{pattern.RequiredValues.GetValueOrDefault("controller")}/{action}" : $"/{pattern.RawText?.Trim('/')}";
    }

    /// <summary>The code that serves one HTTP method of an endpoint. A Razor page can have several for each method.</summary>
    internal sealed record Handler(string Method, Endpoint Endpoint, ActionDescriptor? Action, HandlerMethodDescriptor? PageHandler = null)
    {
        public Type? Controller => (Action as ControllerActionDescriptor)?.ControllerTypeInfo;

        public IReadOnlyList<string> ContentTypes => Endpoint.Metadata.GetMetadata<IAcceptsMetadata>()?.ContentTypes ?? [];

        public IReadOnlyList<string> Hosts => Endpoint.Metadata.GetMetadata<IHostMetadata>()?.Hosts ?? [];

        /// <summary>Its own API versions, or else those of its controller or group.</summary>
        public string[] Versions => field ??= (
            from list in (string[])["DeclaredApiVersions", "ImplementedApiVersions"]
            from model in VersionModels()
            let versions = model.GetType().GetProperty(list)?.GetValue(model) as IEnumerable<object>
            where versions?.Any() == true
            select versions.Select(static version => $"{version}").ToArray()).FirstOrDefault([]);

        /// <summary>What routing considers besides the method and the path. The usual value of each is empty.</summary>
        public (string Name, string Value)[] Traits => field ??=
        [
            ("area", $"{Action?.RouteValues.FirstOrDefault(static one => one.Key == "area").Value}"),
            ("version", string.Join(",", Versions)),
            ("handler", PageHandler?.Name ?? (HasNamedSibling ? "default" : string.Empty)),
            ("host", Hosts.FirstOrDefault(string.Empty)),
            ("consumes", ContentTypes.Contains("application/json") ? string.Empty : ContentTypes.FirstOrDefault(string.Empty)),
            ("action", Action is ControllerActionDescriptor action && HasConstraint ? action.MethodInfo.Name : string.Empty),
        ];

        // Without a selector of its own, a baseline could not accept OnPost without accepting OnPostDelete too.
        private bool HasNamedSibling => Action is CompiledPageActionDescriptor page
            && page.HandlerMethods.Any(one => one.Name is not null && Method.Equals(one.HttpMethod, StringComparison.OrdinalIgnoreCase));

        private bool HasConstraint => Endpoint.Metadata.Any(static one => one is IActionConstraintMetadata and not IAcceptsMetadata);

        /// <summary>Lists the classes with its code, lazily. gRPC and FastEndpoints name theirs only in the metadata.</summary>
        public IEnumerable<Type?> Classes()
        {
            IEnumerable<Type?> classes = Action switch
            {
                ControllerActionDescriptor action => [action.ControllerTypeInfo],
                CompiledPageActionDescriptor page => [page.PageTypeInfo, page.HandlerTypeInfo],
                _ => Endpoint.Metadata.SelectMany(TypesIn).Append(Endpoint.RequestDelegate?.Method.DeclaringType),
            };
            foreach (Type? type in classes)
            {
                yield return type;
            }

            static IEnumerable<Type?> TypesIn(object metadata) => metadata is MethodInfo method
                ? [method.DeclaringType]
                : metadata.GetType().GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
                    .Where(static member => member.FieldType == typeof(Type)).Select(member => (Type?)member.GetValue(metadata));
        }

        // Asp.Versioning keeps them in the metadata, and its predecessor Microsoft.AspNetCore.Mvc.Versioning in the action.
        private IEnumerable<object> VersionModels()
        {
            object? metadata = Endpoint.Metadata.LastOrDefault(static one => one.GetType().Name == "ApiVersionMetadata");
            if (metadata?.GetType().GetMethod("Map") is not { } map)
            {
                IEnumerable<object?> own = Action?.Properties.Values ?? [];
                return own.Concat(own.OfType<ControllerModel>().SelectMany(static controller => controller.Properties.Values))
                    .OfType<object>().Where(static one => one.GetType().Name == "ApiVersionModel");
            }

            return [Map("Explicit"), Map("Implicit")];

            object Map(string mapping) => map.Invoke(metadata, [Enum.Parse(map.GetParameters()[0].ParameterType, mapping)])!;
        }
    }
}
