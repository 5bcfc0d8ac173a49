using System.Reflection;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Infrastructure;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Microsoft.Extensions.DependencyInjection;
using SimGraph.Rules.Endpoints;
using SimGraph.TestRunner.Web;

namespace SimGraph.WebRunner.Metadata;

// The inputs come from what the framework itself uses for binding. ApiExplorer is not asked, because it omits conventional routes and
// pages. InputWatch then checks that these inputs arrive at the handler.
/// <summary>Describes each handler of an application: the address that selects it, its inputs and its authorization.</summary>
internal sealed class RouteReader(IServiceProvider services, Assembly[] own)
{
    private readonly TypeReader _types = new(new NamedConstants(own), services);
    private readonly ApiVersioning _versioning = new(services);

    private MvcBinding Mvc => field ??= new(services, _types);

    private MinimalApiBinding MinimalApis => field ??= new(services, _types);

    // Routing prefers an endpoint that names the method.
    public RouteShape[] Read(IEnumerable<Type> contexts) =>
    [
        .. RouteNames.HandlersOf(services).OrderBy(static one => one.Method == "*").Select(Describe)
            .DistinctBy(static shape => (shape.Method, shape.Pattern)),
        .. new EntityReader(_types).Read(contexts, services),
    ];

    private static string TemplateOf(RoutePattern pattern, Func<RoutePatternParameterPart, string?> fixedValueOf) =>
        "/" + string.Join('/', pattern.PathSegments.Select(segment => string.Concat(segment.Parts.Select(part => part switch
        {
            RoutePatternParameterPart parameter => fixedValueOf(parameter) ?? $"{{{parameter.Name}}}",
            RoutePatternLiteralPart literal => literal.Content,
            _ => ((RoutePatternSeparatorPart)part).Content,
        })))).TrimEnd('/');

    private static bool IsVersion(RoutePatternParameterPart part) =>
        part.ParameterPolicies.Any(static policy => "apiVersion".Equals(policy.Content, StringComparison.OrdinalIgnoreCase));

    private static string MethodOf(RouteNames.Handler handler)
    {
        bool needsBody = handler.ContentTypes is not []
            || handler.Endpoint.Metadata.GetMetadata<ValidateAntiForgeryTokenAttribute>() is not null
            || handler.Action?.Parameters?.Any(static one => one.BindingInfo?.BindingSource?.Id is "Body" or "Form" or "FormFile") == true;
        return handler.Method switch { "*" => needsBody ? "POST" : "GET", var named => named };
    }

    // Of the declared types, JSON and then a plain form are the easiest to read in a file.
    private static string? ContentTypeOf(RouteNames.Handler handler) => handler.ContentTypes.Where(static type => !type.Contains('*'))
        .MinBy(static type => (!type.Contains("json", StringComparison.Ordinal), type != RouteShape.UrlEncoded));

    // The conventional pattern ends with {id?} for all actions, but a value there would also fill the Id of a new entity.
    private static RouteShape WithUnboundParameters(RouteShape shape, RoutePattern pattern, bool isMvc)
    {
        foreach (RoutePatternParameterPart part in pattern.Parameters.Reverse().Where(part => shape.HasInPath(part.Name) && !IsBound(part)))
        {
            string segment = $"/{{{part.Name}}}";
            if (isMvc && part.IsOptional && shape.Template.EndsWith(segment, StringComparison.Ordinal))
            {
                shape = shape with { Template = shape.Template == segment ? "/" : shape.Template[..^segment.Length] };
            }
            else
            {
                shape.Inputs.Add(new RouteInput { Name = part.Name, Place = InputPlace.Path, Kind = KindOf(part) });
            }
        }

        return shape;

        bool IsBound(RoutePatternParameterPart part) => shape.Inputs.Exists(input =>
            input.Place == InputPlace.Path && input.Name.Equals(part.Name, StringComparison.OrdinalIgnoreCase));

        static InputKind KindOf(RoutePatternParameterPart part) => part.ParameterPolicies switch
        {
            [{ Content: "int" or "long" }, ..] => InputKind.Integer,
            [{ Content: "guid" }, ..] => InputKind.Guid,
            _ => InputKind.Text,
        };
    }

    private static string? ClaimOf(IAuthorizationRequirement requirement) => requirement switch
    {
        RolesAuthorizationRequirement roles => $"role={roles.AllowedRoles.First()}",
        ClaimsAuthorizationRequirement claim => $"{claim.ClaimType}={claim.AllowedValues?.FirstOrDefault() ?? "true"}",
        _ => null,
    };

    private RouteShape Describe(RouteNames.Handler handler)
    {
        RoutePattern pattern = ((RouteEndpoint)handler.Endpoint).RoutePattern;
        var page = handler.Action as CompiledPageActionDescriptor;
        AuthorizationPolicy? policy = PolicyOf((page?.Endpoint ?? handler.Endpoint).Metadata);
        string? version = _versioning.VersionOf(handler), pageHandler = handler.PageHandler?.Name;
        var shape = new RouteShape(MethodOf(handler), RouteNames.NameOf(handler, services), TemplateOf(pattern, FixedValueOf))
        {
            NeedsLogin = policy is not null,
            Claims = [.. policy?.Requirements.Select(ClaimOf).OfType<string>() ?? []],
            IsInPackage = IsInPackage(handler),
            ContentType = ContentTypeOf(handler),
            FixedQuery = pageHandler is null || pattern.GetParameter("handler") is not null ? [] : [$"handler={pageHandler}"],
        };
        if (version is not null && !pattern.Parameters.Any(IsVersion))
        {
            _versioning.AddTo(shape, version);
        }

        AddInputs(shape, handler);
        return WithUnboundParameters(shape, pattern, isMvc: handler.Action is not null);

        // With conventional routing, the names of the controller and the action are parameters too.
        string? FixedValueOf(RoutePatternParameterPart part) => part switch
        {
            { Name: "handler" } when page is not null => pageHandler ?? (part.IsOptional ? string.Empty : null),
            _ => IsVersion(part) ? version : pattern.RequiredValues.GetValueOrDefault(part.Name) as string,
        };
    }

    private void AddInputs(RouteShape shape, RouteNames.Handler handler)
    {
        try
        {
            if (handler.Action is null)
            {
                MinimalApis.AddInputs(shape, handler.Endpoint.Metadata);
            }
            else
            {
                Mvc.AddInputs(shape, handler);
            }
        }
#pragma warning disable CA1031 // The application's attributes and validators may throw anything, which must not cost the other routes.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            // No argument has this name, so it becomes a gap of the route.
            shape.CustomBound.Add($"the inputs whose metadata throws {exception.GetType().Name}");
        }
    }

    private bool IsInPackage(RouteNames.Handler handler) => !handler.Classes().Any(type => Array.IndexOf(own, type?.Assembly) >= 0);

    private AuthorizationPolicy? PolicyOf(EndpointMetadataCollection metadata)
    {
        if (metadata.GetMetadata<IAllowAnonymous>() is not null || services.GetService<IAuthorizationPolicyProvider>() is not { } policies)
        {
            return null;
        }

        // A policy that does not exist fails each request too, which the search then reports.
        Task<AuthorizationPolicy?> combined =
            AuthorizationPolicy.CombineAsync(policies, metadata.OfType<IAuthorizeData>(), metadata.OfType<AuthorizationPolicy>());
#pragma warning disable VSTHRD002 // The task has completed.
        return combined.IsCompletedSuccessfully ? combined.Result : null;
#pragma warning restore VSTHRD002
    }
}
