using System.Reflection;
using Microsoft.Extensions.Options;
using SimGraph.Rules.Endpoints;
using SimGraph.TestRunner.Web;

namespace SimGraph.WebRunner.Metadata;

/// <summary>Asks the application's package for API versions where a request must state its version.</summary>
internal sealed class ApiVersioning(IServiceProvider services)
{
    private List<(string Name, string Location)> Parameters => field ??= ReadParameters();

    /// <summary>An action has all versions of its controller, except those to which another action is mapped.</summary>
    public string? VersionOf(RouteNames.Handler handler) => handler.Versions.MinBy(version => RouteNames.RivalsOf(handler, services)
        .Exists(rival => rival.Versions.Length < handler.Versions.Length && Array.IndexOf(rival.Versions, version) >= 0));

    public void AddTo(RouteShape shape, string version)
    {
        switch (Parameters.Find(static one => one.Location != "Path"))
        {
            case (var name, "Query"):
                shape.FixedQuery.Add($"{name}={version}");
                break;
            case (var name, "Header"):
                shape.FixedHeaders.Add($"{name}: {version}");
                break;
            case (var name, "MediaTypeParameter"):
                shape.FixedHeaders.Add($"Accept: application/json; {name}={version}");
                shape.ContentTypeSuffix = $"; {name}={version}";
                break;
        }
    }

    private List<(string, string)> ReadParameters()
    {
        Type? type = Type.GetType("Asp.Versioning.ApiVersioningOptions, Asp.Versioning.Http")
            ?? Type.GetType("Microsoft.AspNetCore.Mvc.Versioning.ApiVersioningOptions, Microsoft.AspNetCore.Mvc.Versioning");
        var options = type is null ? null : services.GetService(typeof(IOptions<>).MakeGenericType(type)) as IOptions<object>;
        object? reader = Reflected.Read(options?.Value, "ApiVersionReader");
        MethodInfo? describe = reader?.GetType().GetInterface("IApiVersionParameterSource")?.GetMethod("AddParameters");
        List<(string, string)> parameters = [];
        describe?.Invoke(reader, [InterfaceProxy.Of(describe.GetParameters()[0].ParameterType, Add)]);
        return parameters;

        object? Add(MethodInfo method, object?[] arguments)
        {
            parameters.Add(($"{arguments[0]}", $"{arguments[1]}"));
            return null;
        }
    }
}
