using System.Reflection;
using System.Security.Claims;
using System.Text.Json;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Infrastructure;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Mvc.Controllers;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using SimGraph.Hosting.Requests.Endpoints;
using SimGraph.TestRunner.Web;

namespace SimGraph.WebRunner.Metadata;

/// <summary>Reads the parameter sources and authorization requirements of controller and minimal API endpoints.</summary>
internal sealed class RouteReader(IServiceProvider services, Assembly[] own)
{
    private readonly NamedConstants _constants = new(own);

    public RouteShape[] Read() =>
        [.. RouteNames.EndpointsOf(services).Select(one => Describe(one.Method, one.Endpoint))
            .DistinctBy(static shape => (shape.Method, shape.Pattern))];

    // With conventional routing, the names of the controller and the action are parameters too.
    private static string TemplateOf(RoutePattern pattern) => "/" + string.Join('/', pattern.PathSegments.Select(segment => string.Concat(
        segment.Parts.Select(part => part switch
        {
            RoutePatternParameterPart parameter =>
                pattern.RequiredValues.GetValueOrDefault(parameter.Name) as string ?? $"{{{parameter.Name}}}",
            RoutePatternLiteralPart literal => literal.Content,
            _ => ((RoutePatternSeparatorPart)part).Content,
        }))));

    private static (InputPlace? Place, string? Name) SourceOf(object attribute) => attribute switch
    {
        IFromHeaderMetadata header => (InputPlace.Header, header.Name),
        IFromQueryMetadata query => (InputPlace.Query, query.Name),
        IFromRouteMetadata path => (InputPlace.Path, path.Name),
        IFromFormMetadata form => (InputPlace.Form, form.Name),
        IFromBodyMetadata => (InputPlace.Body, null),
        _ => (null, null),
    };

    private static string? ClaimOf(IAuthorizationRequirement requirement) => requirement switch
    {
        RolesAuthorizationRequirement roles => $"role={roles.AllowedRoles.First()}",
        ClaimsAuthorizationRequirement claim => $"{claim.ClaimType}={claim.AllowedValues?.FirstOrDefault() ?? "true"}",
        _ => null,
    };

    private RouteShape Describe(string method, RouteEndpoint endpoint)
    {
        MethodInfo? action = endpoint.Metadata.GetMetadata<ControllerActionDescriptor>()?.MethodInfo;
        AuthorizationPolicy? policy = PolicyOf(endpoint.Metadata);
        var shape =
            new RouteShape(method == "*" ? "GET" : method, RouteNames.PathOf(endpoint.RoutePattern), TemplateOf(endpoint.RoutePattern))
        {
            NeedsLogin = policy is not null,
            Claims = [.. policy?.Requirements.Select(ClaimOf).OfType<string>() ?? []],
        };
        JsonSerializerOptions json = action is null
            ? services.GetRequiredService<IOptions<Microsoft.AspNetCore.Http.Json.JsonOptions>>().Value.SerializerOptions
            : services.GetRequiredService<IOptions<Microsoft.AspNetCore.Mvc.JsonOptions>>().Value.JsonSerializerOptions;
        var types = new TypeReader(json, _constants, services);
        foreach (ParameterInfo parameter in (action ?? endpoint.Metadata.GetMetadata<MethodInfo>())?.GetParameters() ?? [])
        {
            Add(shape, types, Declaration.Of(parameter), outer: null);
        }

        // Other frameworks bind their requests themselves, and only declare the type.
        if (shape.Inputs is [] && endpoint.Metadata.GetMetadata<IAcceptsMetadata>()?.RequestType is { } accepted)
        {
            Add(shape, types, new Declaration(string.Empty, accepted, []), outer: null);
        }

        foreach (RoutePatternParameterPart part in endpoint.RoutePattern.Parameters.Where(part => IsInPath(shape, part.Name)))
        {
            if (!shape.Inputs.Exists(input =>
                input.Place == InputPlace.Path && input.Name.Equals(part.Name, StringComparison.OrdinalIgnoreCase)))
            {
                shape.Inputs.Add(new RouteInput { Name = part.Name, Place = InputPlace.Path, Kind = InputKind.Text });
            }
        }

        return shape;
    }

    private static bool IsInPath(RouteShape shape, string name) =>
        shape.Template.Contains($"{{{name}}}", StringComparison.OrdinalIgnoreCase);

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

    private bool IsSuppliedByServer(Declaration declared) => !TypeReader.IsSimple(declared.ItemType) && (
        declared.Type == typeof(CancellationToken) || declared.Type == typeof(ClaimsPrincipal) || declared.Type == typeof(Stream)
        || declared.Type.Namespace == typeof(HttpContext).Namespace
        || declared.Attributes.Any(static one => one is IFromServiceMetadata or FromKeyedServicesAttribute)
        || declared.Type.GetMethods().Any(static method => method is { IsStatic: true, Name: "BindAsync" })
        || services.GetService<IServiceProviderIsService>()?.IsService(declared.ItemType) == true);

    private void Add(RouteShape shape, TypeReader types, Declaration declared, InputPlace? outer)
    {
        (InputPlace? place, string? name) = declared.Attributes.Select(SourceOf).FirstOrDefault(static source => source.Place is not null);
        if (place is null && IsSuppliedByServer(declared))
        {
            return;
        }

        declared = declared with { Name = name ?? declared.Name };
        bool hasBody = shape.Method is not ("GET" or "HEAD");
        bool hasFile = declared.Members().Append(declared).Any(static one => one.ItemType == typeof(IFormFile));
        place ??= hasFile ? InputPlace.Form : outer ?? (hasBody ? null : InputPlace.Query);
        if (place != InputPlace.Body && TypeReader.IsSimple(place is null ? declared.Type : declared.ItemType))
        {
            place = IsInPath(shape, declared.Name) ? InputPlace.Path : place ?? InputPlace.Query;
            RouteInput input = types.Read(declared with { Type = declared.ItemType }, place.Value, []);
            bool isFlag = place == InputPlace.Query && input.Examples.Contains("true");
            input.IsUnusual |= input.IsOptional && (!hasBody || isFlag || place == InputPlace.Header);
            shape.Inputs.Add(input);
        }
        else if (place is null or InputPlace.Body && !declared.Attributes.OfType<AsParametersAttribute>().Any())
        {
            shape.Inputs.Add(types.Read(declared, InputPlace.Body, []));
        }
        else if (outer is null)
        {
            declared.Members().ToList().ForEach(member => Add(shape, types, member, place));
        }
    }
}
