using System.IO.Pipelines;
using System.Reflection;
using System.Runtime.Serialization;
using System.Security.Claims;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using SimGraph.Rules.Endpoints;

namespace SimGraph.WebRunner.Metadata;

/// <summary>Reads the inputs of a minimal API. Its metadata names the type of the body, and the rest follows from the parameters.</summary>
internal sealed class MinimalApiBinding(IServiceProvider services, TypeReader types)
{
    private readonly BodyReader _bodies =
        new(new SystemTextContracts(services.GetRequiredService<IOptions<JsonOptions>>().Value.SerializerOptions), types);

    public void AddInputs(RouteShape shape, EndpointMetadataCollection metadata)
    {
        var fields = new FieldReader(shape, types, _bodies.Read, FieldsOf);
        Type[] accepted = [.. metadata.OfType<IAcceptsMetadata>().Select(static one => one.RequestType).OfType<Type>()];
        bool mayHaveBody = shape.Method is not ("GET" or "HEAD");
        IEnumerable<Declaration> parameters =
            from parameter in metadata.GetMetadata<MethodInfo>()?.GetParameters().Select(Declaration.Of) ?? []
            from declared in parameter.Attributes.OfType<AsParametersAttribute>().Any() ? parameter.Members() : [parameter]
            select WithSource(declared);
        foreach (Declaration declared in parameters)
        {
            if (declared.Source is null && BindsItself(declared.PlainType))
            {
                shape.CustomBound.AddRange(declared.RequiredMembers());
            }
            else if (declared.Source is not null || !IsSuppliedByServer(declared))
            {
                bool isBody = Array.IndexOf(accepted, declared.Type) >= 0 || shape.Method is "POST" or "PUT" or "PATCH";
                fields.Add(declared, isBody && !FieldReader.IsSimple(declared) ? InputPlace.Body : InputPlace.Query, hasPrefix: false);
            }
        }

        // Other frameworks bind their requests themselves, and only declare the type.
        if (accepted is [.., var type] && !shape.Inputs.Exists(static input => input.Place is InputPlace.Body or InputPlace.Form))
        {
            var request = new Declaration(string.Empty, type, []);
            bool isForm = RouteShape.IsForm(shape.ContentType) || request.Members().Any(static one => one.ItemType == typeof(IFormFile));
            if (mayHaveBody && !isForm)
            {
                fields.Add(request, InputPlace.Body, hasPrefix: false);
                return;
            }

            request.Members().ToList().ForEach(one => fields.Add(WithSource(one), isForm ? InputPlace.Form : InputPlace.Query, true));
        }
    }

    private static bool BindsItself(Type type) => type.GetInterfaces().Append(type)
        .SelectMany(static one => one.GetMethods(BindingFlags.Public | BindingFlags.Static | BindingFlags.FlattenHierarchy))
        .Any(static method => method.Name == "BindAsync");

    private static IEnumerable<Declaration> FieldsOf(Declaration form) =>
        from member in form.Members()
        where !member.Attributes.OfType<IgnoreDataMemberAttribute>().Any()
        select member with { Name = member.Attributes.OfType<DataMemberAttribute>().FirstOrDefault()?.Name ?? member.Name };

    private static Declaration WithSource(Declaration declared)
    {
        (InputPlace? place, string? name) = declared.Attributes.Select(SourceOf).FirstOrDefault(static source => source.Place is not null);
        bool isOfForm = declared.ItemType == typeof(IFormFile) || declared.Type == typeof(IFormCollection);
        return declared with { Name = name ?? declared.Name, Source = isOfForm ? InputPlace.Form : place };
    }

    private static (InputPlace? Place, string? Name) SourceOf(object attribute) => attribute switch
    {
        IFromHeaderMetadata header => (InputPlace.Header, header.Name),
        IFromQueryMetadata query => (InputPlace.Query, query.Name),
        IFromRouteMetadata path => (InputPlace.Path, path.Name),
        IFromFormMetadata form => (InputPlace.Form, form.Name),
        IFromBodyMetadata => (InputPlace.Body, null),
        _ => (null, null),
    };

    private bool IsSuppliedByServer(Declaration declared) => !TypeReader.IsSimple(declared.ItemType) && (
        declared.Type == typeof(CancellationToken) || declared.Type == typeof(ClaimsPrincipal)
        || declared.Type == typeof(Stream) || declared.Type == typeof(PipeReader)
        || declared.Type.Namespace == typeof(HttpContext).Namespace
        || declared.Attributes.Any(static one => one is IFromServiceMetadata or FromKeyedServicesAttribute)
        || services.GetService<IServiceProviderIsService>()?.IsService(declared.ItemType) == true);
}
