using System.Collections.Immutable;
using SimGraph.Http.Access;

namespace SimGraph.Http.Routing;

/// <summary>Maps one kind of request to its handler.</summary>
/// <param name="Method">The HTTP method, such as GET.</param>
/// <param name="Template">The path, with variable segments in braces: /nodes/{id}.</param>
/// <param name="Answer">The handler, which sends the response or throws.</param>
internal sealed record HttpRoute(string Method, string Template, Func<HttpCall, Task> Answer)
{
    /// <summary>The role required when tokens are enabled. By default, every method except GET requires the write role.</summary>
    public AccessRole Role { get; init; } = Method == "GET" ? AccessRole.Read : AccessRole.Write;

    /// <summary>The accepted query parameters; others are refused.</summary>
    public ImmutableArray<string> Parameters { get; init; } = [];

    /// <summary>True if unknown parameters are ignored instead of refused.</summary>
    public bool TakesAnyParameter { get; init; }

    /// <summary>True for a streamed response, which is exempt from the request timeout.</summary>
    public bool IsStream { get; init; }

    /// <summary>True for a stream that never ends by itself; shutdown does not wait for it.</summary>
    public bool IsEndless { get; init; }

    /// <summary>True if the route is served even when the node is overloaded or stopping.</summary>
    public bool IsUrgent { get; init; }

    public ImmutableArray<string> Segments { get; } = [.. Template.Split('/').Skip(1)];

    public static bool IsVariable(string segment) => segment.StartsWith('{');
}
